import { readFile, writeFile } from 'node:fs/promises';
import { DatabaseSync } from 'node:sqlite';
import { afterEach, beforeAll, beforeEach, expect, test } from 'vitest';
import { openSqlite } from '../sqlite.ts';
import { DAY, DAY_0, HOUR, batch, change, fact, sample } from '../testing/batches.ts';
import { type Scratch, makeScratch } from '../testing/scratch.ts';
import { runUpkeep, valueOf } from '../testing/store-suite.ts';
import { checkHistory } from './check.ts';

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

async function fill(path: string): Promise<void> {
  const store = valueOf(await openSqlite(path));
  for (let hour = 1; hour <= 30; hour += 1) {
    const atMs = DAY_0 + hour * HOUR;
    const facts = [
      fact('a', atMs, hour, 'test'),
      fact(`gone-${hour}`, atMs, 1, 'test'),
      fact(`gone-${hour - 1}`, atMs, null, 'test'),
    ];
    const changes = [change(hour, atMs, { sinceMs: atMs - 1 })];
    valueOf(await store.write(batch(hour, atMs, { facts, changes, samples: [sample(atMs)] })));
  }
  const note = { fromMs: DAY_0, toMs: null, text: 'x', author: null, createdAtMs: DAY_0, editedAtMs: DAY_0 };
  valueOf(await store.addNote('prod', note));
  await runUpkeep(store, DAY_0 + DAY + 12 * HOUR);
  await store.close();
}

test('finds no problems in an intact history', async () => {
  expect(valueOf(await checkHistory(file))).toEqual([]);
});

test.each([
  ['DELETE FROM entities WHERE name = $a', 'fact refers to an unknown entity'],
  [
    'DELETE FROM facts WHERE entity = (SELECT id FROM entities WHERE name = $a)',
    'entity has no facts: test a',
  ],
  ['UPDATE entities SET last_ms = last_ms + 1 WHERE name = $a', 'entity timestamps do not match its facts'],
  [
    'UPDATE entities SET gone_ms = last_ms WHERE name = $a',
    'entity deletion time does not match its last fact',
  ],
  [
    'UPDATE changes SET since_ms = at_ms + 1 WHERE id = 3',
    'change was detected before its earliest possible time: 3',
  ],
  ['DELETE FROM recorded', 'rows refer to an unknown cluster: prod'],
  ['UPDATE note_revisions SET revision = 2', 'note has missing revisions'],
  ['DELETE FROM notes', 'revision refers to an unknown note'],
  ['DELETE FROM series', 'samples refer to an unknown series'],
  ["UPDATE samples SET data = x'ff' WHERE step_ms = 10000", 'the packed sample data is truncated'],
  ["UPDATE samples SET data = x'0001' WHERE step_ms = 10000", 'the packed sample data is truncated'],
  ["UPDATE samples SET data = x'0000000000' WHERE step_ms = 10000", 'invalid sample values'],
  [
    "UPDATE samples SET data = x'0002140002' WHERE step_ms = 60000",
    'the 60 s rollup does not match the finer samples',
  ],
  ['DELETE FROM samples WHERE step_ms = 60000', 'the 60 s rollup does not match the finer samples'],
  ['DELETE FROM samples WHERE step_ms = 900000', 'the 900 s rollup does not match the finer samples'],
])('detects the damage from %s', async (damage, problem) => {
  const database = new DatabaseSync(file);
  database.exec(damage.replace('$a', "'a'"));
  database.close();
  const problems = valueOf(await checkHistory(file));
  expect(problems.join('\n')).toContain(problem);
});

test('detects a corrupt file', async () => {
  const bytes = await readFile(file);
  bytes.fill(0xff, 4096 * 4, 4096 * 9);
  await writeFile(file, bytes);
  expect(await checkHistory(file)).toMatchObject({ error: { kind: 'corrupt' } });
});
