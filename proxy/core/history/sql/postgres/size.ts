import { type RawBuilder, sql } from 'kysely';
import type { Sql } from '../tables.ts';

const LARGE_TABLES = {
  entities: ['cluster', 'kind', 'name'],
  records: ['body'],
  audit: ['detail'],
  facts: ['value'],
  changes: ['shown', 'note'],
  occurrences: ['shown', 'body'],
  samples: ['data'],
  summaries: ['data'],
} as const;
const ROW_OVERHEAD_BYTES = 150;
/** Only this much of each table is sampled. The rest is extrapolated. */
const SAMPLE_BYTES = 16 * 1024 * 1024;

/** Size on disk, including free space. */
export const bytesOf = (db: Sql): Promise<number> =>
  queryNumber(
    db,
    sql<{ value: number }>`select coalesce(sum(pg_total_relation_size(oid)), 0)::bigint as value from pg_class
      where relnamespace = 'rollcall'::regnamespace and relkind = 'r'`,
  );

/** Checks the size on disk first, which needs no sampling. */
export const exceeds = async (db: Sql, maxBytes: number): Promise<boolean> =>
  (await bytesOf(db)) > maxBytes && (await usedBytesOf(db)) > maxBytes;

/** Estimates the size of the live rows. Space from deleted rows is reusable and does not count. */
export async function usedBytesOf(db: Sql): Promise<number> {
  let liveBytes = 0;
  for (const [table, columns] of Object.entries(LARGE_TABLES)) {
    const bytes = await queryNumber(
      db,
      sql<{ value: number }>`select pg_relation_size(to_regclass(${table})) as value`,
    );
    // The table is empty, or an older format lacks it.
    if (bytes === 0) continue;
    const share = Math.min(1, SAMPLE_BYTES / bytes);
    const sizes = columns.map((name) => sql`coalesce(pg_column_size(${sql.ref(name)}), 0)`);
    // With a new sample for each check, one would sooner or later overestimate a store that fits.
    const sampledBytes = await queryNumber(
      db,
      sql<{
        value: number;
      }>`select coalesce(sum(${ROW_OVERHEAD_BYTES}::int + ${sql.join(sizes, sql` + `)}), 0)::bigint as value
        from ${sql.table(table)} tablesample system (${100 * share}) repeatable (0)`,
    );
    liveBytes += sampledBytes / share;
  }
  return Math.min(Math.round(liveBytes), await bytesOf(db));
}

async function queryNumber(db: Sql, query: RawBuilder<{ value: number }>): Promise<number> {
  const { rows } = await query.execute(db);
  return rows[0]?.value ?? 0;
}
