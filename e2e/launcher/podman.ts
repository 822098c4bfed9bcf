/** Runs Podman with its storage in a test directory. Requires root, but not systemd. */

import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

const execute = promisify(execFile);

/** Runs a Podman command. Returns its stdout, or throws if it fails. */
export type Podman = (command: string, ...args: readonly string[]) => Promise<string>;

export function podmanIn(directory: string): Podman {
  const storageFlags = [`--root=${directory}/store`, `--runroot=${directory}/run`];
  // These options work on any kernel and without systemd.
  const runtimeFlags = ['--runtime=runc', '--cgroup-manager=cgroupfs'];
  return async (command, ...args) => {
    const { stdout } = await execute('podman', [...storageFlags, ...runtimeFlags, command, ...args], {
      maxBuffer: 64 * 1024 * 1024,
    });
    return stdout;
  };
}

/** Podman sometimes leaves its storage directory mounted, which prevents its removal. */
export async function unmountPodmanStorage(directory: string): Promise<void> {
  await execute('umount', ['--lazy', `${directory}/store/overlay`]).catch(() => {});
}
