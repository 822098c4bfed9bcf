import { CompiledQuery, SqliteQueryCompiler } from 'kysely';
import { expect, onTestFinished, test } from 'vitest';
import { GROWING_TABLES, pastQueries, periodicQueries } from '#core/history/testing/periodic-queries.ts';
import { MEMORY, connect } from '../connect.ts';
import type { Sql } from '../tables.ts';

/** A range of row IDs is a scan too. */
const SCAN = new RegExp(
  `^(?:SCAN (?:${GROWING_TABLES.join('|')})\\b|SEARCH (?:${GROWING_TABLES.join('|')}) .*rowid[<>])`,
);

/** Returns the steps of each query. */
const explain = (db: Sql, queries: readonly CompiledQuery[]): Promise<{ detail: string; text: string }[][]> =>
  Promise.all(
    queries.map(async ({ sql: text, parameters }) => {
      const { rows } = await db.executeQuery<{ detail: string }>(
        CompiledQuery.raw(`EXPLAIN QUERY PLAN ${text}`, [...parameters]),
      );
      return rows.map(({ detail }) => ({ detail, text }));
    }),
  );

test('no periodic query scans a table that grows with time', async () => {
  const { sql } = connect(MEMORY);
  onTestFinished(() => sql.destroy());
  const queries = await periodicQueries(sql, new SqliteQueryCompiler(), 100);
  const plans = (await explain(sql, queries)).flat();
  expect(GROWING_TABLES.filter((table) => plans.every(({ detail }) => !detail.includes(table)))).toEqual([]);
  expect(plans.filter(({ detail }) => SCAN.test(detail))).toEqual([]);
});

test('a past time is read without visiting the entities that were deleted long before or after it', async () => {
  const { sql } = connect(MEMORY);
  onTestFinished(() => sql.destroy());
  const queries = await pastQueries(sql, new SqliteQueryCompiler(), 100);
  const steps = (await explain(sql, queries)).map((plan) =>
    plan.flatMap(({ detail }) => (/^SCAN|^SEARCH entities/.test(detail) ? detail : [])),
  );
  const expected = [
    'SEARCH entities USING INTEGER PRIMARY KEY (rowid=?)',
    'SEARCH entities USING COVERING INDEX entities_by_deletion (cluster=? AND kind=? AND <expr>=? AND gone_ms=? AND first_ms<?)',
    'SEARCH entities USING COVERING INDEX entities_by_deletion (cluster=? AND kind=? AND <expr>=? AND gone_ms>? AND gone_ms<?)',
    'SEARCH entities USING COVERING INDEX entities_by_deletion (cluster=? AND kind=? AND <expr>=? AND gone_ms>?)',
  ];
  expect(steps).toEqual([expected, expected]);
});
