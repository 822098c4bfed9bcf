/** A small tmpfs that a test can fill or make read-only. Requires root on Linux. */

import { execFile } from 'node:child_process';
import { appendFile, mkdtemp, rm, rmdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

const run = promisify(execFile);

export type SmallDisk = {
  readonly path: string;
  fill(): Promise<void>;
  free(): Promise<void>;
  /** Fails while a file is open for writing. */
  setReadOnly(readOnly: boolean): Promise<void>;
  close(): Promise<void>;
};

const SIZE_BYTES = 24 * 1024 * 1024;
const FILLER = 'filler';

export async function mountSmallDisk(): Promise<SmallDisk> {
  const path = await mkdtemp(join(tmpdir(), 'rollcall-disk-'));
  try {
    await run('mount', ['-t', 'tmpfs', '-o', `size=${SIZE_BYTES},mode=700`, 'rollcall-test', path]);
  } catch (error) {
    await rmdir(path);
    throw error;
  }
  const filler = join(path, FILLER);
  return {
    path,
    async fill() {
      // Write large chunks first, then fill the remainder.
      for (const bytes of [1024 * 1024, 4096, 1]) {
        const piece = Buffer.alloc(bytes);
        while (await fits(filler, piece));
      }
    },
    free: () => rm(filler, { force: true }),
    async setReadOnly(readOnly) {
      await run('mount', ['-o', `remount,${readOnly ? 'ro' : 'rw'}`, path]);
    },
    async close() {
      await run('umount', [path]);
      await rmdir(path);
    },
  };
}

async function fits(file: string, piece: Buffer): Promise<boolean> {
  try {
    await appendFile(file, piece);
    return true;
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOSPC') return false;
    throw error;
  }
}

/** The reason to skip these tests, or undefined if a tmpfs can be mounted. */
export async function whyNoSmallDisk(): Promise<string | undefined> {
  try {
    const disk = await mountSmallDisk();
    await disk.close();
    return undefined;
  } catch (error) {
    return `no file system can be mounted here: ${error instanceof Error ? error.message.trim() : String(error)}`;
  }
}
