import { chmod, mkdir, stat, writeFile } from 'node:fs/promises';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { historyFile } from '#core/history/location/location.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import { DAY_0, batch, fact } from '#core/history/testing/batches.ts';
import { damageBlock } from '#core/history/testing/damage.ts';
import { makeScratch, type Scratch } from '#core/history/testing/scratch.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { describeBlocks } from './blocks.ts';
import type { Finding } from './finding.ts';
import { examineHistory, classifyFreeSpace } from './history.ts';
import { messagesOf } from './testing/installation.ts';

const expected = {
  retention: { ...DEFAULT_RETENTION, maxBytes: 64e6 },
  planned: [{ members: 3, poolsPerMember: 1 }],
};

let scratch: Scratch;
let dir: string;
let file: string;
beforeEach(async () => {
  scratch = await makeScratch();
  dir = scratch.path('data');
  file = historyFile(dir);
  await mkdir(dir);
});
afterEach(() => scratch.dispose());

const examine = (): Promise<Finding[]> => examineHistory(dir, expected, new AbortController().signal);

async function record(): Promise<void> {
  const store = await openSqlite(file);
  if (!store.ok) throw new Error(store.error.message);
  await store.value.write(batch(1, DAY_0, { facts: [fact('node-1', DAY_0, { here: true })] }));
  await store.value.close();
}

test('estimates disk usage if there is no history yet', async () => {
  const findings = await examine();
  expect(messagesOf(findings, 'history')).toEqual([`ok ${file}: no history yet`]);
  expect(findings.find(({ check }) => check === 'disk')?.figures).toEqual({
    freeBytes: expect.any(Number),
    neededBytes: expect.any(Number),
  });
});

test('accepts a valid database and reports its size', async () => {
  await record();
  const findings = await examine();
  expect(findings.map(({ check, finding }) => `${finding} ${check}`)).toEqual([
    'ok history',
    'ok history',
    'ok retention',
    'ok disk',
  ]);
  expect(findings[1]?.what).toContain('contents not checked');
  expect(findings[0]?.figures['bytes']).toBeGreaterThan((await stat(file)).size - 1);
});

test('warns about a database that others can read', async () => {
  await record();
  await chmod(file, 0o644);
  expect(messagesOf(await examine(), 'history')).toContain(
    `warning ${file}: accessible to other users (mode 0644)`,
  );
});

test.each([
  [
    'of a newer Rollcall',
    'PRAGMA user_version = 99',
    /created by a newer Rollcall/,
    /run the version of Rollcall that created it/,
  ],
  [
    'of another program',
    'PRAGMA user_version = 0',
    /not a Rollcall database/,
    /choose another data directory/,
  ],
])('reports a database %s', async (_title, sql, what, remedy) => {
  await record();
  const database = new DatabaseSync(file);
  database.exec(sql);
  database.close();
  expect(await examine()).toMatchObject([
    { finding: 'problem', what: expect.stringMatching(what), remedy: expect.stringMatching(remedy) },
  ]);
});

test('reports a file that is not a database', async () => {
  await writeFile(file, 'no database '.repeat(1000), { mode: 0o600 });
  expect(messagesOf(await examine(), 'history')).toEqual([
    expect.stringMatching(/^problem .*: Rollcall's database is damaged /),
  ]);
});

test.each(['facts', 'records', 'changes_by_member'])(
  'advises a restore for a lost block of %s',
  async (name) => {
    await record();
    damageBlock(file, name);
    expect(await examine()).toMatchObject([
      {
        finding: 'problem',
        what: expect.stringContaining('is damaged'),
        remedy: expect.stringContaining('restore a backup'),
      },
    ]);
  },
);

test('notes that there was no time to check for damage', async () => {
  await record();
  const findings = await examineHistory(dir, expected, new AbortController().signal, AbortSignal.abort());
  expect(messagesOf(findings, 'history')).toContain(`note ${file}: not checked for damage`);
});

test('names the tables that it did not finish', () => {
  expect(describeBlocks(file, { state: 'partial', unchecked: ['facts', 'samples'] })).toMatchObject({
    finding: 'note',
    what: expect.stringContaining('facts, samples'),
    remedy: expect.stringContaining('history check'),
  });
});

test('reports a read timeout', async () => {
  await record();
  expect(messagesOf(await examineHistory(dir, expected, AbortSignal.abort()), 'history')).toEqual([
    `problem ${file}: the history cannot be used: reading it timed out`,
  ]);
});

test.each([
  [1e9, 5e8, 'enough'],
  [5e8, 1e9, 'short'],
  [5e7, 1e9, 'none'],
  [5e7, 1e6, 'enough'],
  [0, 1e6, 'none'],
])('classifies %d bytes free with %d needed as %s', (free, needed, room) => {
  expect(classifyFreeSpace(free, needed)).toBe(room);
});
