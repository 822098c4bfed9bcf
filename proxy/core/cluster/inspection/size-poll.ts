/** Reads sizes within a budget of their own. They show no problem, so they never delay the reads that do. */

import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Clock } from '#core/util/clock.ts';
import type { Result } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { SizeState } from './size-state.ts';

/** The fraction of one core per member. While a pool changes, its sizes may cost as much as its own readings. */
const COST_SHARES = { sizeDueMs: 0.001, rereadAtMs: 0.007 };
const MIN_SPACING_MS = 500;
/** An idle poll saves up this much of its budget, so that a small cluster is read at once. */
const BURST_MS = 5 * MINUTE_MS;
/** The server keeps working on a late request, and a member gets only a few of those from all polls together. */
const PAUSE_AFTER_TIMEOUT_MS = HOUR_MS;

/** The instances, or the volumes. */
export type SizeSource<Target extends SizeState> = {
  targets(): Iterable<Target>;
  /** Of the outdated sizes, the one with the highest figure is read first. */
  urgencyOf?(target: Target): number;
  /** Returns undefined while the target must not be read. */
  readerOf(target: Target): (() => Promise<Result<unknown, Failure>>) | undefined;
};

export type SizePollDeps = {
  sources: readonly SizeSource<SizeState>[];
  countMembers(): number;
  clock: Clock;
  signal: AbortSignal;
};

/** The returned function starts the reads that are due. */
export function createSizePoll({ sources, countMembers, clock, signal }: SizePollDeps): () => void {
  const now = clock.nowMs;
  const readyAtMs = { sizeDueMs: 0, rereadAtMs: 0 };
  let isRunning = false;

  /** Returns the most urgent read, or else the one that has been due the longest, so that a large cluster is read in turn. */
  const nextRead = (due: keyof typeof COST_SHARES) => {
    // The upper bound keeps a clock that was set back from stopping the poll.
    readyAtMs[due] = Math.min(Math.max(readyAtMs[due], now() - BURST_MS), now() + PAUSE_AFTER_TIMEOUT_MS);
    if (readyAtMs[due] > now()) return undefined;
    let next: { due: typeof due; target: SizeState; read(): Promise<Result<unknown, Failure>> } | undefined;
    let best = { urgency: -Infinity, dueMs: 0 };
    for (const source of sources)
      for (const target of source.targets()) {
        const dueMs = target[due] ?? Infinity;
        if (dueMs > now()) continue;
        const urgency = (due === 'rereadAtMs' && source.urgencyOf?.(target)) || 0;
        const read = (urgency - best.urgency || best.dueMs - dueMs) > 0 ? source.readerOf(target) : undefined;
        if (read !== undefined)
          [next, best] = [
            { due, target, read },
            { urgency, dueMs },
          ];
      }
    return next;
  };

  const readDue = async (): Promise<void> => {
    isRunning = true;
    while (!signal.aborted) {
      const next = nextRead('rereadAtMs') ?? nextRead('sizeDueMs');
      if (next === undefined) break;
      const [{ due, target, read }, startedAtMs] = [next, now()];
      // A change during the read sets this again.
      if (due === 'rereadAtMs') target.rereadAtMs = undefined;
      const result = await read();
      const affordableMs = (now() - startedAtMs) / (COST_SHARES[due] * Math.max(1, countMembers()));
      readyAtMs[due] += Math.max(MIN_SPACING_MS, affordableMs);
      if (!result.ok && result.error.kind === 'timeout')
        readyAtMs.sizeDueMs = readyAtMs.rereadAtMs = now() + PAUSE_AFTER_TIMEOUT_MS;
    }
    isRunning = false;
  };

  return () => {
    if (!isRunning) void readDue();
  };
}
