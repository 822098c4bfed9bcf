import { sql } from 'kysely';
import type { Sql } from './tables.ts';

/** Lists the values of the first column of an index, with one lookup each. `DISTINCT` would read the whole index. */
export async function distinctValues(db: Sql, table: string, column: string): Promise<string[]> {
  const values: string[] = [];
  for (;;) {
    const { rows } = await sql<{ value: string | null }>`select min(${sql.ref(column)}) as value
      from ${sql.table(table)} where ${sql.ref(column)} > ${values.at(-1) ?? ''}`.execute(db);
    const value = rows[0]?.value;
    if (typeof value !== 'string') return values;
    values.push(value);
  }
}
