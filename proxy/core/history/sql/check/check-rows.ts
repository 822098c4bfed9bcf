import { sql } from 'kysely';
import * as z from 'zod/mini';
import { EXPORTED, TABLE_NAMES, encodeRow } from '../exported.ts';
import { type Snapshot, type TableRow, readPage, readPages } from '../table-pages.ts';
import { PRIMARY_KEYS, type Tables } from '../tables.ts';
import { type RowValidator, createRowValidator } from './row-validator.ts';

/** Receives what a long operation is doing now. */
export type OnProgress = (activity: string) => void;

const REFERENCES: { [Table in keyof Tables]?: { column: string; target: keyof Tables } } = {
  facts: { column: 'entity', target: 'entities' },
  samples: { column: 'series', target: 'series' },
};

/** The validator gets only the rows that this page refers to, so that memory does not grow with the history. */
async function validatorFor(
  snapshot: Snapshot,
  table: keyof Tables,
  page: readonly TableRow[],
): Promise<RowValidator> {
  const validate = createRowValidator();
  const reference = REFERENCES[table];
  if (reference === undefined) return validate;
  const { column, target } = reference;
  const ids = sql.join(page.map((row) => row[column]));
  for (const row of await readPage(snapshot, target, sql`id in (${ids})`, page.length)) validate(target, row);
  return validate;
}

/** Returns one message for each row that does not match its schema, up to `limit`. */
export async function checkRows(
  snapshot: Snapshot,
  limit: number,
  onProgress?: OnProgress,
): Promise<string[]> {
  const problems: string[] = [];
  for (const table of TABLE_NAMES) {
    const schema = z.compile(EXPORTED[table]);
    let count = 0;
    for await (const rows of readPages(snapshot, table)) {
      const validate = await validatorFor(snapshot, table, rows);
      for (const row of rows) {
        const issue = schema.safeParse(encodeRow(row)).error?.issues[0];
        const problem = validate(table, row) ?? (issue && `${issue.path.join('.')}: ${issue.message}`);
        if (problem === undefined) continue;
        const key = PRIMARY_KEYS[table].map((name) => String(row[name])).join(' ');
        if (problems.push(`damaged row ${key} in ${table}: ${problem}`) >= limit) return problems;
      }
      count += rows.length;
      onProgress?.(`checking ${table}: row ${count.toLocaleString('en-US')}`);
    }
  }
  return problems;
}
