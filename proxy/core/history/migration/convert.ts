/** Rewrites the rows of earlier formats once, so that no reader has to know them. */

import { sql } from 'kysely';
import type { Sql } from '../sql/tables.ts';
import type { HistoryStore } from '../store.ts';

/** Does nothing unless the table `unconverted` names a format. */
export async function convertOldRows(db: Sql, store: HistoryStore): Promise<void> {
  const { rows } = await sql<{ format: number }>`select format from unconverted`.execute(db);
  const fromFormat = rows[0]?.format;
  if (fromFormat === undefined) return;
  const { STEPS } = await import('./steps.ts');
  for (const step of STEPS) await step.run({ db, store, fromFormat, onProgress: () => {} });
  await sql`delete from unconverted`.execute(db);
}
