import { writeFile } from 'node:fs/promises';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readReleased } from '#testing/released.ts';
import { warnIfEmptyFile } from '../location/empty-file.ts';
import { readSavedState } from '../resume/saved-state.ts';
import { openSqlite } from '../sqlite.ts';
import { DAY, DAY_0, batch, sample } from '../testing/batches.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { runUpkeep, valueOf } from '../testing/store-suite.ts';
import { openInThread } from '../worker.ts';
import { checkHistory } from './check.ts';
import { logDamagedRows } from './damaged-rows.ts';

const log = { error: vi.fn<() => void>(), warn: vi.fn<() => void>() };
let scratch: Scratch;
let file: string;
let stopLogging: () => void;
beforeEach(async () => {
  scratch = await makeScratch();
  file = scratch.path('rollcall.db');
  log.error.mockClear();
  log.warn.mockClear();
  stopLogging = logDamagedRows(log);
});
afterEach(async () => {
  stopLogging();
  await scratch.dispose();
});

function execute(statement: string): void {
  const database = new DatabaseSync(file);
  expect(database.prepare(statement).run().changes).toBeGreaterThan(0);
  database.close();
}

const ofKind = (kind: string): string => `where entity in (select id from entities where kind = '${kind}')`;

test.each([
  ['facts', `update facts set value = '{"cut' ${ofKind('member')}`],
  ['facts', `update facts set value = '[]' ${ofKind('frame')}`],
  ['facts', `update facts set value = 'null' ${ofKind('host')}`],
  ['changes', "update changes set kind = 'odd'"],
  ['occurrences', `update occurrences set body = '{"cut'`],
  ['occurrences', "update occurrences set body = 'null'"],
  ['samples', "update samples set data = x'ff'"],
  ['samples', "update samples set data = x'0002ffffffffffffffffffff7f0000'"],
  ['due', 'update due set from_ms = from_ms + 1'],
  ['audit', "update audit set kind = 'odd'"],
  ['displays', "update displays set clusters = '['"],
  ['displays', "update displays set clusters = 'null'"],
  ['displays', "update displays set role = 'admin'"],
  ['records', "update records set body = '{'"],
  ['records', "update records set body = '{}'"],
])('detects and counts damage in %s, and keeps working: %s', async (table, damage) => {
  await writeFile(file, readReleased('rollcall.db', '7a671a7c'));
  execute(damage);
  expect(valueOf(await checkHistory(file))[0]).toMatch(new RegExp(`^damaged row .+ in ${table}: `));

  const store = valueOf(await openSqlite(file));
  const saved = await readSavedState(store, 'lxd');
  expect(saved?.resumeState).toBeTruthy();
  const atMs = saved?.resumeState?.last.atMs ?? 0;
  const range = { cluster: 'lxd', fromMs: 0, toMs: atMs + DAY, limit: 1000 };
  valueOf(await store.write(batch(1, atMs, { cluster: 'lxd', samples: [sample(atMs)] })));
  valueOf(await store.changes({ ...range, text: 'node' }));
  valueOf(await store.audit(range));
  const tokens = valueOf(await store.tokens());
  expect(tokens.length === 0).toBe(table === 'displays');
  valueOf(await store.records({ kinds: ['silence', 'alert', 'action'] }));
  await runUpkeep(store, atMs + 2 * DAY);
  await store.close();
  // The features that own records parse and log them.
  const reported = (saved?.unreadable.length ?? 0) + log.error.mock.calls.length;
  expect(reported > 0).toBe(table !== 'records');
});

test('a write replaces a damaged chunk, and the worker thread reports it once', async () => {
  const store = openInThread(file);
  valueOf(await store.write(batch(1, DAY_0, { samples: [sample(DAY_0)] })));
  execute("update samples set data = x'ff'");
  const query = { cluster: 'prod', fromMs: DAY_0, toMs: DAY_0 + 60_000, stepMs: 10_000 };
  expect(valueOf(await store.samples(query))).toEqual([]);
  valueOf(await store.write(batch(2, DAY_0 + 10_000, { samples: [sample(DAY_0 + 10_000)] })));
  expect(valueOf(await store.samples(query))).toEqual([sample(DAY_0 + 10_000)]);
  await store.close();
  expect(log.error.mock.calls).toEqual([
    [expect.objectContaining({ kind: 'samples', count: 1 }), expect.any(String)],
  ]);
});

test('only an existing empty file produces a warning', async () => {
  warnIfEmptyFile(file, log);
  await valueOf(await openSqlite(file)).close();
  warnIfEmptyFile(file, log);
  expect(log.warn).not.toHaveBeenCalled();
  await writeFile(file, '');
  warnIfEmptyFile(file, log);
  expect(log.warn).toHaveBeenCalledOnce();
  expect(await checkHistory(file)).toMatchObject({ error: { message: expect.stringContaining('is empty') } });
});
