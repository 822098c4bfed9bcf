import { sql } from 'kysely';
import { type Batch, firstMsOf } from '../store.ts';
import { writeFacts } from './facts.ts';
import { writeChanges, writeOccurrences } from './lists.ts';
import { writeSamples } from './samples/sample-writes.ts';
import { writeUsage } from './samples/usage-writes.ts';
import { StoreError } from './store-error.ts';
import { discardSummariesAfter } from './summaries/stored-summaries.ts';
import type { Sql } from './tables.ts';

export async function writeBatch(db: Sql, batch: Batch, admit?: (trx: Sql) => Promise<void>): Promise<void> {
  await db.transaction().execute(async (trx) => {
    await admit?.(trx);
    if (!(await isNew(trx, batch))) return;
    await updateRecordedRange(trx, batch);
    await writeFacts(trx, batch.cluster, batch.facts);
    await writeChanges(trx, batch.cluster, batch.changes);
    await writeOccurrences(trx, batch.cluster, batch.occurrences);
    await writeSamples(trx, batch.cluster, batch.samples);
    await writeUsage(trx, batch.cluster, batch.usage ?? []);
    await discardSummariesAfter(trx, batch);
  });
}

/**
 * Returns false for a duplicate batch. Throws a `forgotten` error if the store has lost the earlier batches
 * of the same run.
 */
async function isNew(db: Sql, { cluster, run, seq, atMs }: Batch): Promise<boolean> {
  const last = await db
    .selectFrom('writers')
    .select('seq')
    .where('cluster', '=', cluster)
    .where('run', '=', run)
    .executeTakeFirst();
  if (last === undefined && seq > 1)
    throw new StoreError('forgotten', 'previously written data is missing from the file');
  const written = await db
    .insertInto('writers')
    .values({ cluster, run, seq, at_ms: atMs })
    .onConflict((on) =>
      on.columns(['cluster', 'run']).doUpdateSet({ seq, at_ms: atMs }).where('writers.seq', '<', seq),
    )
    .returning('seq')
    .execute();
  return written.length > 0;
}

async function updateRecordedRange(db: Sql, batch: Batch): Promise<void> {
  const { cluster, atMs } = batch;
  await db
    .insertInto('recorded')
    .values({ cluster, first_ms: firstMsOf(batch), at_ms: atMs })
    .onConflict((on) =>
      on.column('cluster').doUpdateSet({
        first_ms: sql`case when excluded.first_ms < recorded.first_ms then excluded.first_ms else recorded.first_ms end`,
        at_ms: atMs,
      }),
    )
    .execute();
}
