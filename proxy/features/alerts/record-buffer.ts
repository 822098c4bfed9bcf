/** Holds writes in memory until the store accepts them, so that alerting continues during a store outage. */

import type { FastifyBaseLogger } from 'fastify';
import { recordKey, selectRecords } from '#core/history/read/select-records.ts';
import type { HistoryStore, RecordsQuery, StoredRecord, StoreResult } from '#core/history/store.ts';
import { ok } from '#core/util/result.ts';

export type RecordBuffer = Pick<HistoryStore, 'records'> & {
  /** Buffers the records. `records` returns them from now on, and the next `flush` writes them together. */
  put(records: readonly StoredRecord[]): void;
  buffered(query: RecordsQuery): StoredRecord[];
  flush(): Promise<void>;
  /** Writes the buffer and these records. If that fails, these records are discarded. */
  commit(records: readonly StoredRecord[]): StoreResult<void>;
};

export type RecordBufferDeps = {
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  log: Pick<FastifyBaseLogger, 'error' | 'warn'>;
  now(): number;
};

/** An `untilMs` that deletes a record, whatever the clock shows. */
export const DELETED = 0;

export function createRecordBuffer({ store, log, now }: RecordBufferDeps): RecordBuffer {
  const pending = new Map<string, StoredRecord>();
  /** For each read in progress, the writes that its result may lack. */
  const overlays = new Set<Map<string, StoredRecord>>();
  let lastWrite: Promise<unknown> = Promise.resolve();
  let nextFlush: Promise<void> | null = null;
  let isFailing = false;

  const addTo = (maps: Iterable<Map<string, StoredRecord>>, records: readonly StoredRecord[]): void => {
    for (const map of maps) for (const record of records) map.set(recordKey(record), record);
  };
  const write = async (extra: readonly StoredRecord[]): StoreResult<void> => {
    const batch = [...pending];
    if (batch.length + extra.length === 0) return ok(undefined);
    const written = await store.putRecords([...batch.map(([, record]) => record), ...extra], now());
    if (written.ok) {
      for (const [key, record] of batch) if (pending.get(key) === record) pending.delete(key);
      addTo(overlays, extra);
      if (isFailing) log.warn('alerts are being stored again');
    } else if (!isFailing)
      log.error(
        { reason: written.error.message },
        'failed to store alerts: notifications continue, and are stored when the store recovers',
      );
    isFailing = !written.ok;
    return written;
  };
  /** Chains the writes, so that an older state cannot overwrite a newer one. */
  const enqueue = <T>(work: () => Promise<T>): Promise<T> => {
    const result = lastWrite.then(work);
    lastWrite = result;
    return result;
  };
  const select = (records: Iterable<StoredRecord>, query: RecordsQuery): StoredRecord[] =>
    selectRecords(
      [...records].filter(({ untilMs }) => untilMs !== DELETED),
      query,
    );

  return {
    put: (records) => addTo([pending, ...overlays], records),
    buffered: (query) => select(pending.values(), query),
    async records(query) {
      const overlay = new Map(pending);
      overlays.add(overlay);
      const rows = await store.records(query);
      overlays.delete(overlay);
      if (!rows.ok) return rows;
      const unchanged = rows.value.items.filter((record) => !overlay.has(recordKey(record)));
      return ok({ ...rows.value, items: select([...unchanged, ...overlay.values()], query) });
    },
    flush() {
      nextFlush ??= enqueue(async () => {
        nextFlush = null;
        await write([]);
      });
      return nextFlush;
    },
    commit: (records) => enqueue(() => write(records)),
  };
}
