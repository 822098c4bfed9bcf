import { existsSync } from 'node:fs';
import { mkdir, readFile, rmdir, writeFile } from 'node:fs/promises';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { createUserKeys } from '#core/lxd/user-keys.ts';
import { readReleased } from '#testing/released.ts';
import { connect } from '../sql/connect.ts';
import { openSqlite } from '../sqlite.ts';
import { inLayoutsOf } from '../testing/released-layouts.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { valueOf } from '../testing/store-suite.ts';
import { backUp } from '../transfer/backup.ts';
import { exportHistory } from '../transfer/export.ts';
import { importHistory } from '../transfer/import.ts';
import { checkHistory } from '../upkeep/check.ts';
import { openInThread } from '../worker.ts';
import { type ConversionOptions, WITHOUT_CONFIGURATION, convertOldRows } from './convert.ts';

const LXD = { key: 'lxd', clientKeyPem: 'key', visibleUserKeys: [] };

let scratch: Scratch;
let path: string;
beforeEach(async () => {
  scratch = await makeScratch();
  path = scratch.path('rollcall.db');
  await writeFile(path, readReleased('rollcall.db', '8cd2c220'));
});
afterEach(() => scratch.dispose());

const convert = async (file: string, options: Partial<ConversionOptions> = {}) =>
  valueOf(
    await openSqlite(file, { conversion: { ...WITHOUT_CONFIGURATION, clusters: [LXD], ...options } }),
  ).close();

async function exported(file: string): Promise<string> {
  const chunks: string[] = [];
  valueOf(await exportHistory(file, async (lines) => void chunks.push(lines)));
  return chunks.join('');
}

const secretsIn = async (file: string) => [
  ...new Set((await readFile(file, 'latin1')).match(/planted-[a-z]+/gi)),
];

async function logOfOpening(file: string): Promise<string[]> {
  const logged: string[] = [];
  await convert(file, { log: (level, message) => logged.push(`${level} ${message}`) });
  return logged;
}

function run(statement: string): unknown[] {
  const database = new DatabaseSync(path);
  onTestFinished(() => database.close());
  const prepared = database.prepare(statement);
  return prepared.columns().length > 0 ? prepared.all() : [prepared.run()];
}

it('leaves no secret in the open database, its log, a backup or an export', async () => {
  run("insert into records values ('deleted', 'a', 0, null, printf('%.20000c', 'x') || 'planted-deleted')");
  run("delete from records where kind = 'deleted'");
  const store = valueOf(await openSqlite(path));
  onTestFinished(() => store.close());
  valueOf(await backUp(path, `${path}.backup`));
  for (const suffix of ['', '-wal', '.backup']) expect(await secretsIn(path + suffix)).toEqual([]);
  expect(await exported(path)).not.toMatch(/planted-/i);
  expect(await secretsIn(`${path}.format-10`)).toHaveLength(3);
});

it('keeps the text around the error in a queued message', async () => {
  await convert(path);
  expect(run("select body ->> '$.message.text' as text from records where kind = 'message'")).toContainEqual({
    text: expect.stringContaining('Invalid raw.lxc line: [hidden]". Fix that error, then start wiki.'),
  });
});

it('keeps the values of visible keys, only for the cluster that lists them', async () => {
  const other = scratch.path('other.db');
  await writeFile(other, await readFile(path));
  const visible = { ...LXD, visibleUserKeys: ['user.ipmi-password'] };
  await convert(path, { clusters: [visible] });
  await convert(other, { clusters: [{ ...visible, key: 'edge' }] });
  expect([await secretsIn(path), await secretsIn(other)]).toEqual([['planted-ipmi'], []]);
});

it('hides a value as the polls do, so that the upgrade is no change', async () => {
  await convert(path);
  const hidden = createUserKeys('key').hide({ 'user.ipmi-password': 'planted-ipmi-Bd3sL6' });
  expect(await exported(path)).toContain(hidden['user.ipmi-password']);
});

it('hides the values in old changes and in edits that were made through Rollcall', async () => {
  run(`insert into changes values (900, 'lxd', 1, 'config', 'node-1', 'user.a=planted-a, user.b=planted-b',
    'scheduler.instance=all, user.a=planted-a, user.b=planted-c', null, null, 'planted-b')`);
  const action = { kind: 'edit-member', config: { 'user.a': 'planted-a', 'user.b': null } };
  run(
    `insert into records values ('test', 'a', 0, null, '${JSON.stringify({ cluster: 'lxd', run: { action } })}')`,
  );
  await convert(path);
  expect(await secretsIn(path)).toEqual([]);
  expect(run('select before, after from changes where id = 900')).toEqual([
    { before: 'user.b=(old value)', after: 'scheduler.instance=all, user.b=(new value)' },
  ]);
});

it.each(['errors, 0%', 'errors, 75%', 'members, 100%'])('finishes after a failure at "%s"', async (stage) => {
  const uninterrupted = scratch.path('uninterrupted.db');
  await writeFile(uninterrupted, await readFile(path));
  await convert(uninterrupted);
  const log = (_level: string, message: string) => {
    if (message.includes(stage)) throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  };
  expect(await openSqlite(path, { conversion: { clusters: [LXD], log } })).toMatchObject({
    error: { kind: 'disk-full' },
  });
  expect((await exported(path)).split('\n', 1)[0]).toContain('"storeFormat":10');
  await convert(path);
  expect(await exported(path)).toBe(await exported(uninterrupted));
});

it('keeps the values of a visible key in an old change that also has a hidden key', async () => {
  run(`insert into changes values (900, 'lxd', 1, 'config', 'node-1', 'user.bmc=planted-a, user.rack=3',
    'user.bmc=planted-b, user.rack=4', null, null, '')`);
  await convert(path, { clusters: [{ ...LXD, visibleUserKeys: ['user.rack'] }] });
  expect(run('select before, after from changes where id = 900')).toEqual([
    { before: 'user.rack=3, user.bmc=(old value)', after: 'user.rack=4, user.bmc=(new value)' },
  ]);
});

it('serves a history that cannot be compacted, and compacts it only at the next start', async () => {
  const { database, sql: db } = connect(path);
  const store = valueOf(await openSqlite(path, { conversion: null }));
  const compact = () => Promise.reject(Object.assign(new Error('no space'), { code: 'ENOSPC' }));
  const logged: string[] = [];
  const log = (level: string, message: string) => void logged.push(`${level} ${message}`);
  const options = { clusters: [LXD], log, attempts: {} };
  await convertOldRows({ db, store, compact, unusedSpace: 'free pages', copies: () => 'copies' }, options);
  database.close();
  await store.close();
  expect(logged).toContainEqual(expect.stringMatching(/^warn .*disk is full.*secrets remain in free pages/));
  expect((await exported(path)).split('\n', 1)[0]).toContain('"storeFormat":14');

  logged.length = 0;
  await convert(path, options);
  expect(logged).toEqual([]);
  await convert(path, { log });
  expect(logged.slice(0, 2)).toEqual(['info compacting the history', 'info the history is converted']);
  expect(await secretsIn(path)).toEqual([]);
  expect(run('select * from unconverted')).toEqual([]);
});

it('repeats a failed conversion only after a minute', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const log = vi.fn<ConversionOptions['log']>();
  const conversion = { clusters: [LXD], log, attempts: {} };
  connect(path).database.close();
  log.mockImplementationOnce(() => {
    throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  });
  const failed = { error: { kind: 'disk-full' } };
  expect(await openSqlite(path, { conversion })).toMatchObject(failed);
  vi.advanceTimersByTime(59_000);
  expect(await openSqlite(path, { conversion })).toMatchObject(failed);
  vi.advanceTimersByTime(1000);
  await convert(path, conversion);
  expect(await secretsIn(path)).toEqual([]);
});

it('repeats a failed copy only after a minute', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const conversion = { clusters: [LXD], log: () => {}, attempts: {} };
  // The copy cannot replace a directory.
  await mkdir(`${path}.format-10`);
  const failed = await openSqlite(path, { conversion });
  expect(failed.ok).toBe(false);
  await rmdir(`${path}.format-10`);
  for (const waitMs of [30_000, 29_000]) {
    vi.advanceTimersByTime(waitMs);
    expect(await openSqlite(path, { conversion })).toEqual(failed);
    expect(existsSync(`${path}.format-10`)).toBe(false);
  }
  vi.advanceTimersByTime(1000);
  await convert(path, conversion);
  expect(await secretsIn(path)).toEqual([]);
});

it('migrates as soon as another program has released its lock', async () => {
  const conversion = { clusters: [LXD], log: () => {}, attempts: {} };
  const other = new DatabaseSync(path);
  other.exec('BEGIN IMMEDIATE');
  const locked = await openSqlite(path, { conversion, waitsForLock: false });
  other.close();
  expect(locked).toMatchObject({ error: { kind: 'busy' } });
  await convert(path, conversion);
  expect(await secretsIn(path)).toEqual([]);
});

it('converts an imported export according to its format', async () => {
  const imported = scratch.path('imported.db');
  const lines = readReleased('history.jsonl', '8cd2c220').toString().split('\n');
  valueOf(await importHistory(imported, ReadableStream.from(lines)));
  const logged: string[] = [];
  await convert(imported, { log: (_level, message) => logged.push(message) });
  expect(logged[0]).toContain('format 10');
  expect(await secretsIn(imported)).toEqual([]);
});

it('waits for the conversion in the thread, and logs where the secrets remain', async () => {
  const logged: string[] = [];
  const store = openInThread(path, {
    clusters: [],
    log: (level, message) => logged.push(`${level} ${message}`),
  });
  onTestFinished(() => store.close());
  await store.converted(new AbortController().signal);
  expect(logged).toContainEqual(expect.stringMatching(/^info .*100%/));
  expect(logged.at(-1)).toMatch(/^warn .*rollcall\.db\.format-10 and older backups.*secrets/);
});

describe('format 11', () => {
  const header = async (file: string): Promise<unknown> =>
    JSON.parse((await exported(file)).split('\n')[0] ?? '');

  const LATER_STEPS = [
    'info converting the history from format 11',
    'info converting the history, step 1 of 3: states of instances and incidents, 0%',
    'info converting the history, step 2 of 3: clusters that seemed standalone, 0%',
    'info converting the history, step 3 of 3: search texts of changes, 0%',
  ];
  const CONVERTED = 'info the history is converted';
  const withoutProgress = (logged: string[]): string[] => logged.filter((line) => !/[1-9]\d+%$/.test(line));

  it('copies a store and runs only the later steps, without compacting it', async () => {
    await writeFile(path, readReleased('rollcall.db', '1f0b1b14'));
    const before = await exported(path);
    expect(withoutProgress(await logOfOpening(path))).toEqual([
      `info copying the history to ${path}.format-11`,
      ...LATER_STEPS,
      CONVERTED,
    ]);
    expect(
      (await exported(path))
        .split('\n')
        .map(inLayoutsOf(Buffer.from(before)))
        .join('\n'),
    ).toBe(before.replace('"storeFormat":11', '"storeFormat":14'));
    expect(await exported(`${path}.format-11`)).toBe(before);
    expect(await logOfOpening(path)).toEqual([]);
  });

  it('runs only the later steps for an imported export', async () => {
    const imported = scratch.path('imported.db');
    const lines = readReleased('history.jsonl', '1f0b1b14').toString().split('\n');
    valueOf(await importHistory(imported, ReadableStream.from(lines)));
    expect(await header(imported)).toMatchObject({ storeFormat: 11 });
    expect(withoutProgress(await logOfOpening(imported))).toEqual([...LATER_STEPS, CONVERTED]);
    expect(await header(imported)).toMatchObject({ storeFormat: 14 });
  });

  it('checks, backs up and imports the old rows that 2.0.0 kept, and then converts them', async () => {
    await writeFile(path, readReleased('rollcall.db', '1f0b1b14'));
    run(`update facts set value = json_set(value, '$.state', json('{"is":"idle","atMs":1,"outcome":"stopped"}'))
      where value is not null and entity in (select id from entities where kind = 'instance-state')`);
    run(`update records set body = replace(body, '"change":"began"', '"change":"progressed"')`);
    const before = await exported(path);
    expect(before).toMatch(/"idle[^\n]*outcome[^]*progressed/);
    expect(valueOf(await checkHistory(path))).toEqual([]);
    expect(valueOf(await backUp(path, `${path}.backup`))).toEqual({ damagedRow: null });
    const imported = scratch.path('imported.db');
    valueOf(await importHistory(imported, ReadableStream.from(before.split('\n'))));
    for (const file of [path, imported]) {
      await convert(file);
      expect(await exported(file)).not.toMatch(/"idle[^\n]*outcome|progressed/);
      expect(valueOf(await checkHistory(file))).toEqual([]);
    }
  });

  it('finishes the later steps after a failure, without compacting', async () => {
    await writeFile(path, readReleased('rollcall.db', '1f0b1b14'));
    const log = (_level: string, message: string) => {
      if (message.includes('step 3')) throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
    };
    expect((await openSqlite(path, { conversion: { clusters: [LXD], log } })).ok).toBe(false);
    expect(await header(path)).toMatchObject({ storeFormat: 11 });
    expect(withoutProgress(await logOfOpening(path))).toEqual([...LATER_STEPS, CONVERTED]);
  });

  it('finishes a conversion that was interrupted', async () => {
    connect(path).database.close();
    run('pragma user_version = 11');
    expect(await header(path)).toMatchObject({ storeFormat: 10 });
    const logged = await logOfOpening(path);
    expect(logged).toContain('info converting the history from format 10');
    expect(logged.at(-1)).toMatch(/^warn .*format-11 and older backups.*secrets/);
    expect(await secretsIn(path)).toEqual([]);
    expect(await header(path)).toMatchObject({ storeFormat: 14 });
  });

  it('compacts a store that is still uncompacted, without repeating the earlier steps', async () => {
    await writeFile(path, readReleased('rollcall.db', '1f0b1b14'));
    run('insert into unconverted values (11)');
    expect(withoutProgress(await logOfOpening(path)).slice(1, -1)).toEqual([
      ...LATER_STEPS,
      'info compacting the history',
      CONVERTED,
    ]);
    expect(run('select * from unconverted')).toEqual([]);
  });
});
