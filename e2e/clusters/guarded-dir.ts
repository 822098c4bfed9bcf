import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export type GuardedDir = {
  path: string;
  /** Kills the daemons that use the directory, then removes it. */
  release(): Promise<void>;
};

const GUARD = join(import.meta.dirname, 'guard.ts');

/**
 * Creates an empty directory and a guard process that releases it when this process exits or crashes. A
 * parent-death signal is not enough: a daemon that is removed from its cluster calls exec() and loses the
 * signal.
 */
export async function makeGuardedDir(explicit?: string): Promise<GuardedDir> {
  const path = await makeEmptyDir(explicit);
  // The guard detects the parent's exit when its input closes. A separate process group shields it from
  // Ctrl-C.
  const guard = spawn(process.execPath, [GUARD, path], {
    stdio: ['pipe', 'inherit', 'inherit'],
    detached: true,
  });
  const ended = once(guard, 'exit');
  await once(guard, 'spawn');
  return {
    path,
    async release() {
      guard.stdin.end();
      await ended;
    },
  };
}

async function makeEmptyDir(explicit?: string): Promise<string> {
  if (explicit === undefined) return mkdtemp(join(tmpdir(), 'rollcall-cluster-'));
  const path = resolve(explicit);
  await mkdir(path, { recursive: true });
  // The directory is deleted later, so it must not contain other files.
  if ((await readdir(path)).length > 0) throw new Error(`${path} is not empty`);
  return path;
}
