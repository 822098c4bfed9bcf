import { onTestFinished } from 'vitest';
import type { ConversionStep } from '../migration/step.ts';
import { unwrap } from '../read/store-reads.ts';
import { MEMORY, connect } from '../sql/connect.ts';
import { createSqlStore } from '../sql/store.ts';
import type { Batch, HistoryStore, StoredRecord } from '../store.ts';
import { batch } from './batches.ts';

/** Returns a history of format 4 that ends at `atMs`. The step has run twice, as after an interruption. */
export async function converted(
  step: ConversionStep,
  atMs: number,
  { records = [], ...rows }: Partial<Batch> & { records?: StoredRecord[] },
): Promise<HistoryStore> {
  const { sql: db, database } = connect(MEMORY);
  const store = createSqlStore(db, {
    bytes: () => 0,
    usedBytes: async () => 0,
    exceeds: async () => false,
    shrink: () => false,
    reading: (work) => db.connection().execute(work),
    recording: (_batch, write) => write(db),
    close: () => database[Symbol.dispose](),
  });
  onTestFinished(() => store.close());
  await unwrap(store.write(batch(1, atMs, rows)));
  await unwrap(store.putRecords(records, 0));
  const context = { db, store, fromFormat: 4, clusters: [], onProgress: () => {} };
  await step.run(context);
  await step.run(context);
  return store;
}
