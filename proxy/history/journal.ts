/**
 * Queues records and writes them in sequential batches, retrying until each succeeds. The queue is bounded
 * while writes fail.
 */
import type { RecordedChange } from '../wire/change.ts';
import type { Batch, Fact, HistoryStore, NewOccurrence, Sample, StoreFailure } from './store.ts';

const GATHER_MS = 200;
/** An empty batch is written at this interval, to record that the cluster was still being observed. */
const HEARTBEAT_MS = 10_000;
const RETRY_MS = 2000;
/** A write that takes longer is reported as failed, because it may never complete. */
const HANGS_AFTER_MS = 10_000;
/**
 * Queue limits while writes fail. Samples are dropped first, because a gap in a chart is easy to recognize.
 */
const MAX_HELD = 50_000;
const MAX_HELD_SAMPLES = 50_000;

export type Entries = {
  facts: Fact[];
  changes: RecordedChange[];
  occurrences: NewOccurrence[];
  samples: Sample[];
};

export type JournalDeps = {
  store: Pick<HistoryStore, 'write'>;
  cluster: string;
  run: string;
  /** Called after a successful write. The history is complete up to `atMs`. */
  onWritten(atMs: number): void;
  onFailure(failure: StoreFailure): void;
  /**
   * Called when the queue was discarded because it overflowed or the store was replaced. The caller must read
   * the store again to learn its state.
   */
  onOverflow(): void;
};

export type Journal = {
  /** Queues the entries that result from all observations up to `atMs`. */
  add(atMs: number, entries: Partial<Entries>): void;
  /** Sets the start of the history, even if records with earlier times exist. */
  begin(atMs: number): void;
  /** Sets the end of the previous run's history, or undefined if there is none. */
  follow(atMs: number | undefined): void;
  /** Resolves when the queue has been written or the write has failed. */
  flush(): Promise<void>;
  busy(): boolean;
  stop(): void;
};

const nothing = (): Entries => ({ facts: [], changes: [], occurrences: [], samples: [] });

const joined = <T>(list: T[], more: readonly T[] | undefined): T[] =>
  more === undefined || more.length === 0 ? list : [...list, ...more];

export const HANGING: StoreFailure = { kind: 'busy', message: 'the disk or database is not responding' };

export function createJournal(deps: JournalDeps): Journal {
  const { store, cluster, run, onWritten, onFailure, onOverflow } = deps;
  let held = nothing();
  let beginsMs: number | undefined;
  let afterMs: number | undefined;
  let seenMs: number | null = null;
  let writtenMs: number | null = null;
  let batch: Batch | null = null;
  let seq = 0;
  let writing: Promise<void> | null = null;
  let failing = false;
  let stopped = false;
  let timer: NodeJS.Timeout | undefined;

  const schedule = (ms: number): void => {
    clearTimeout(timer);
    if (!stopped) timer = setTimeout(() => void pump(), ms);
  };
  const isEmpty = (): boolean => Object.values(held).every((list) => list.length === 0);

  const nextBatch = (): Batch | null => {
    if (batch !== null) return batch;
    if (seenMs === null || (seenMs === writtenMs && isEmpty())) return null;
    seq += 1;
    batch = { cluster, run, seq, atMs: seenMs, beginsMs, ...(seq === 1 && { afterMs }), ...held };
    [held, beginsMs] = [nothing(), undefined];
    return batch;
  };
  const write = async (): Promise<void> => {
    const next = nextBatch();
    if (next === null) return;
    const hanging = setTimeout(() => onFailure(HANGING), HANGS_AFTER_MS);
    const written = await store.write(next);
    clearTimeout(hanging);
    failing = !written.ok;
    if (!written.ok) {
      onFailure(written.error);
      if (written.error.kind === 'forgotten') startAnew();
      return;
    }
    // After an overflow, `batch` is null or a newer batch.
    if (batch === next) batch = null;
    writtenMs = next.atMs;
    onWritten(next.atMs);
  };
  const pump = (): Promise<void> => {
    clearTimeout(timer);
    writing ??= write().finally(() => {
      writing = null;
      schedule(failing ? RETRY_MS : isEmpty() ? HEARTBEAT_MS : GATHER_MS);
    });
    return writing;
  };
  const drop = (): void => {
    held = nothing();
    batch = null;
    // Do not mark the period of the dropped entries as recorded.
    seenMs = null;
    onOverflow();
  };

  const startAnew = (): void => {
    drop();
    seq = 0;
    failing = false;
  };

  return {
    add(atMs, entries) {
      seenMs = atMs;
      const was = isEmpty();
      held = {
        facts: joined(held.facts, entries.facts),
        changes: joined(held.changes, entries.changes),
        occurrences: joined(held.occurrences, entries.occurrences),
        samples: joined(held.samples, entries.samples),
      };
      if ((failing || writing !== null) && held.samples.length > MAX_HELD_SAMPLES)
        held.samples = held.samples.slice(-MAX_HELD_SAMPLES / 2);
      const { facts, changes, occurrences } = held;
      const stuck = failing || writing !== null;
      if (stuck && facts.length + changes.length + occurrences.length > MAX_HELD) drop();
      if (!stuck && ((was && !isEmpty()) || timer === undefined)) schedule(GATHER_MS);
    },
    begin(atMs) {
      beginsMs = atMs;
    },
    follow(atMs) {
      afterMs = atMs;
    },
    async flush() {
      await writing;
      await pump();
    },
    busy: () => writing !== null,
    stop() {
      stopped = true;
      clearTimeout(timer);
    },
  };
}
