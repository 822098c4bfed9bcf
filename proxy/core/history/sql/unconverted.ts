/**
 * The table `unconverted` has the format of the old rows until `../migration/` has converted all of them. It then has
 * `CURRENT_ROWS_FORMAT` until the store is compacted.
 */

import { sql } from 'kysely';
import { CURRENT_ROWS_FORMAT } from './migrations.ts';
import type { Sql } from './tables.ts';

export async function unconvertedFormat(db: Sql): Promise<number | null> {
  const { rows } = await sql<{
    format: number | null;
  }>`select min(format) as format from unconverted`.execute(db);
  return rows[0]?.format ?? null;
}

export async function markUncompacted(db: Sql): Promise<void> {
  await sql`update unconverted set format = ${CURRENT_ROWS_FORMAT}`.execute(db);
}

/** Null and the formats from `CURRENT_ROWS_FORMAT` on mean that nothing needs converting. */
export async function markUnconverted(db: Sql, format: number | null): Promise<void> {
  await sql`delete from unconverted`.execute(db);
  if (format !== null && format < CURRENT_ROWS_FORMAT)
    await sql`insert into unconverted values (${format})`.execute(db);
}
