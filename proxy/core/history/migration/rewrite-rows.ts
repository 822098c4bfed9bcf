import { type RawBuilder, type SqlBool, sql } from 'kysely';
import { SCHEMA_VERSION } from '../sql/migrations.ts';
import { type TableRow, readPages } from '../sql/table-pages.ts';
import { PRIMARY_KEYS, type Tables } from '../sql/tables.ts';
import { parseJson } from '../stored/read.ts';
import type { ConversionContext } from './step.ts';

export type RowRewrite = {
  table: keyof Tables;
  where: RawBuilder<SqlBool>;
  /** Returns the new values of some columns. */
  rewrite(row: TableRow): TableRow;
};

const equal = (name: string, value: unknown): RawBuilder<SqlBool> => sql`${sql.ref(name)} = ${value}`;

/** Updates the rows that change, with one transaction for each page. */
export async function rewriteRows(
  { db, onProgress }: ConversionContext,
  rewrites: readonly RowRewrite[],
): Promise<void> {
  let [done, total] = [0, 0];
  for (const { table, where } of rewrites) {
    const count = sql<{ count: number }>`select count(*) as count from ${sql.table(table)} where ${where}`;
    total += (await count.execute(db)).rows[0]?.count ?? 0;
  }
  for (const { table, where, rewrite } of rewrites) {
    for await (const page of readPages({ db, format: SCHEMA_VERSION }, table, where)) {
      const updates = page.flatMap((row) => {
        const changed = Object.entries(rewrite(row)).filter(([name, value]) => value !== row[name]);
        if (changed.length === 0) return [];
        const values = changed.map(([name, value]) => equal(name, value));
        const key = PRIMARY_KEYS[table].map((name) => equal(name, row[name]));
        return sql`update ${sql.table(table)} set ${sql.join(values)} where ${sql.join(key, sql` and `)}`;
      });
      if (updates.length > 0)
        await db.transaction().execute(async (trx) => {
          for (const update of updates) await update.execute(trx);
        });
      done += page.length;
      onProgress(done / total);
    }
  }
}

/** Passes each field of a JSON column to `replace`. A damaged column, and one without a change, keeps its text. */
export function rewriteJson(
  column: unknown,
  replace: (key: string, value: unknown, parent: TableRow) => unknown,
): unknown {
  if (typeof column !== 'string') return column;
  let isChanged = false;
  const rewritten = JSON.stringify(parseJson(column), function (this: TableRow, key, value) {
    const replaced = replace(key, value, this);
    isChanged ||= replaced !== value;
    return replaced;
  });
  return isChanged ? rewritten : column;
}
