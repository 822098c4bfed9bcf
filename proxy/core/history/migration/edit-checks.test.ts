import { expect, onTestFinished, test } from 'vitest';
import { createRowValidator } from '../sql/check/row-validator.ts';
import { MEMORY, connect } from '../sql/connect.ts';
import { digestOccurrences } from '../sql/digest.ts';
import { listOccurrences, writeOccurrences } from '../sql/lists.ts';
import { openMemory } from '../testing/memory-store.ts';
import { editChecks } from './edit-checks.ts';

const RANGE = { cluster: 'prod', fromMs: 0, toMs: 100, limit: 10 };
const MERGED = { differences: [], merged: true };
const ECHO = {
  atMs: 5,
  action: 'instance-updated',
  source: '/1.0/instances/web-checked',
  subject: 'web-checked',
  project: 'default',
  location: null,
  requestor: null,
};
const CHECK = { ...ECHO, action: 'instance-checked', sinceMs: 1, evidence: { atMs: 4 } };

function open() {
  const { database, sql: db } = connect(MEMORY);
  onTestFinished(() => database.close());
  return { db, rows: () => db.selectFrom('occurrences').selectAll().orderBy('id').execute() };
}

test('a converted check equals a new one, and an event stays as it is', async () => {
  const [old, current] = [open(), open()];
  const row = { cluster: 'prod', at_ms: 5, kind: 'lifecycle', shown: 'web' } as const;
  const rows = [CHECK, ECHO].map((event) => ({
    ...row,
    body: JSON.stringify({ event: { ...event, edit: MERGED } }),
  }));
  await old.db.insertInto('occurrences').values(rows).execute();
  const [, echo] = await old.rows();
  await writeOccurrences(current.db, 'prod', [{ kind: 'lifecycle', atMs: 5, member: null, event: CHECK }]);
  for (let run = 0; run < 2; run += 1) {
    await editChecks.run({
      db: old.db,
      store: openMemory(),
      fromFormat: 10,
      clusters: [],
      onProgress: () => {},
    });
    expect(await old.rows()).toEqual([...(await current.rows()), echo]);
  }
});

test('a check is evidence for the join, but is neither listed nor counted', async () => {
  const { db, rows } = open();
  await writeOccurrences(db, 'prod', [{ kind: 'lifecycle', atMs: 5, member: null, event: CHECK }]);
  expect((await rows()).map((row) => createRowValidator()('occurrences', row))).toEqual([undefined]);
  expect((await listOccurrences(db, RANGE)).items).toEqual([]);
  expect((await listOccurrences(db, { ...RANGE, editRecordsAfterId: 0 })).items).toMatchObject([
    { event: CHECK },
  ]);
  for (const limit of [0, 10])
    expect(await digestOccurrences(db, { ...RANGE, limit })).toMatchObject({ items: [], counts: [] });
});
