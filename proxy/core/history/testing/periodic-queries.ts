/** Collects the queries whose cost must not grow with the history, for tests of their plans. */

import { type CompiledQuery, type QueryCompiler, sql } from 'kysely';
import { factsOver } from '../sql/facts.ts';
import { createSqlStore } from '../sql/store.ts';
import type { Sql } from '../sql/tables.ts';
import { HISTORY_RECORD_PREFIX } from '../stored/incident-records.ts';
import { DEFAULT_RETENTION } from '../upkeep/retention.ts';
import { DAY, DAY_0, HOUR, MINUTE, batch, change, fact, lifecycle, sample } from './batches.ts';
import { valueOf } from './store-suite.ts';

/** The columns and values of row `i` of each table that grows with time. No row has expired. */
const ROWS = {
  facts: `(id, entity, from_ms, value) SELECT i, 1, ${DAY_0} + i, '{}'`,
  changes: `(id, cluster, at_ms, kind, shown) SELECT i, 'prod', ${DAY_0} + i, 'status', ''`,
  occurrences: `(id, cluster, at_ms, kind, shown, body) SELECT i, 'prod', ${DAY_0} + i, 'lifecycle', '', '{}'`,
  audit: `(id, at_ms, kind, "by", address) SELECT i, ${DAY_0} + i, 'log-in', 'ana', ''`,
  records: `(kind, id, at_ms, body) SELECT '${HISTORY_RECORD_PREFIX}prod', 'id-' || i, ${DAY_0} + i, '{}'`,
};

export const GROWING_TABLES = [...Object.keys(ROWS), 'samples'];

function recordQueries(db: Sql, compiler: QueryCompiler): { recorded: Sql; queries: CompiledQuery[] } {
  const queries: CompiledQuery[] = [];
  const recorded = db.withPlugin({
    transformQuery({ node, queryId }) {
      queries.push(compiler.compileQuery(node, queryId));
      return node;
    },
    transformResult: async ({ result }) => result,
  });
  return { recorded, queries };
}

/** Adds `count` entities that lived for a minute, one per hour, and then reads an hour in their middle. */
export async function pastQueries(db: Sql, compiler: QueryCompiler, count: number): Promise<CompiledQuery[]> {
  const numbers = `WITH RECURSIVE n(i, ms) AS (SELECT 1, CAST(${DAY_0} AS BIGINT)
    UNION ALL SELECT i + 1, ms + ${HOUR} FROM n WHERE i < ${count})`;
  for (const rows of [
    `entities SELECT i, 'prod', 'job', 'job-' || i, ms, ms + ${MINUTE}, ms + ${MINUTE}`,
    `facts SELECT i, i, ms, '{}'`,
  ])
    await sql.raw(`${numbers} INSERT INTO ${rows} FROM n`).execute(db);
  const { recorded, queries } = recordQueries(db, compiler);
  const atMs = DAY_0 + (count / 2) * HOUR;
  await factsOver(recorded, 'prod', ['job', 'member'], atMs, atMs + HOUR);
  return queries;
}

/** Adds `count` rows to each growing table, and then runs a write, the upkeep and the periodic reads. */
export async function periodicQueries(
  db: Sql,
  compiler: QueryCompiler,
  count: number,
): Promise<CompiledQuery[]> {
  const { recorded, queries } = recordQueries(db, compiler);
  const store = createSqlStore(recorded, {
    exceeds: () => false,
    shrink: () => false,
    usedBytes: async () => 0,
    bytes: () => 0,
    reading: (work) => work(recorded),
    recording: (_batch, write) => write(recorded),
    close() {},
  });
  const write = async (seq: number, atMs: number): Promise<void> => {
    const content = {
      // The old record gives the pruner an entity to examine.
      facts: [fact('node-1', DAY_0 - 500 * DAY, {}), fact('node-1', atMs, { seq })],
      changes: [change(seq, atMs)],
      occurrences: [lifecycle(atMs, 'instance-started')],
      samples: [sample(atMs)],
    };
    valueOf(await store.write(batch(seq, atMs, content)));
  };
  await write(1, DAY_0);
  const numbers = `WITH RECURSIVE n(i) AS (SELECT 10 UNION ALL SELECT i + 1 FROM n WHERE i < ${count})`;
  const samples = `(id, series, step_ms, from_ms, data) SELECT i, series, step_ms, ${DAY_0 + 9 * DAY} + i, data`;
  for (const [table, rows] of Object.entries(ROWS))
    await sql.raw(`${numbers} INSERT INTO ${table} ${rows} FROM n`).execute(db);
  await sql.raw(`${numbers} INSERT INTO samples ${samples} FROM n, samples WHERE id = 1`).execute(db);
  queries.length = 0;

  const nowMs = DAY_0 + DAY;
  await write(2, nowMs);
  // Summaries come last. Only the newest is periodic, because the older ones are built once.
  const hasSummarized = (): boolean => queries.some((query) => /^update \S*summaries/.test(query.sql));
  while (valueOf(await store.upkeep(DEFAULT_RETENTION, nowMs)) && !hasSummarized());
  valueOf(await store.endings());
  valueOf(await store.tokens());
  return queries;
}
