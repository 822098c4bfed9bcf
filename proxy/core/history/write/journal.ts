/**
 * Queues records and writes them in sequential batches, retrying until each succeeds. The queue is bounded
 * while writes fail.
 */

import type { RecordedChange } from '#core/wire/change.ts';
import type {
  Batch,
  Fact,
  HistoryStore,
  NewOccurrence,
  Sample,
  StoreFailure,
  UsageSample,
} from '../store.ts';

const BATCH_DELAY_MS = 200;
/** An empty batch is written at this interval, to record that the cluster was still being observed. */
const HEARTBEAT_MS = 10_000;
const RETRY_MS = 2000;
/** A write that takes longer is reported as failed, because it may never complete. */
const WRITE_TIMEOUT_MS = 10_000;
/**
 * Queue limits while writes fail. Samples are dropped first, because a gap in a chart is easy to recognize.
 */
const MAX_QUEUED = 50_000;
const MAX_QUEUED_SAMPLES = 50_000;

export type JournalEntries = {
  facts: Fact[];
  changes: RecordedChange[];
  occurrences: NewOccurrence[];
  samples: Sample[];
  usage: UsageSample[];
};

export type JournalDeps = {
  store: Pick<HistoryStore, 'write'>;
  cluster: string;
  run: string;
  /** Overrides the interval of empty batches. */
  heartbeatMs?: () => number | undefined;
  /** Called after a successful write. */
  onWritten(batch: Batch): void;
  onFailure(failure: StoreFailure): void;
  /**
   * Called when the queue was discarded because it overflowed or the store was replaced. The caller must then
   * reload the stored state.
   */
  onOverflow(): void;
};

export type Journal = {
  /** Queues the entries that result from all observations up to `atMs`. */
  add(atMs: number, entries: Partial<JournalEntries>): void;
  /** Sets the time at which the existing history ends, or undefined if there is no history. */
  resumeAfter(atMs: number | undefined): void;
  /** Resolves when the queue has been written or the write has failed. */
  flush(): Promise<void>;
  isWriting(): boolean;
  stop(): void;
};

const emptyEntries = (): JournalEntries => ({
  facts: [],
  changes: [],
  occurrences: [],
  samples: [],
  usage: [],
});

const concat = <T>(list: T[], more: readonly T[] | undefined): T[] =>
  more === undefined || more.length === 0 ? list : [...list, ...more];

export const STORE_TIMEOUT: StoreFailure = {
  kind: 'busy',
  message: 'the disk or database is not responding',
};

/**
 * The last batch number of each cluster and run. A reload can give a cluster a new journal within the same run, and
 * the store ignores a batch whose number it has seen.
 */
const lastSeqs = new WeakMap<JournalDeps['store'], Map<string, number>>();

export function createJournal(deps: JournalDeps): Journal {
  const { store, cluster, run, onWritten, onFailure, onOverflow } = deps;
  let queued = emptyEntries();
  let afterMs: number | undefined;
  let seenMs: number | null = null;
  let writtenMs: number | null = null;
  let batch: Batch | null = null;
  const seqs = lastSeqs.getOrInsertComputed(store, () => new Map());
  const writer = `${cluster} ${run}`;
  let isFirst = true;
  let writing: Promise<void> | null = null;
  let failing = false;
  let stopped = false;
  let timer: NodeJS.Timeout | undefined;

  const schedule = (ms: number): void => {
    clearTimeout(timer);
    if (!stopped) timer = setTimeout(() => void pump(), ms);
  };
  const isEmpty = (): boolean => Object.values(queued).every((list) => list.length === 0);

  const nextBatch = (): Batch | null => {
    if (batch !== null) return batch;
    if (seenMs === null || (seenMs === writtenMs && isEmpty())) return null;
    const seq = (seqs.get(writer) ?? 0) + 1;
    seqs.set(writer, seq);
    batch = { cluster, run, seq, atMs: seenMs, ...(isFirst && { afterMs }), ...queued };
    isFirst = false;
    queued = emptyEntries();
    return batch;
  };
  const write = async (): Promise<void> => {
    const next = nextBatch();
    if (next === null) return;
    const timeout = setTimeout(() => onFailure(STORE_TIMEOUT), WRITE_TIMEOUT_MS);
    const written = await store.write(next);
    clearTimeout(timeout);
    failing = !written.ok;
    if (!written.ok) {
      onFailure(written.error);
      if (written.error.kind === 'forgotten') restart();
      return;
    }
    // If the queue overflowed during the write, `batch` is now null or a newer batch and must not be cleared.
    if (batch === next) batch = null;
    writtenMs = next.atMs;
    onWritten(next);
  };
  const pump = (): Promise<void> => {
    clearTimeout(timer);
    writing ??= write().finally(() => {
      writing = null;
      schedule(failing ? RETRY_MS : isEmpty() ? (deps.heartbeatMs?.() ?? HEARTBEAT_MS) : BATCH_DELAY_MS);
    });
    return writing;
  };
  const drop = (): void => {
    queued = emptyEntries();
    batch = null;
    // Do not mark the period of the dropped entries as recorded.
    seenMs = null;
    onOverflow();
  };

  const restart = (): void => {
    drop();
    seqs.delete(writer);
    isFirst = true;
    failing = false;
  };

  return {
    add(atMs, entries) {
      seenMs = atMs;
      const wasEmpty = isEmpty();
      queued = {
        facts: concat(queued.facts, entries.facts),
        changes: concat(queued.changes, entries.changes),
        occurrences: concat(queued.occurrences, entries.occurrences),
        samples: concat(queued.samples, entries.samples),
        usage: concat(queued.usage, entries.usage),
      };
      if ((failing || writing !== null) && queued.samples.length > MAX_QUEUED_SAMPLES)
        queued.samples = queued.samples.slice(-MAX_QUEUED_SAMPLES / 2);
      if ((failing || writing !== null) && queued.usage.length > MAX_QUEUED_SAMPLES)
        queued.usage = queued.usage.slice(-MAX_QUEUED_SAMPLES);
      const { facts, changes, occurrences } = queued;
      const stuck = failing || writing !== null;
      if (stuck && facts.length + changes.length + occurrences.length > MAX_QUEUED) drop();
      if (!stuck && ((wasEmpty && !isEmpty()) || timer === undefined)) schedule(BATCH_DELAY_MS);
    },
    resumeAfter(atMs) {
      afterMs = atMs;
    },
    async flush() {
      await writing;
      await pump();
    },
    isWriting: () => writing !== null,
    stop() {
      stopped = true;
      clearTimeout(timer);
    },
  };
}
