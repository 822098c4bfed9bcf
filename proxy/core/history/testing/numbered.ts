/** Numbered batches, for tests that check that each one was stored. */

import type { Batch, HistoryStore, StoreResult } from '../store.ts';
import { DAY_0, MINUTE, batch, change, fact, lifecycle, sample } from './batches.ts';

/** Far enough apart that roll-ups become due. */
export const timeOf = (number: number): number => DAY_0 + number * 20 * MINUTE;

const numberedBatch = (number: number): Batch =>
  batch(number, timeOf(number), {
    facts: [fact('counter', timeOf(number), number, 'test')],
    changes: [change(number, timeOf(number))],
    occurrences: [lifecycle(timeOf(number), `web-${number}`)],
    samples: [sample(timeOf(number))],
  });

/**
 * Retries on `elsewhere`, because the server may take a moment to notice that the previous writer was killed.
 */
export async function writeNumber(store: HistoryStore, number: number): StoreResult<void> {
  const written = await store.write(numberedBatch(number));
  return written.ok || written.error.kind !== 'elsewhere' ? written : writeNumber(store, number);
}
