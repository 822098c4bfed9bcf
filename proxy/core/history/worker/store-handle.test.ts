import { rm, writeFile } from 'node:fs/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { err } from '#core/util/result.ts';
import { MEMORY } from '../sql/connect.ts';
import { openSqlite } from '../sqlite.ts';
import { makeScratch } from '../testing/scratch.ts';
import { createStoreHandle } from './store-handle.ts';

test('waits only once for a lock that prevents opening, and opens the file after its release', async () => {
  const waits: (boolean | undefined)[] = [];
  let isLocked = true;
  const handle = createStoreHandle(MEMORY, async (path, options) => {
    waits.push(options?.waitsForLock);
    return isLocked ? err({ kind: 'busy', message: 'locked' }) : openSqlite(path, options);
  });
  onTestFinished(() => handle.close());
  const read = () => handle.use('lastChangeId', (store) => store.lastChangeId());

  expect([await read(), await read()]).toMatchObject([
    { error: { kind: 'busy' } },
    { error: { kind: 'busy' } },
  ]);
  isLocked = false;
  expect(await read()).toEqual({ ok: true, value: 0 });
  expect(waits).toEqual([true, false, false]);
});

test('opens a damaged file again only after it has changed', async () => {
  const scratch = await makeScratch();
  onTestFinished(() => scratch.dispose());
  const file = scratch.path('rollcall.db');
  await writeFile(file, 'x'.repeat(10_000));
  const openFile = vi.fn<typeof openSqlite>(openSqlite);
  const handle = createStoreHandle(file, openFile);
  onTestFinished(() => handle.close());
  const read = () => handle.use('lastChangeId', (store) => store.lastChangeId());

  const failed = { error: { kind: 'corrupt' } };
  expect([await read(), await read()]).toMatchObject([failed, failed]);
  expect(openFile).toHaveBeenCalledOnce();
  await rm(file);
  expect(await read()).toEqual({ ok: true, value: 0 });
});
