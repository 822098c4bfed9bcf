import { sql } from 'kysely';
import type { StoreSize } from '../store.ts';
import { TIERS } from './samples/tiers.ts';
import { USAGE_CHUNKS_MS, USAGE_METRIC } from './samples/usage-format.ts';
import { countUsageInstances } from './samples/usage-reads.ts';
import type { Sql } from './tables.ts';

const TABLES = [
  'entities',
  'facts',
  'changes',
  'occurrences',
  'series',
  'notes',
  'note_revisions',
  'audit',
] as const;

/** Returns a tier's key in `StoreSize.rows`, such as `samples_10s`. */
export const samplesName = (stepMs: number): string => `samples_${stepMs / 1000}s`;

export const USAGE_ROWS = 'instance_usage';

/** The size of an SQLite database without its free pages. */
export async function usedFileBytes(db: Sql): Promise<number> {
  const { rows } = await sql<{ bytes: number }>`select (page_count - freelist_count) * page_size as bytes
    from pragma_page_count, pragma_freelist_count, pragma_page_size`.execute(db);
  return rows[0]?.bytes ?? 0;
}

export async function sizeOf(db: Sql, bytes: number): Promise<StoreSize> {
  const rows: Record<string, number> = {};
  for (const table of TABLES) rows[table] = await countOf(db, table);
  for (const { stepMs } of TIERS) rows[samplesName(stepMs)] = await countSamples(db, [stepMs]);
  const usageRows = await countSamples(db, USAGE_CHUNKS_MS);
  if (usageRows > 0) rows[USAGE_ROWS] = usageRows;
  let instances = 0;
  const recorded = await db.selectFrom('recorded').selectAll().orderBy('cluster').execute();
  const clusters: StoreSize['clusters'] = [];
  for (const { cluster, first_ms, at_ms } of recorded) {
    const members = await db
      .selectFrom('entities')
      .select((eb) => eb.fn.countAll<number>().as('count'))
      .where('cluster', '=', cluster)
      .where('kind', '=', 'member')
      .where('gone_ms', 'is', null)
      .executeTakeFirst();
    const series = await db
      .selectFrom('series')
      .select((eb) => eb.fn.countAll<number>().as('count'))
      .where('cluster', '=', cluster)
      .where('metric', '<>', USAGE_METRIC)
      .executeTakeFirst();
    instances += await countUsageInstances(db, cluster, at_ms);
    clusters.push({
      cluster,
      firstMs: first_ms,
      lastMs: at_ms,
      members: members?.count ?? 0,
      series: series?.count ?? 0,
    });
  }
  return { bytes, rows, clusters, ...(instances > 0 && { instances }) };
}

async function countSamples(db: Sql, stepsMs: readonly number[]): Promise<number> {
  const row = await db
    .selectFrom('samples')
    .select((eb) => eb.fn.countAll<number>().as('count'))
    .where('step_ms', 'in', stepsMs)
    .executeTakeFirst();
  return row?.count ?? 0;
}

async function countOf(db: Sql, table: (typeof TABLES)[number]): Promise<number> {
  const { rows } = await sql<{ count: number }>`select count(*) as count from ${sql.table(table)}`.execute(
    db,
  );
  return rows[0]?.count ?? 0;
}
