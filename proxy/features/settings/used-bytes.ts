import { setTimeout as sleep } from 'node:timers/promises';
import type { HistoryStore } from '#core/history/store.ts';

/** PostgreSQL reads a sample of each table for this figure. */
const CACHE_MS = 30_000;
/** The settings must open while the store hangs, because they show that it does. */
const TIMEOUT_MS = 1000;

/** The returned function resolves to null if the store does not tell its size in time. */
export function createUsedBytesReader(
  store: Pick<HistoryStore, 'usedBytes'>,
  now: () => number,
): () => Promise<number | null> {
  let cached: { atMs: number; bytes: Promise<number | null> } | null = null;
  return () => {
    if (cached === null || Math.abs(now() - cached.atMs) >= CACHE_MS)
      cached = { atMs: now(), bytes: store.usedBytes().then((read) => (read.ok ? read.value : null)) };
    return Promise.race([cached.bytes, sleep(TIMEOUT_MS, null, { ref: false })]);
  };
}
