/** Stores generic records, such as alert state. The owner of each kind defines its body. */
import type { ParsedRows, RecordsQuery, StoredRecord } from '../store.ts';
import { HISTORY_RECORD_PREFIX } from '../stored/incident-records.ts';
import type { Sql } from './tables.ts';

export async function listRecords(db: Sql, query: RecordsQuery): Promise<ParsedRows<StoredRecord>> {
  const { kinds, id, beforeId, fromMs, limit } = query;
  const found: ParsedRows<StoredRecord> = { items: [], unreadable: [] };
  if (kinds.length === 0) return found;
  let select = db.selectFrom('records').selectAll().where('kind', 'in', kinds);
  if (id !== undefined) select = select.where('id', '=', id);
  if (beforeId !== undefined) select = select.where('id', '<', beforeId);
  if (fromMs !== undefined) select = select.where('at_ms', '>=', fromMs);
  select =
    limit === undefined
      ? select.orderBy('at_ms').orderBy('kind').orderBy('id')
      : select.orderBy('id', 'desc').limit(limit);
  for (const row of await select.execute()) {
    try {
      const body: StoredRecord['body'] = JSON.parse(row.body);
      found.items.push({ kind: row.kind, id: row.id, atMs: row.at_ms, untilMs: row.until_ms, body });
    } catch {
      found.unreadable.push({ kind: row.kind, name: row.id, problem: 'invalid JSON' });
    }
  }
  return found;
}

export async function putRecords(db: Sql, records: readonly StoredRecord[], nowMs: number): Promise<void> {
  await db.transaction().execute(async (trx) => {
    for (const { kind, id, atMs, untilMs, body } of records) {
      const updates = { at_ms: atMs, until_ms: untilMs, body: JSON.stringify(body) };
      await trx
        .insertInto('records')
        .values({ kind, id, ...updates })
        .onConflict((on) => on.columns(['kind', 'id']).doUpdateSet(updates))
        .execute();
    }
    // Going by kind uses the primary key, so the cost does not grow with the number of past incidents.
    for (const kind of new Set(records.map((record) => record.kind)))
      await trx.deleteFrom('records').where('kind', '=', kind).where('until_ms', '<=', nowMs).execute();
  });
}

/** Deletes expired records of all kinds, and the incidents from before `fromMs`. */
export async function expireRecords(db: Sql, fromMs: number, nowMs: number): Promise<void> {
  await db
    .deleteFrom('records')
    .where(({ or, and, eb }) =>
      or([
        eb('until_ms', '<=', nowMs),
        and([eb('kind', 'like', `${HISTORY_RECORD_PREFIX}%`), eb('at_ms', '<', fromMs)]),
      ]),
    )
    .execute();
}
