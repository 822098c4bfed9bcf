/** Exports the history as JSON Lines: a header, one line per row, and a footer with the row count. */
import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { readHistory } from './open.ts';
import type { StoreLocation } from './location.ts';
import { EXPORTED, type ExportedTable, isExportedTable } from './sql/exported.ts';
import { attempt } from './sql/store-error.ts';
import { PRIMARY_KEYS, type Sql } from './sql/tables.ts';
import type { StoreResult } from './store.ts';

const PAGE_SIZE = 1000;

const CLUSTER_FILTERS: Record<ExportedTable, (cluster: string) => RawBuilder<SqlBool>> = {
  recorded: (cluster) => sql`cluster = ${cluster}`,
  writers: (cluster) => sql`cluster = ${cluster}`,
  kept: () => sql`1 = 1`,
  entities: (cluster) => sql`cluster = ${cluster}`,
  facts: (cluster) => sql`entity in (select id from entities where cluster = ${cluster})`,
  changes: (cluster) => sql`cluster = ${cluster}`,
  occurrences: (cluster) => sql`cluster = ${cluster}`,
  series: (cluster) => sql`cluster = ${cluster}`,
  samples: (cluster) => sql`series in (select id from series where cluster = ${cluster})`,
  due: (cluster) => sql`series in (select id from series where cluster = ${cluster})`,
  notes: (cluster) => sql`cluster = ${cluster}`,
  note_revisions: (cluster) => sql`note in (select id from notes where cluster = ${cluster})`,
  // Audit entries belong to no cluster, so only a full export includes them.
  audit: () => sql`1 = 0`,
};

/**
 * Exports a consistent snapshot of one cluster or of all clusters. `write` receives several lines per call.
 * Returns the number of rows.
 */
export const exportHistory = (
  location: StoreLocation,
  write: (lines: string) => Promise<void>,
  cluster?: string,
): StoreResult<number> =>
  attempt(() =>
    readHistory(location, async (db) => {
      await write(`${JSON.stringify({ rollcall: 'history', format: 1 })}\n`);
      let rows = 0;
      for (const table of Object.keys(EXPORTED).filter(isExportedTable))
        rows += await exportTable(db, table, write, cluster);
      await write(`${JSON.stringify({ rows })}\n`);
      return rows;
    }),
  );

async function exportTable(
  db: Sql,
  table: ExportedTable,
  write: (lines: string) => Promise<void>,
  cluster: string | undefined,
): Promise<number> {
  const columns = Object.keys(EXPORTED[table].shape);
  const keyColumns = PRIMARY_KEYS[table];
  const names = sql.join(columns.map((name) => sql.ref(name)));
  const keys = sql.join(keyColumns.map((name) => sql.ref(name)));
  const filter = cluster === undefined ? sql`1 = 1` : CLUSTER_FILTERS[table](cluster);
  let count = 0;
  let after: RawBuilder<SqlBool> = sql`1 = 1`;
  for (;;) {
    const { rows } = await sql<Record<string, unknown>>`
      select ${names} from ${sql.table(table)} where ${filter} and ${after} order by ${keys} limit ${PAGE_SIZE}
    `.execute(db);
    const last = rows.at(-1);
    if (last === undefined) return count;
    await write(rows.map((row) => `${JSON.stringify({ table, row: encodeRow(row) })}\n`).join(''));
    count += rows.length;
    after = sql`(${keys}) > (${sql.join(keyColumns.map((name) => last[name]))})`;
  }
}

const encodeRow = (row: Record<string, unknown>): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(row).map(([name, value]) => [
      name,
      Buffer.isBuffer(value) ? value.toString('base64') : value,
    ]),
  );
