/** Exports the history as JSON Lines: a header, one line per row, and a footer with the row count. */

import { type RawBuilder, type SqlBool, sql } from 'kysely';
import type { StoreLocation } from '../location/location.ts';
import { readHistory } from '../open.ts';
import { type ExportedTable, TABLE_NAMES, encodeRow, headerLine } from '../sql/exported.ts';
import { attempt } from '../sql/store-error.ts';
import { readPages } from '../sql/table-pages.ts';
import type { StoreResult } from '../store.ts';
import { createRecordSelector } from './export-records.ts';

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
  note_incidents: (cluster) => sql`note in (select id from notes where cluster = ${cluster})`,
  // Audit entries, logouts and tokens belong to no cluster, so only a full export includes them.
  audit: () => sql`1 = 0`,
  access_endings: () => sql`1 = 0`,
  displays: () => sql`1 = 0`,
  // The cluster of a record is in its body. See `export-records.ts`.
  records: () => sql`1 = 1`,
};

export type ExportScope = {
  cluster?: string | undefined;
  /** Includes tokens and display links. They grant access wherever the export is imported. */
  withTokens?: boolean;
};

/**
 * Exports a consistent snapshot of one cluster or of all clusters. `write` receives several lines per call.
 * Returns the number of rows.
 */
export const exportHistory = (
  location: StoreLocation,
  write: (lines: string) => Promise<void>,
  { cluster, withTokens = false }: ExportScope = {},
): StoreResult<number> =>
  attempt(() =>
    readHistory(location, async (db, format) => {
      await write(`${headerLine(format)}\n`);
      const selectRecords = await createRecordSelector({ db, format }, cluster);
      let count = 0;
      for (const table of TABLE_NAMES) {
        if (table === 'displays' && !withTokens) continue;
        const filter = cluster === undefined ? undefined : CLUSTER_FILTERS[table](cluster);
        for await (const page of readPages({ db, format }, table, filter)) {
          const rows = table === 'records' ? selectRecords(page) : page;
          await write(rows.map((row) => `${JSON.stringify({ table, row: encodeRow(row) })}\n`).join(''));
          count += rows.length;
        }
      }
      await write(`${JSON.stringify({ rows: count })}\n`);
      return count;
    }),
  );
