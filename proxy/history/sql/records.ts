/** Stores generic records, such as alert state. The owner of each kind defines its body. */
import * as z from 'zod/mini';
import type { StoredRecord } from '../store.ts';
import type { Sql } from './tables.ts';

const Body = z.json();

export async function listRecords(db: Sql): Promise<StoredRecord[]> {
  const rows = await db
    .selectFrom('records')
    .selectAll()
    .orderBy('at_ms')
    .orderBy('kind')
    .orderBy('id')
    .execute();
  return rows.map(({ kind, id, at_ms, until_ms, body }) => ({
    kind,
    id,
    atMs: at_ms,
    untilMs: until_ms,
    body: Body.parse(JSON.parse(body)),
  }));
}

export async function putRecords(db: Sql, records: readonly StoredRecord[], nowMs: number): Promise<void> {
  await db.transaction().execute(async (trx) => {
    for (const { kind, id, atMs, untilMs, body } of records) {
      const updates = { until_ms: untilMs, body: JSON.stringify(body) };
      await trx
        .insertInto('records')
        .values({ kind, id, at_ms: atMs, ...updates })
        .onConflict((on) => on.columns(['kind', 'id']).doUpdateSet(updates))
        .execute();
    }
    await trx.deleteFrom('records').where('until_ms', '<=', nowMs).execute();
  });
}
