/** Stores the time up to which the size limit has deleted short-lived instances. */

import type { RecordedRange } from '../store.ts';
import type { Sql } from './tables.ts';

/** The ID is the cluster, and `at_ms` is the cutoff. */
const KIND = 'short-lived-cutoff';

export async function advanceShortLivedCutoff(db: Sql, cluster: string, atMs: number): Promise<void> {
  await db
    .insertInto('records')
    // The export of one cluster selects records by their body.
    .values({ kind: KIND, id: cluster, at_ms: atMs, until_ms: null, body: JSON.stringify({ cluster }) })
    .onConflict((on) =>
      on.columns(['kind', 'id']).doUpdateSet({ at_ms: atMs }).where('records.at_ms', '<', atMs),
    )
    .execute();
}

/** The cutoff no longer matters once the start of the history, `firstMs`, has passed it. */
export async function readShortLivedCutoff(
  db: Sql,
  cluster: string,
  firstMs: number,
): Promise<Pick<RecordedRange, 'shortLivedFromMs'>> {
  const row = await db
    .selectFrom('records')
    .select('at_ms')
    .where('kind', '=', KIND)
    .where('id', '=', cluster)
    .executeTakeFirst();
  return row !== undefined && row.at_ms > firstMs ? { shortLivedFromMs: row.at_ms } : {};
}
