/** Stores generic records, such as alert state. The owner of each kind defines its body. */

import type { ExpectedRecord, ParsedRows, RecordsQuery, StoredRecord } from '../store.ts';
import { HISTORY_RECORD_PREFIX } from '../stored/incident-records.ts';
import { FINISHED_RUN_PREFIX } from '../stored/maintenance-run.ts';
import { distinctValues } from './distinct.ts';
import { StoreError } from './store-error.ts';
import type { Sql } from './tables.ts';

export async function listRecords(db: Sql, query: RecordsQuery): Promise<ParsedRows<StoredRecord>> {
  const { kinds, id, beforeId, fromMs, limit } = query;
  const found: ParsedRows<StoredRecord> = { items: [], unreadable: [] };
  const ids = typeof id === 'string' ? [id] : id;
  if (kinds.length === 0 || ids?.length === 0) return found;
  let select = db.selectFrom('records').selectAll().where('kind', 'in', kinds);
  if (ids !== undefined) select = select.where('id', 'in', ids);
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

/** Checks with a write, which locks the row, so that only one of two concurrent transactions passes. */
async function requireRecord(trx: Sql, { kind, id, atMs }: ExpectedRecord): Promise<void> {
  const write =
    atMs === null
      ? trx
          .insertInto('records')
          .values({ kind, id, at_ms: 0, until_ms: null, body: 'null' })
          .onConflict((on) => on.columns(['kind', 'id']).doNothing())
          .returning('id')
      : trx
          .updateTable('records')
          .set({ at_ms: atMs })
          .where('kind', '=', kind)
          .where('id', '=', id)
          .where('at_ms', '=', atMs)
          .returning('id');
  if ((await write.execute()).length === 0)
    throw new StoreError('conflict', 'the record has changed since it was read');
}

export async function putRecords(
  db: Sql,
  records: readonly StoredRecord[],
  nowMs: number,
  expected?: ExpectedRecord,
): Promise<void> {
  await db.transaction().execute(async (trx) => {
    if (expected !== undefined) await requireRecord(trx, expected);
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

/** Deletes expired records of all kinds, and the incidents and maintenance runs from before `fromMs`. */
export async function expireRecords(db: Sql, fromMs: number, nowMs: number): Promise<void> {
  await db.deleteFrom('records').where('until_ms', '<=', nowMs).execute();
  for (const kind of await distinctValues(db, 'records', 'kind'))
    if ([HISTORY_RECORD_PREFIX, FINISHED_RUN_PREFIX].some((prefix) => kind.startsWith(prefix)))
      await db.deleteFrom('records').where('kind', '=', kind).where('at_ms', '<', fromMs).execute();
}
