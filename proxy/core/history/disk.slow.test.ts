/** Uses real full and read-only file systems, so these tests run only as root on Linux. */

import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { HistoryStore } from './store.ts';
import { DAY_0, batch, change } from './testing/batches.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';
import { valueOf } from './testing/store-suite.ts';
import { checkHistory } from './upkeep/check.ts';
import { openInThread } from './worker.ts';

const mount = (...args: string[]): void => {
  execFileSync('mount', args, { stdio: 'pipe' });
};

/** In a container, even root may be unable to mount. */
function canMount(): boolean {
  try {
    execFileSync('unshare', ['--mount', 'mount', '-t', 'tmpfs', 'tmpfs', '/mnt'], { stdio: 'pipe' });
    return true;
  } catch {
    return false;
  }
}

describe.skipIf(!canMount())('a store on a separate file system (requires permission to mount)', () => {
  let scratch: Scratch;
  let dir: string;
  let file: string;
  let store: HistoryStore;
  beforeEach(async () => {
    scratch = await makeScratch();
    dir = scratch.path('disk');
    mkdirSync(dir);
    mount('-t', 'tmpfs', '-o', 'size=4m', 'tmpfs', dir);
    file = `${dir}/rollcall.db`;
    store = openInThread(file);
  });
  afterEach(async () => {
    await store.close();
    execFileSync('umount', [dir]);
    await scratch.dispose();
  });

  const note = 'x'.repeat(20_000);
  const changeIn = (seq: number) =>
    batch(seq, DAY_0 + seq, { changes: [change(seq, DAY_0 + seq, { note })] });
  const numbers = async (): Promise<number[]> => {
    const query = { cluster: 'prod', fromMs: 0, toMs: DAY_0 * 2, limit: 10_000 };
    return valueOf(await store.changes(query)).items.map(({ id }) => id);
  };

  test('stays readable on a full disk, and resumes writing once there is space', async () => {
    let seq = 1;
    let written = await store.write(changeIn(seq));
    while (written.ok) written = await store.write(changeIn((seq += 1)));
    expect(written.error.kind).toBe('disk-full');
    const held = Array.from({ length: seq - 1 }, (_, index) => index + 1).toReversed();
    expect(await numbers()).toEqual(held);
    expect(await store.write(changeIn(seq))).toMatchObject({ ok: false, error: { kind: 'disk-full' } });
    mount('-o', 'remount,size=16m', dir);
    valueOf(await store.write(changeIn(seq)));
    expect(await numbers()).toEqual([seq, ...held]);
    expect(valueOf(await checkHistory(file))).toEqual([]);
  });

  test('reports disk-full if the disk is full at startup', async () => {
    execFileSync('sh', ['-c', `dd if=/dev/zero of=${dir}/other bs=64k 2>/dev/null; true`]);
    expect(await store.write(changeIn(1))).toMatchObject({ ok: false, error: { kind: 'disk-full' } });
    execFileSync('rm', [`${dir}/other`]);
    valueOf(await store.write(changeIn(1)));
  });

  test('rejects writes while read-only, and resumes after a remount', async () => {
    valueOf(await store.write(changeIn(1)));
    // A file system can be remounted read-only only while no file is open for writing, so close the store
    // first.
    await store.close();
    mount('-o', 'remount,ro', dir);
    store = openInThread(file);
    const refused = await store.write(changeIn(2));
    expect(refused).toMatchObject({
      ok: false,
      error: { kind: expect.stringMatching(/^(read-only|cannot-open)$/) },
    });
    mount('-o', 'remount,rw', dir);
    valueOf(await store.write(changeIn(2)));
    expect(await numbers()).toEqual([2, 1]);
  });
});
