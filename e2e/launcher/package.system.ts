// Installs the npm package by each method in docs/install.md and connects it to a real LXD cluster.
import { execFile } from 'node:child_process';
import { appendFile, copyFile, mkdir, mkdtemp, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { makePair } from '../../proxy/config/testing/certificates.ts';
import { DAY_MS } from '../../proxy/domain/time.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { realLxd } from '../contract/targets.ts';
import { freePort } from '../proxy-process.ts';
import { CA_BUNDLE, DEBIAN_SKIP_REASON, installDebian, runInDebian } from './debian.ts';
import { commitClone, packRollcall } from './fresh-clone.ts';
import { launchInstance } from './instance.ts';
import { nodeEighteen, cleanEnvironment } from './old-node.ts';
import { podmanIn, unmountPodmanStorage } from './podman.ts';
import {
  TIMEOUT_MS,
  isResponding,
  expectCluster,
  expectDemoThenCluster,
  waitUntilServing,
  start,
} from './program.ts';

const run = promisify(execFile);
const ROOT = join(import.meta.dirname, '../..');
const isLinuxX64 = process.platform === 'linux' && process.arch === 'x64';

const lxd = await realLxd();
let home = '';
let file = '';
let installed: string[] = [];
let cluster: TestCluster;
beforeAll(async () => {
  home = await mkdtemp(join(tmpdir(), 'rollcall-package-'));
  file = await packRollcall(home);
  installed = await install(file);
  if (!('missing' in lxd)) cluster = await lxd.start();
});
afterAll(async () => {
  await cluster?.close();
  await unmountPodmanStorage(join(home, 'podman'));
  await rm(home, { recursive: true, force: true });
});

test('the package is small, includes the manual and excludes tests and images', async () => {
  const { stdout } = await run('tar', ['--list', '--file', file]);
  const names = stdout.trim().split('\n');
  expect(names.length).toBeLessThanOrEqual(110);
  expect(names).toEqual(
    expect.arrayContaining(['package/docs/install.md', 'package/docs/troubleshooting.md']),
  );
  expect(names.filter((name) => /test|\.png$|\.ts$/.test(name))).toEqual([]);
  expect((await stat(file)).size).toBeLessThan(3_000_000);
});

/** Installs the package in a new directory and returns the command that runs it. */
async function install(source: string): Promise<string[]> {
  const directory = await mkdtemp(join(home, 'place-'));
  await run('npm', ['install', '--no-audit', '--no-fund', '--prefix', directory, source], { cwd: directory });
  return [join(directory, 'node_modules/.bin/rollcall')];
}

describe.skipIf('missing' in lxd)('installation with npm', () => {
  test.each<[string, () => Promise<string[]>]>([
    ['a package installed from a file', async () => installed],
    [
      'a package installed from a Git URL',
      async () => install(await commitClone(join(home, 'rollcall.git'))),
    ],
    // npx signals only its shell, so exec replaces that shell with Rollcall.
    [
      'a package run with npx',
      async () => ['sh', '-c', `exec npx --yes --package ${file} --call "exec rollcall $*"`, ''],
    ],
  ])('%s serves from any directory without a build step', async (_method, prepare) => {
    const [program = '', ...before] = await prepare();
    const cwd = await mkdtemp(join(home, 'elsewhere-'));
    const env = { ...cleanEnvironment(), HOME: cwd, ROLLCALL_LISTEN: '127.0.0.1:0' };

    const rollcall = start(program, [...before, 'start'], { cwd, env });
    const address = await waitUntilServing(rollcall);
    expect(await (await fetch(address)).text()).toContain('<script type="module"');
    await expectDemoThenCluster(address, cluster, (...args) =>
      run(program, [...before, 'enroll', ...args], { cwd, env }),
    );
    expect(rollcall.output().stderr.replaceAll(/^npm warn .*\n/gm, '')).toBe('');
    rollcall.kill('SIGTERM');
    expect(await rollcall.ended).toBe(0);
  });
});

describe.skipIf(DEBIAN_SKIP_REASON !== undefined || 'missing' in lxd)('on a clean Debian', () => {
  let debian = '';
  const startService = 'rollcall service install';
  beforeAll(async () => {
    debian = join(home, 'debian');
    await installDebian(debian, 'npm');
    await copyFile(file, join(debian, 'root', basename(file)));
    // Debian 12's own Node is too old.
    await copyFile(process.execPath, join(debian, 'usr/local/bin/node'));
    await runInDebian(debian, `npm install --global ./${basename(file)}`);
  });

  test('service install runs the package as a service in an instance of the monitored cluster', async () => {
    const rootfs = `${debian}-with-rollcall.tar`;
    await run('tar', ['--create', '--file', rootfs, '--directory', debian, '.']);
    const instance = await launchInstance(cluster, 'rollcall', rootfs);
    try {
      expect(await instance.run(startService)).toContain('Rollcall is running as a service');
      const page = `127.0.0.1:${await freePort()}`;
      await instance.publishAt(page);
      const address = `http://${page}`;
      await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(true);
      const asService = 'runuser -u rollcall -- rollcall enroll --config /etc/rollcall/rollcall.yaml';
      await expectDemoThenCluster(address, cluster, (...args) =>
        instance.run([asService, ...args].join(' ')),
      );
      expect(await instance.run('stat --format=%U /var/lib/rollcall/rollcall.db')).toBe('rollcall\n');
      const exposure = await instance.run('systemd-analyze security rollcall | tail -1');
      expect(Number(/: ([\d.]+)/.exec(exposure)?.[1])).toBeLessThan(2.5);

      // Installing again simulates an upgrade.
      await instance.run(startService);
      await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(true);
      await expectCluster(address);

      await instance.run('rollcall service remove');
      expect(await instance.run('systemctl is-active rollcall || true')).toBe('inactive\n');
      expect(await instance.run('ls /etc/rollcall /var/lib/rollcall')).toMatch(/prod\.key[^]*rollcall\.db/);
      await expect(instance.run('rollcall service remove')).rejects.toThrow('the service is not installed');
    } finally {
      await cluster.deleteInstance({ name: 'rollcall' });
    }
  });

  test.skipIf(process.env['ROLLCALL_SKIP_PODMAN'] !== undefined)(
    'the Containerfile builds an image that runs with a read-only root',
    async () => {
      const podman = podmanIn(join(home, 'podman'));
      // Node and npm are all that the documented image has.
      const rootfs = `${debian}-with-node.tar`;
      await run('tar', ['--create', '--file', rootfs, '--exclude=rollcall*', '--directory', debian, '.']);
      await podman('import', `--change=ENV NPM_CONFIG_CAFILE=${CA_BUNDLE}`, rootfs, 'localhost/node');
      const context = join(home, 'context');
      await mkdir(context);
      for (const path of [file, join(ROOT, 'Containerfile')])
        await copyFile(path, join(context, basename(path)));
      // No kernel refuses this kind of isolation.
      const here = ['--isolation=chroot', '--network=host', '--build-arg=NODE=localhost/node'];
      await podman('build', '--format=docker', ...here, '--tag=rollcall', context);

      const listen = `127.0.0.1:${await freePort()}`;
      const documented = ['--detach', '--name=rollcall', '--network=host', '--read-only'];
      const limits = ['--ulimit=nofile=1024:1024', '--ulimit=nproc=1024:1024', '--health-interval=disable'];
      const data = ['--volume=rollcall:/data', `--env=ROLLCALL_LISTEN=${listen}`];
      await podman('run', ...documented, ...limits, ...data, 'rollcall');
      try {
        const address = `http://${listen}`;
        await expect.poll(() => isResponding(address), { timeout: TIMEOUT_MS }).toBe(true);
        await podman('healthcheck', 'run', 'rollcall');
        expect(await podman('exec', 'rollcall', 'id', '--user')).toBe('10001\n');
        await expect(podman('exec', 'rollcall', 'touch', '/etc/rollcall')).rejects.toThrow('Read-only');
        await expectDemoThenCluster(address, cluster, (...args) =>
          podman('exec', 'rollcall', 'rollcall', 'enroll', ...args),
        );

        const pair = await makePair('rollcall', new Date(0), new Date(Date.now() + DAY_MS), ['example.org']);
        const volume = (await podman('volume', 'inspect', '--format={{.Mountpoint}}', 'rollcall')).trim();
        await writeFile(join(volume, 'tls.crt'), pair.cert);
        await writeFile(join(volume, 'tls.key'), pair.key);
        await appendFile(join(volume, 'rollcall.yaml'), 'tls: { cert: tls.crt, key: tls.key }\n');
        await podman('restart', 'rollcall');
        const health = () => podman('exec', 'rollcall', 'rollcall', 'health');
        await expect.poll(health, { timeout: TIMEOUT_MS, interval: 500 }).toContain(`https://${listen}`);
        await podman('healthcheck', 'run', 'rollcall');
      } finally {
        await podman('rm', '--force', '--time=10', 'rollcall');
      }
    },
  );
});

test.runIf(isLinuxX64)('exits with upgrade instructions on an unsupported Node version', async () => {
  const { node, env } = await nodeEighteen();
  const rollcall = start(node, [...installed, '--version'], { cwd: home, env });
  expect(await rollcall.ended).toBe(1);
  expect(rollcall.output()).toEqual({
    stdout: '',
    stderr:
      'rollcall: Node 18.20.8 is too old: Rollcall needs 22.22 or later; install one from https://nodejs.org\n',
  });
});
