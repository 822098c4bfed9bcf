/** Stores the action runs of all clusters, both in memory and in the history store. */

import type { FastifyBaseLogger } from 'fastify';
import { createRecordParser } from '#core/history/read/record-parser.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { StoredActionRun } from '#core/history/stored/action-run.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { RECORD_KIND, RETENTION_MS, type StoredRun, fromRecord, toRecord } from './stored-run.ts';

export type RunStore = {
  get(id: string): StoredRun | undefined;
  /** Adds or replaces a run in memory only. */
  set(stored: StoredRun): void;
  /** Lists the runs of the last day, newest first. */
  list(): StoredRun[];
  /** Returns false, and logs the reason, if the write failed. */
  saveRun(stored: StoredRun): Promise<boolean>;
  /** Reads the stored runs without changing those in memory. */
  loadRuns(): Promise<Result<StoredRun[], string>>;
  loadRun(id: string): Promise<Result<StoredRun | null, string>>;
};

export type RunStoreDeps = {
  store: Pick<HistoryStore, 'records' | 'putRecords'>;
  log: Pick<FastifyBaseLogger, 'error'>;
  now(): number;
};

export function createRunStore({ store, log, now }: RunStoreDeps): RunStore {
  const byId = new Map<string, StoredRun>();
  const parse = createRecordParser(log);
  /** Keeps retries from logging the same failure every second. */
  const failedIds = new Set<string>();
  let lastWrite: Promise<unknown> = Promise.resolve();
  const load = async (id?: string): Promise<Result<StoredRun[], string>> => {
    const records = await store.records({ kinds: [RECORD_KIND], id });
    return records.ok
      ? ok(parse(StoredActionRun, records.value).map(fromRecord))
      : err(records.error.message);
  };
  return {
    get: (id) => byId.get(id),
    set: (stored) => void byId.set(stored.run.id, stored),
    list() {
      for (const [id, { run }] of byId) {
        if (run.endedAtMs !== null && now() - run.endedAtMs >= RETENTION_MS) byId.delete(id);
      }
      return [...byId.values()].toSorted((a, b) => b.run.startedAtMs - a.run.startedAtMs);
    },
    async saveRun(stored) {
      const record = toRecord(stored);
      // Chain the writes, so that an older state cannot overwrite a newer one.
      const write = lastWrite.then(() => store.putRecords([record], now()));
      lastWrite = write;
      const written = await write;
      if (!written.ok && !failedIds.has(record.id))
        log.error(
          { cluster: stored.cluster, reason: written.error.message },
          'an action could not be recorded',
        );
      if (written.ok) failedIds.clear();
      else failedIds.add(record.id);
      return written.ok;
    },
    loadRuns: () => load(),
    async loadRun(id) {
      const loaded = await load(id);
      return loaded.ok ? ok(loaded.value[0] ?? null) : loaded;
    },
  };
}
