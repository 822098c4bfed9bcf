/** Launches a Debian root file system as an instance on a real cluster, using lxc. */

import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { TestCluster } from '../clusters/cluster.ts';
import { run } from '../clusters/software.ts';
import { eventually } from '../contract/eventually.ts';

export type DebianInstance = {
  /** Runs a shell command as root. Returns its output, or throws if it fails. */
  run(command: string): Promise<string>;
  /** Forwards an address on the host member to 127.0.0.1:8484 in the instance. */
  publishAt(address: string): Promise<void>;
};

/** Connects to the first member's Unix socket. */
function clientOf({ files: { dir } }: TestCluster): (...args: string[]) => Promise<string> {
  const env = { ...process.env, LXD_DIR: join(dir, 'm1'), LXD_CONF: join(dir, 'm1.client') };
  return (...args) => run(['lxc', ...args], env);
}

/** `rootfs` is the path of a tar archive. */
export async function importImage(cluster: TestCluster, alias: string, rootfs: string): Promise<void> {
  const { dir } = cluster.files;
  const lxc = clientOf(cluster);
  const metadata = join(dir, 'metadata.yaml');
  await writeFile(metadata, '{ "architecture": "x86_64", "creation_date": 1 }');
  await run(['tar', '-C', dir, '-cf', `${metadata}.tar`, 'metadata.yaml'], process.env);
  // Instances run on the first member, so the others need no copy.
  await lxc('config', 'set', 'cluster.images_minimal_replica=1');
  await lxc('image', 'import', `${metadata}.tar`, rootfs, '--alias', alias);
}

/** Resolves when the instance has booted. `config` contains `KEY=VALUE` settings. */
export async function launchInstance(
  cluster: TestCluster,
  image: string,
  name: string,
  config: readonly string[] = [],
): Promise<DebianInstance> {
  const lxc = clientOf(cluster);
  const addDevice = (device: string, ...settings: string[]) =>
    lxc('config', 'device', 'add', name, device, 'proxy', ...settings);
  const inside = (command: string) => lxc('exec', name, '--', 'sh', '-c', command);

  // The instance's root user is unprivileged on the host, but must reach its files.
  await chmod(cluster.files.dir, 0o711);
  const settings = config.map((setting) => `--config=${setting}`);
  await lxc('launch', image, name, `--target=${cluster.memberNames[0]}`, ...settings);
  // The members listen on the host's loopback interface, which the instance cannot reach directly.
  for (const [index, endpoint] of cluster.endpoints.entries()) {
    const { host } = new URL(endpoint);
    await addDevice(`member-${index}`, 'bind=instance', `listen=tcp:${host}`, `connect=tcp:${host}`);
  }
  await eventually(async () => {
    expect(await inside('systemctl is-system-running || true')).toMatch(/^(?:running|degraded)/);
  });
  return {
    run: inside,
    publishAt: async (address) => {
      await addDevice('page', `listen=tcp:${address}`, 'connect=tcp:127.0.0.1:8484');
    },
  };
}
