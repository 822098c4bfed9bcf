import { readFile, stat, writeFile } from 'node:fs/promises';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { MAX_FAILED_LOGINS } from './sql/audit-and-sessions.ts';
import { openCopy, verifyCopy } from './sql/check/check-file.ts';
import { SCHEMA_VERSION, versionOf } from './sql/migrations.ts';
import { openSqlite } from './sqlite.ts';
import { DAY_0, DISPLAY, batch, change, fact } from './testing/batches.ts';
import { damageBlock, execute } from './testing/damage.ts';
import { type Scratch, makeScratch } from './testing/scratch.ts';
import { sizeLimitTests } from './testing/size-limit-suite.ts';
import { historyStoreTests, runUpkeep, valueOf } from './testing/store-suite.ts';

historyStoreTests('in memory', async () => {
  const store = valueOf(await openSqlite(':memory:'));
  return { store, dispose: () => store.close() };
});

historyStoreTests('in a file', async () => {
  const scratch = await makeScratch();
  const store = valueOf(await openSqlite(scratch.path('new/directory/rollcall.db')));
  return {
    store,
    async dispose() {
      await store.close();
      await scratch.dispose();
    },
  };
});

let scratch: Scratch;
let file: string;
beforeEach(async () => {
  scratch = await makeScratch();
  file = scratch.path('rollcall.db');
});
afterEach(() => scratch.dispose());

sizeLimitTests(() => file);

test('keeps written data after the file is reopened', async () => {
  const first = valueOf(await openSqlite(file));
  valueOf(await first.write(batch(1, DAY_0, { facts: [fact('a', DAY_0, 1)], changes: [change(7, DAY_0)] })));
  await first.close();
  const second = valueOf(await openSqlite(file));
  expect(valueOf(await second.lastChangeId())).toBe(7);
  expect(valueOf(await second.at('prod', ['member'], DAY_0))).toEqual([fact('a', DAY_0, 1)]);
  await second.close();
});

test('creates a file that can shrink', async () => {
  await valueOf(await openSqlite(file)).close();
  const database = new DatabaseSync(file);
  const INCREMENTAL = 2;
  expect(database.prepare('PRAGMA auto_vacuum').get()?.['auto_vacuum']).toBe(INCREMENTAL);
  database.close();
});

test('rejects a newer file format without modifying the file', async () => {
  const database = new DatabaseSync(file);
  database.exec('PRAGMA user_version = 1000');
  database.close();
  const before = await readFile(file);
  expect(await openSqlite(file)).toMatchObject({ ok: false, error: { kind: 'newer' } });
  expect(await readFile(file)).toEqual(before);
});

test('opens and reads a file on which another program holds the write lock', async () => {
  const first = valueOf(await openSqlite(file));
  valueOf(await first.write(batch(1, DAY_0, { changes: [change(7, DAY_0)] })));
  await first.close();
  const other = new DatabaseSync(file);
  other.exec('BEGIN IMMEDIATE');
  const store = valueOf(await openSqlite(file));
  expect(valueOf(await store.lastChangeId())).toBe(7);
  other.close();
  valueOf(await store.write(batch(2, DAY_0 + 1, { changes: [change(8, DAY_0 + 1)] })));
  await store.close();
});

test('copies a file in an older format before migrating it', async () => {
  const first = valueOf(await openSqlite(file));
  valueOf(await first.write(batch(1, DAY_0, { changes: [change(7, DAY_0)] })));
  await first.close();
  const older = new DatabaseSync(file);
  older.exec('DROP TABLE records; DROP TABLE displays; PRAGMA user_version = 2');
  older.close();

  const second = valueOf(await openSqlite(file));
  expect(valueOf(await second.lastChangeId())).toBe(7);
  await second.close();
  const copy = new DatabaseSync(`${file}.format-2`, { readOnly: true });
  expect(versionOf(copy)).toBe(2);
  expect(copy.prepare('SELECT id FROM changes').all()).toEqual([{ id: 7 }]);
  copy.close();
  expect((await stat(`${file}.format-2`)).mode & 0o777).toBe(0o600);
});

test.each([
  ['a lost block', 'changes', undefined],
  ['a wrong index entry', 'changes_by_time', (block: Buffer) => block.write('x', block.lastIndexOf('prod'))],
])('keeps the earlier copy and does not migrate a file with %s', async (_title, name, edit) => {
  const store = valueOf(await openSqlite(file));
  valueOf(await store.write(batch(1, DAY_0, { changes: [change(7, DAY_0)] })));
  await store.close();
  execute(file, 'PRAGMA user_version = 8');
  await writeFile(`${file}.format-8`, 'the earlier copy');
  damageBlock(file, name, edit);
  const before = await readFile(file);
  expect(await openSqlite(file)).toMatchObject({ error: { kind: 'corrupt' } });
  expect(before.equals(await readFile(file))).toBe(true);
  expect(await readFile(`${file}.format-8`, 'utf8')).toBe('the earlier copy');
  await expect(stat(`${file}.format-8.part`)).rejects.toMatchObject({ code: 'ENOENT' });
});

test('does not blame an intact history for a damaged copy', async () => {
  await valueOf(await openSqlite(file)).close();
  const copy = scratch.path('copy.db');
  await writeFile(copy, await readFile(file));
  damageBlock(copy, 'facts');
  const original = new DatabaseSync(file);
  expect(() => verifyCopy(original, copy)).toThrow(expect.objectContaining({ kind: 'failed' }));
  original.close();
});

test('opens a copy whose name has the special characters of a URL, but does not create one', async () => {
  const copy = scratch.path('100%41 #1?.db');
  expect(() => openCopy(copy)).toThrow('unable to open');
  await valueOf(await openSqlite(copy)).close();
  const database = openCopy(copy);
  expect(versionOf(database)).toBe(SCHEMA_VERSION);
  database.close();
});

test('can be closed twice', async () => {
  const store = valueOf(await openSqlite(file));
  await store.close();
  await expect(store.close()).resolves.toBeUndefined();
});

test('neither copies nor migrates a locked file in an older format', async () => {
  await valueOf(await openSqlite(file)).close();
  const other = new DatabaseSync(file);
  other.exec('PRAGMA user_version = 8; BEGIN IMMEDIATE');
  expect(await openSqlite(file, { waitsForLock: false })).toMatchObject({ error: { kind: 'busy' } });
  other.close();
  await expect(stat(`${file}.format-8`)).rejects.toMatchObject({ code: 'ENOENT' });
});

test('keeps display links when migrating from format 3', async () => {
  const before = valueOf(await openSqlite(file));
  valueOf(await before.putToken(DISPLAY, 0));
  await before.close();
  const database = new DatabaseSync(file);
  database.exec(`
    ALTER TABLE displays DROP COLUMN role;
    ALTER TABLE displays DROP COLUMN expires_ms;
    DROP TABLE records;
    PRAGMA user_version = 3;
  `);
  database.close();
  const store = valueOf(await openSqlite(file));
  expect(valueOf(await store.tokens())).toEqual([DISPLAY]);
  await store.close();
});

test("rejects another program's file without modifying it", async () => {
  const database = new DatabaseSync(file);
  database.exec('CREATE TABLE theirs (x)');
  database.close();
  const before = await readFile(file);
  expect(await openSqlite(file)).toMatchObject({ ok: false, error: { kind: 'cannot-open' } });
  expect(await readFile(file)).toEqual(before);
  await writeFile(file, 'no database at all, but long enough to have been one');
  expect(await openSqlite(file)).toMatchObject({ ok: false, error: { kind: 'corrupt' } });
});

test('upkeep keeps the latest failed logins and all successful ones', async () => {
  await valueOf(await openSqlite(file)).close();
  const database = new DatabaseSync(file);
  const add = database.prepare(
    `INSERT INTO audit (at_ms, kind, name, "by", address, detail)
     WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < $count)
     SELECT $at, $kind, 'ana', 'account', '192.0.2.1', n FROM numbers`,
  );
  add.run({ count: 10, at: DAY_0, kind: 'log-in' });
  add.run({ count: MAX_FAILED_LOGINS + 1500, at: DAY_0, kind: 'log-in-refused' });
  database.close();
  const store = valueOf(await openSqlite(file));
  await runUpkeep(store, DAY_0);
  const { items } = valueOf(
    await store.audit({ fromMs: 0, toMs: DAY_0 + 1, limit: MAX_FAILED_LOGINS + 100 }),
  );
  expect(Map.groupBy(items, ({ kind }) => kind).get('log-in')).toHaveLength(10);
  expect(items.filter(({ kind }) => kind === 'log-in-refused').at(-1)?.detail).toBe('1501');
  await store.close();
});

test('adds the audit log to a format 1 file and keeps its data', async () => {
  const before = valueOf(await openSqlite(file));
  valueOf(await before.write(batch(1, DAY_0, { changes: [change(7, DAY_0)] })));
  await before.close();
  const database = new DatabaseSync(file);
  database.exec(
    'DROP TABLE audit; DROP TABLE access_endings; DROP TABLE displays; DROP TABLE records; PRAGMA user_version = 1',
  );
  database.close();
  const store = valueOf(await openSqlite(file));
  expect(valueOf(await store.lastChangeId())).toBe(7);
  expect(valueOf(await store.endings())).toEqual([]);
  expect(valueOf(await store.tokens())).toEqual([]);
  expect(valueOf(await store.audit({ fromMs: 0, toMs: DAY_0, limit: 1 })).items).toEqual([]);
  await store.close();
});
