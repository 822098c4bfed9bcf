import { readFile, writeFile } from 'node:fs/promises';
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { openSqlite } from '../sqlite.ts';
import {
  DAY,
  DAY_0,
  DISPLAY,
  HOUR,
  batch,
  change,
  fact,
  lifecycle,
  operationEnded,
  sample,
  usageSample,
  warningBegan,
} from '../testing/batches.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { runUpkeep, valueOf } from '../testing/store-suite.ts';
import { checkHistory } from '../upkeep/check.ts';
import { backUp } from './backup.ts';
import { exportHistory } from './export.ts';
import { importHistory } from './import.ts';

let scratch: Scratch;
let file: string;
let contents: Buffer;
// Writing the history takes longer than the tests, so each test gets a copy.
beforeAll(async () => {
  const template = await makeScratch();
  await fill(template.path('rollcall.db'));
  contents = await readFile(template.path('rollcall.db'));
  await template.dispose();
});
beforeEach(async () => {
  scratch = await makeScratch();
  file = scratch.path('rollcall.db');
  await writeFile(file, contents, { mode: 0o600 });
});
afterEach(() => scratch.dispose());

/** Writes every kind of row for two clusters. */
async function fill(path: string): Promise<void> {
  const store = valueOf(await openSqlite(path));
  for (let hour = 1; hour <= 60; hour += 1) {
    const atMs = DAY_0 + hour * HOUR;
    const isOther = hour % 3 === 0;
    const written = batch(isOther ? hour / 3 : hour, atMs, {
      cluster: isOther ? 'other' : 'prod',
      facts: [
        fact('a', atMs, { text: 'ü "\\\u2028\n', list: [hour] }, 'test'),
        fact('b', atMs, hour % 2 === 0 ? null : 0, 'test'),
      ],
      usage: hour % 20 === 0 ? [usageSample(atMs)] : [],
      changes: [change(hour, atMs, { note: '{"not":"json' })],
      occurrences: [lifecycle(atMs, 'web-1'), operationEnded(atMs, atMs - 1), warningBegan(atMs, 'some')],
      samples: [sample(atMs), sample(atMs, { metric: 'pool:a b' })],
    });
    valueOf(await store.write(written));
  }
  const content = { fromMs: DAY_0, toMs: null, text: '**Why?**', author: null, editedAtMs: DAY_0 };
  const { id } = valueOf(await store.addNote('prod', { ...content, createdAtMs: DAY_0 }));
  valueOf(await store.reviseNote('prod', id, 1, { ...content, text: '', deleted: true }));
  const audited = { kind: 'note-written', name: 'ana', by: 'account', address: '192.0.2.1' } as const;
  valueOf(await store.addAudit({ ...audited, atMs: DAY_0, detail: 'note 1 of prod' }));
  valueOf(
    await store.addEnding({ kind: 'session', subject: 'logged-out', atMs: DAY_0, untilMs: DAY_0 + DAY }),
  );
  valueOf(await store.putToken({ ...DISPLAY, id: 'secret' }, 0));
  await runUpkeep(store, DAY_0 + 2 * DAY);
  await store.close();
}

async function textOf(path: string, cluster?: string): Promise<string> {
  const parts: string[] = [];
  const rows = await exportHistory(
    path,
    async (lines) => {
      parts.push(lines);
    },
    { cluster },
  );
  const text = parts.join('');
  expect(text.split('\n')).toHaveLength(valueOf(rows) + 3);
  return text;
}

async function* linesOf(text: string): AsyncGenerator<string> {
  yield* text.split('\n').slice(0, -1);
}

test('an export is identical after an import and re-export', async () => {
  const text = await textOf(file);
  const copy = scratch.path('copy.db');
  valueOf(await importHistory(copy, linesOf(text)));
  expect(await textOf(copy)).toBe(text);
  expect(text).toContain('note 1 of prod');
  expect(text).toContain('logged-out');
  expect(text).not.toContain('secret');
  expect(valueOf(await checkHistory(copy))).toEqual([]);
  const [original, imported] = [valueOf(await openSqlite(file)), valueOf(await openSqlite(copy))];
  const { rows } = valueOf(await original.size());
  expect(Object.values(rows)).not.toContain(0);
  expect(valueOf(await imported.size())).toMatchObject({ rows });
  // IDs continue from the same value in both stores.
  for (const store of [original, imported]) {
    const more = batch(61, DAY_0 + 61 * HOUR, { occurrences: [lifecycle(DAY_0 + 61 * HOUR, 'web-2')] });
    valueOf(await store.write(more));
    await store.close();
  }
  expect(await textOf(copy)).toBe(await textOf(file));
});

test('exports only the selected cluster', async () => {
  const text = await textOf(file, 'other');
  expect(text).not.toContain('"prod"');
  const copy = scratch.path('copy.db');
  valueOf(await importHistory(copy, linesOf(text)));
  expect(valueOf(await checkHistory(copy))).toEqual([]);
  const store = valueOf(await openSqlite(copy));
  expect(valueOf(await store.size()).clusters.map(({ cluster }) => cluster)).toEqual(['other']);
  await store.close();
});

test('rejects an import into a non-empty history', async () => {
  const text = await textOf(file);
  expect(await importHistory(file, linesOf(text))).toMatchObject({ ok: false, error: { kind: 'conflict' } });
  expect(await textOf(file)).toBe(text);
});

const FIRST_FACT = '{"table":"facts","row":{"id":1,';
test.each([
  ['invalid JSON', (text: string) => text.replace(FIRST_FACT, '{'), /^line \d+: invalid JSON$/],
  ['not an export', () => '{"some":"file"}\n', /^line 1: not a history export/],
  ['an empty file', () => '', /^the file is empty; /],
  [
    'a comment before the header',
    (text: string) => `// prod\n${text}`,
    /^line 1: .*the first line must be \{/,
  ],
  [
    'cut short',
    (text: string) => text.slice(0, text.lastIndexOf('\n', text.length - 2) + 1),
    /: unexpected end of file$/,
  ],
  [
    'a line left out',
    (text: string) => text.replace(/\{"table":"changes".*\n/, ''),
    /expected \d+ rows, found \d+$/,
  ],
  [
    'an unknown table',
    (text: string) => text.replace('"table":"changes"', '"table":"x"'),
    /unknown table "x"$/,
  ],
  [
    'a wrong value',
    (text: string) => text.replace(FIRST_FACT, '{"table":"facts","row":{"id":"1",'),
    /: facts: id: /,
  ],
  ['a wrong column', (text: string) => text.replace(FIRST_FACT, `${FIRST_FACT}"x":1,`), /: facts: \w/],
  [
    'a row twice',
    (text: string) => text.replace('"facts","row":{"id":2,', '"facts","row":{"id":1,'),
    /duplicate row/,
  ],
  ['something after the end', (text: string) => `${text}{}\n`, /unexpected data after the footer$/],
])('rejects an invalid import and writes no rows: %s', async (_what, spoil, message) => {
  const copy = scratch.path('copy.db');
  expect(await importHistory(copy, linesOf(spoil(await textOf(file))))).toMatchObject({
    ok: false,
    error: { kind: 'failed', message: expect.stringMatching(message) },
  });
  const store = valueOf(await openSqlite(copy));
  const { rows } = valueOf(await store.size());
  expect(Object.values(rows).every((count) => count === 0)).toBe(true);
  await store.close();
});

test.each([
  ['invalid JSON', /"value":"0"/, '"value":"{"', 'facts: test b: invalid JSON'],
  ['the wrong shape', /"body":"\{\\"event/, '"body":"{\\"other', 'occurrences: event: '],
  ['a broken chunk', /"data":"[^"]+"/, '"data":"/w=="', 'samples: prod, '],
])('a row with %s is rejected by line, or kept on request', async (_title, pattern, damage, problem) => {
  const lines = (await textOf(file)).split('\n');
  const index = lines.findIndex((line) => pattern.test(line));
  const text = lines.with(index, lines[index]?.replace(pattern, damage) ?? '').join('\n');
  const copy = scratch.path('copy.db');
  expect(await importHistory(copy, linesOf(text))).toMatchObject({
    error: { message: expect.stringContaining(`line ${index + 1}: ${problem}`) },
  });
  expect(valueOf(await importHistory(copy, linesOf(text), { keepDamaged: true })).damaged).toBe(1);
  expect(await textOf(copy)).toBe(text);
});

test('a duplicate row is reported with its own line', async () => {
  const lines = (await textOf(file)).split('\n');
  const index = lines.findIndex((line) => line.startsWith(FIRST_FACT));
  const text = lines.with(index + 5, lines[index] ?? '').join('\n');
  expect(await importHistory(scratch.path('copy.db'), linesOf(text))).toMatchObject({
    error: { message: `line ${index + 6}: facts: duplicate row` },
  });
});

test('creates a consistent backup while another connection writes', async () => {
  const store = valueOf(await openSqlite(file));
  const text = await textOf(file);
  const backedUp = backUp(file, scratch.path('backup.db'));
  valueOf(await store.write(batch(61, DAY_0 + 61 * HOUR, { changes: [change(61, DAY_0 + 61 * HOUR)] })));
  valueOf(await backedUp);
  await store.close();
  expect(await textOf(scratch.path('backup.db'))).toBe(text);
});

test('export, check and backup fail for a missing file', async () => {
  const nothing = scratch.path('nothing.db');
  for (const refused of [
    await exportHistory(nothing, async () => {}),
    await checkHistory(nothing),
    await backUp(nothing, scratch.path('backup.db')),
  ])
    expect(refused).toMatchObject({ ok: false, error: { kind: 'cannot-open' } });
});
