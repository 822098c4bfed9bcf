/**
 * Runs the store in a worker thread. Opening never fails: while the file or database is unavailable, each
 * call tries to open it and returns an error. The next call restarts a crashed thread.
 */

import { EventEmitter, addAbortListener, once } from 'node:events';
import { Worker } from 'node:worker_threads';
import type { StoreLocation } from './location/location.ts';
import { type ConversionOptions, WITHOUT_CONFIGURATION } from './migration/convert.ts';
import { withReadTimeout } from './resume/saved-state.ts';
import type { HistoryStore, StoreFailure, StoreResult } from './store.ts';
import { parsing } from './unparsed-facts.ts';
import { reportDamagedRow } from './upkeep/damaged-rows.ts';
import type { Args, Method, ThreadData } from './worker/calls.ts';

/** A hung disk must not prevent the process from exiting. */
const CLOSE_TIMEOUT_MS = 3000;

const startThread = (workerData: ThreadData): Worker =>
  new Worker(new URL('./worker/thread.ts', import.meta.url), { workerData, name: 'history' });

export type ThreadStore = HistoryStore & {
  /**
   * Waits for the conversion of old rows, however long it takes, but only briefly for a hung disk or database.
   * `signal` interrupts a conversion, closes the store and rejects.
   */
  converted(signal: AbortSignal): Promise<void>;
};

/** `:memory:` opens an in-memory database. Tests pass `start` to get access to the worker. */
export function openInThread(
  location: StoreLocation,
  { clusters, log }: ConversionOptions = WITHOUT_CONFIGURATION,
  start = startThread,
): ThreadStore {
  /** Replies need no validation, because both threads run the same build. */
  const replies = new EventEmitter();
  const pending = new Set<number>();
  let worker: Worker | undefined;
  let lastId = 0;
  let closed = false;
  /** A conversion that fails is repeated, and so is its progress. */
  const logged = new Set<string>();

  const failAll = (failure: StoreFailure): void => {
    for (const id of [...pending]) settle(id, { ok: false, error: failure });
  };
  const settle = (id: number, result: unknown): void => {
    pending.delete(id);
    replies.emit(String(id), result);
  };
  const thread = (): Worker => {
    if (worker !== undefined) return worker;
    const started = start({ location, clusters });
    worker = started;
    const onExit = (reason: string): void => {
      if (worker !== started) return;
      worker = undefined;
      failAll({ kind: 'failed', message: `the history worker thread exited: ${reason}` });
    };
    started.on('message', ({ id, result, damaged, progress, isLoaded }) => {
      if (id !== undefined) settle(id, result);
      if (damaged !== undefined) reportDamagedRow(damaged);
      if (isLoaded) replies.emit('loaded');
      if (progress === undefined || logged.has(progress.message)) return;
      logged.add(progress.message);
      log(progress.level, progress.message);
    });
    started.on('error', (error) => {
      onExit(error instanceof Error ? error.message : String(error));
    });
    started.on('exit', (code) => {
      onExit(`code ${code}`);
    });
    return started;
  };

  const post = <T>(method: Method | 'close', args: readonly unknown[]): StoreResult<T> =>
    new Promise((resolve) => {
      lastId += 1;
      pending.add(lastId);
      replies.once(String(lastId), resolve);
      thread().postMessage({ id: lastId, method, args });
    });
  const call = <M extends Method, T>(method: M, ...args: Args[M]): StoreResult<T> =>
    closed
      ? Promise.resolve({ ok: false, error: { kind: 'closed', message: 'the history is closed' } })
      : post(method, args);

  const store: ThreadStore = {
    async converted(signal) {
      const opened = call('lastChangeId');
      await Promise.race([opened, once(replies, 'loaded')]);
      await withReadTimeout(opened);
      if (logged.size === 0) return;
      const interrupt = addAbortListener(signal, () => void store.close());
      const result = await opened;
      interrupt[Symbol.dispose]();
      signal.throwIfAborted();
      if (!result.ok)
        log('warn', `the history is unavailable until it can be converted: ${result.error.message}`);
    },
    write: (batch) => call('write', batch),
    last: (cluster) => call('last', cluster),
    lastChangeId: () => call('lastChangeId'),
    at: parsing((...args) => call('unparsedAt', ...args)),
    over: parsing((...args) => call('unparsedOver', ...args)),
    changes: (query) => call('changes', query),
    occurrences: (query) => call('occurrences', query),
    activitySummary: (query) => call('activitySummary', query),
    digestOccurrences: (query) => call('digestOccurrences', query),
    instanceNames: (cluster, prefix) => call('instanceNames', cluster, prefix),
    operationsUnderWay: (cluster, atMs) => call('operationsUnderWay', cluster, atMs),
    samples: (query) => call('samples', query),
    sampleSteps: (wanted) => call('sampleSteps', wanted),
    samplesAt: (cluster, atMs, withinMs, member) => call('samplesAt', cluster, atMs, withinMs, member),
    usage: (query) => call('usage', query),
    usageSummary: (query) => call('usageSummary', query),
    notes: (...query) => call('notes', ...query),
    addNote: (cluster, note) => call('addNote', cluster, note),
    reviseNote: (cluster, id, basedOn, revision) => call('reviseNote', cluster, id, basedOn, revision),
    revisions: (cluster, id) => call('revisions', cluster, id),
    audit: (query) => call('audit', query),
    addAudit: (entry) => call('addAudit', entry),
    addEnding: (closing) => call('addEnding', closing),
    endings: () => call('endings'),
    tokens: () => call('tokens'),
    putToken: (token, forgetBeforeMs) => call('putToken', token, forgetBeforeMs),
    records: (query) => call('records', query),
    putRecords: (records, nowMs, expected) => call('putRecords', records, nowMs, expected),
    upkeep: (retention, nowMs) => call('upkeep', retention, nowMs),
    usedBytes: () => call('usedBytes'),
    size: () => call('size'),
    async close() {
      if (closed) return;
      closed = true;
      if (worker === undefined) return;
      const closing = worker;
      const timeout = AbortSignal.timeout(CLOSE_TIMEOUT_MS);
      const timedOut = new Promise((resolve) => {
        timeout.addEventListener('abort', resolve, { once: true });
      });
      await Promise.race([post('close', []), timedOut]);
      await Promise.race([closing.terminate(), timedOut]);
    },
  };
  return store;
}
