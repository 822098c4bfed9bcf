import { SqliteQueryCompiler } from 'kysely';
import { expect, onTestFinished, test } from 'vitest';
import { GROWING_TABLES, pastQueries, periodicQueries } from '#core/history/testing/periodic-queries.ts';
import { MEMORY, connect } from '../connect.ts';

/** A range of row IDs is a scan too. */
const SCAN = new RegExp(
  `^(?:SCAN (?:${GROWING_TABLES.join('|')})\\b|SEARCH (?:${GROWING_TABLES.join('|')}) .*rowid[<>])`,
);

test('no periodic query scans a table that grows with time', async () => {
  const { sql, database } = connect(MEMORY);
  onTestFinished(() => sql.destroy());
  const queries = await periodicQueries(sql, new SqliteQueryCompiler(), 100);
  const plans = queries.flatMap(({ sql: text, parameters }) =>
    database
      .prepare<unknown[], { detail: string }>(`EXPLAIN QUERY PLAN ${text}`)
      .all(...parameters)
      .map(({ detail }) => ({ detail, text })),
  );
  expect(GROWING_TABLES.filter((table) => plans.every(({ detail }) => !detail.includes(table)))).toEqual([]);
  expect(plans.filter(({ detail }) => SCAN.test(detail))).toEqual([]);
});

test('a past time is read without visiting the entities that were deleted long before or after it', async () => {
  const { sql, database } = connect(MEMORY);
  onTestFinished(() => sql.destroy());
  const queries = await pastQueries(sql, new SqliteQueryCompiler(), 100);
  const steps = queries.map(({ sql: text, parameters }) =>
    database
      .prepare<unknown[], { detail: string }>(`EXPLAIN QUERY PLAN ${text}`)
      .all(...parameters)
      .flatMap(({ detail }) => (/^SCAN|^SEARCH entities/.test(detail) ? detail : [])),
  );
  const expected = [
    'SEARCH entities USING INTEGER PRIMARY KEY (rowid=?)',
    'SEARCH entities USING COVERING INDEX entities_by_deletion (cluster=? AND kind=? AND <expr>=? AND gone_ms=? AND first_ms<?)',
    'SEARCH entities USING COVERING INDEX entities_by_deletion (cluster=? AND kind=? AND <expr>=? AND gone_ms>? AND gone_ms<?)',
    'SEARCH entities USING COVERING INDEX entities_by_deletion (cluster=? AND kind=? AND <expr>=? AND gone_ms>?)',
  ];
  expect(steps).toEqual([expected, expected]);
});
