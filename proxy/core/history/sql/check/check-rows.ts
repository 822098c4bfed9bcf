import { EXPORTED, TABLE_NAMES, encodeRow } from '../exported.ts';
import { type Snapshot, readPages } from '../table-pages.ts';
import { PRIMARY_KEYS } from '../tables.ts';
import { createRowValidator } from './row-validator.ts';

/** Returns one message for each row that does not match its schema, up to `limit`. */
export async function checkRows(snapshot: Snapshot, limit: number): Promise<string[]> {
  const validate = createRowValidator();
  const problems: string[] = [];
  for (const table of TABLE_NAMES) {
    for await (const rows of readPages(snapshot, table)) {
      for (const row of rows) {
        const issue = EXPORTED[table].safeParse(encodeRow(row)).error?.issues[0];
        const problem = validate(table, row) ?? (issue && `${issue.path.join('.')}: ${issue.message}`);
        if (problem === undefined) continue;
        const key = PRIMARY_KEYS[table].map((name) => String(row[name])).join(' ');
        if (problems.push(`damaged row ${key} in ${table}: ${problem}`) >= limit) return problems;
      }
    }
  }
  return problems;
}
