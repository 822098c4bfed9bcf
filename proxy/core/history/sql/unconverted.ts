/**
 * The table `unconverted` lists what `../migration/` has yet to do: the format of the old rows until all of them are
 * converted, and `UNCOMPACTED` until the secrets that this removed are also gone from the files.
 */

import { sql } from 'kysely';
import { CURRENT_ROWS_FORMAT, FIRST_CONVERTED_FORMAT, UNCOMPACTED } from './migrations.ts';
import type { Sql } from './tables.ts';

/** The first format with all current columns, and the last one whose released exports do not name it. */
const ALL_COLUMNS_FORMAT = 4;

export async function unconvertedFormat(db: Sql): Promise<number | null> {
  const { rows } = await sql<{
    format: number | null;
  }>`select min(format) as format from unconverted`.execute(db);
  return rows[0]?.format ?? null;
}

/** The format in which a store of this version is read without migrating it. Partly converted rows count as old. */
export async function formatOfRows(db: Sql, version: number): Promise<number> {
  const unconverted = version >= FIRST_CONVERTED_FORMAT ? await unconvertedFormat(db) : null;
  return unconverted === null ? version : Math.min(version, Math.max(unconverted, ALL_COLUMNS_FORMAT));
}

/** Only rows from before the first conversion can have had secrets. */
export async function markConverted(db: Sql): Promise<void> {
  await sql`update unconverted set format = ${UNCOMPACTED} where format < ${FIRST_CONVERTED_FORMAT}`.execute(
    db,
  );
  await sql`delete from unconverted where format < ${UNCOMPACTED}`.execute(db);
}

export async function markCompacted(db: Sql): Promise<void> {
  await sql`delete from unconverted`.execute(db);
}

/** Records the format of the rows that are copied into an empty store. */
export async function markUnconverted(db: Sql, format: number = ALL_COLUMNS_FORMAT): Promise<void> {
  await sql`delete from unconverted`.execute(db);
  if (format < CURRENT_ROWS_FORMAT) await sql`insert into unconverted values (${format})`.execute(db);
}
