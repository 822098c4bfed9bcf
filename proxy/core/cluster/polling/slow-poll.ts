/**
 * Repeats one request at low frequency. The interval grows with the time that the server needs to respond,
 * up to a limit.
 */

import type { Clock } from '#core/util/clock.ts';
import type { Spacing } from './spacing.ts';

/** Minimum time between two requests, even if `refreshSoon` is called. */
const MIN_INTERVAL_MS = 1000;
/**
 * The number of consecutive refreshes allowed before the `costShare` limit delays them. An evacuation moves
 * thousands of instances and triggers several refreshes.
 */
const BURST_SIZE = 4;
/** The longest that `costShare` can delay a refresh, which means that the data is known to have changed. */
const MAX_REFRESH_DELAY_MS = 60_000;
/** Replaces `costShare` for urgent refreshes, so that a flapping member cannot keep the server busy. */
const URGENT_COST_SHARE = 0.2;
const READY_CHECK_INTERVAL_MS = 200;
/** Retry delay after a failure, unless the regular interval is shorter. */
const RETRY_MS = 15_000;

export type SlowPollDeps = {
  /** Returns the default interval, which applies as long as the server responds quickly. */
  everyMs(): number;
  /** Returns the longest interval, which takes precedence over `costShare`. */
  maxMs(): number;
  /**
   * The fraction of one server CPU core that this poll may use. A request that took `ms` used a core for at
   * most that long, so the next one waits `ms / costShare`.
   */
  costShare: number;
  /** Returns true once a server is available. */
  ready(): boolean;
  /**
   * Sends the request and resolves to its duration in ms, or null on failure. Must not reject. `isRoutine` is
   * true if the current data is not known to be stale.
   */
  run(isRoutine: boolean): Promise<number | null>;
  /** Returns true if an outage since this time can explain a slow response, which then does not count as cost. */
  mayHaveStalled?(sinceMs: number): boolean;
  /** Called after each request with the current interval. */
  onInterval(pauseMs: number): void;
  /** Spaces out polls that are due at the same time, each of which would open its own connection. */
  spacing?: Spacing;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type SlowPoll = {
  /** Polls now. After repeated calls, the request is delayed to stay within `costShare`. */
  refreshSoon(): void;
  /** Polls now, regardless of `costShare`, unless a request has only just ended. */
  refreshNow(): void;
  /** Call it during `run` if the response is incomplete. The next request respects `costShare`, as a refresh does. */
  retry(): void;
};

/** Starts immediately and runs until `signal` aborts. */
export function startSlowPoll(deps: SlowPollDeps): SlowPoll {
  const { everyMs, maxMs, costShare, ready, run, onInterval, clock, random, signal } = deps;
  let cancel = (): void => {};
  let isInFlight = false;
  let isDueSoon = false;
  let isUrgent = false;
  let endedAtMs = clock.nowMs();
  /** The time from which the server load caused by past requests is back within `costShare`. */
  let paidAtMs = endedAtMs;
  /** `lastMs` is the duration of the last request, and `costMs` is the shorter of the last two durations. */
  let lastMs: number | null = null;
  let costMs = 0;
  let failed = false;
  let isIncomplete = false;

  const minIntervalMs = (): number => Math.max(MIN_INTERVAL_MS, Math.min(maxMs(), costMs / costShare));
  const refreshDelayMs = (): number => {
    // Clamp to 0: a clock that was set backwards must not delay the poll.
    const elapsedMs = Math.max(0, clock.nowMs() - endedAtMs);
    const owedMs = paidAtMs - clock.nowMs() - (BURST_SIZE - 1) * minIntervalMs();
    // The limit counts from the last request, so that repeated refreshes cannot postpone the next one.
    const limitMs = Math.min(
      pauseMs(),
      MAX_REFRESH_DELAY_MS,
      isUrgent ? costMs / URGENT_COST_SHARE : minIntervalMs(),
    );
    return Math.max(MIN_INTERVAL_MS - elapsedMs, Math.min(owedMs, limitMs - elapsedMs), 0);
  };
  const pauseMs = (): number =>
    failed ? Math.min(everyMs(), RETRY_MS) : Math.max(everyMs(), minIntervalMs());
  const schedule = (ms: number): void => {
    cancel();
    if (!signal.aborted) cancel = clock.setTimeout(() => void poll(), ms);
  };
  const poll = async (): Promise<void> => {
    if (!ready()) {
      schedule(READY_CHECK_INTERVAL_MS);
      return;
    }
    isInFlight = true;
    await deps.spacing?.();
    const isRoutine = lastMs !== null && !failed && !isDueSoon && !isIncomplete;
    isIncomplete = false;
    isDueSoon = false;
    isUrgent = false;
    const startedAtMs = clock.nowMs();
    const tookMs = await run(isRoutine);
    isInFlight = false;
    failed = tookMs === null;
    endedAtMs = clock.nowMs();
    // Estimate the cost from the faster of two consecutive requests, and treat the very first request as
    // free. Otherwise one delayed response, as at startup, could pause the poll for minutes.
    if (tookMs !== null) {
      const workMs = deps.mayHaveStalled?.(startedAtMs) === true ? Math.min(costMs, tookMs) : tookMs;
      costMs = lastMs === null ? 0 : Math.min(lastMs, workMs);
      lastMs = workMs;
      // The cap keeps urgent requests from delaying later refreshes for longer than a burst does.
      paidAtMs =
        Math.min(Math.max(paidAtMs, endedAtMs), endedAtMs + BURST_SIZE * minIntervalMs()) + minIntervalMs();
    }
    if (!signal.aborted) onInterval(pauseMs());
    if (isDueSoon) schedule(refreshDelayMs());
    else schedule(isIncomplete ? Math.max(RETRY_MS, refreshDelayMs()) : pauseMs() * (0.95 + random() / 10));
  };

  schedule(0);
  signal.addEventListener('abort', () => cancel());
  const refreshSoon = (): void => {
    isDueSoon = true;
    if (!isInFlight) schedule(refreshDelayMs());
  };
  return {
    refreshSoon,
    retry() {
      isIncomplete = true;
    },
    refreshNow() {
      isUrgent = true;
      refreshSoon();
    },
  };
}
