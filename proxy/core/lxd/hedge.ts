/**
 * Sends a hedged request. It starts with the best server and tries the next one after a failure or a delay.
 * Hedging is needed because a frozen member never responds, and during a leader election a pending request
 * can block for longer than a new one would take.
 */

import { type Clock, systemClock } from '../util/clock.ts';
import { type Result, err } from '../util/result.ts';
import type { Failure } from '../wire/snapshot.ts';
import { atDeadline } from './deadline.ts';
import { mostRelevantFailure } from './failure.ts';

export type HedgeOptions = {
  /** Starts another attempt after this long without a response. */
  hedgeAfterMs: number;
  /** Deadline for all attempts together. */
  deadlineMs: number;
  /**
   * Maximum concurrent attempts. At this limit, a new attempt replaces the second oldest. The oldest
   * continues so that a slow response or the server's own error can still arrive.
   */
  maxInFlight: number;
  /** Called once, when the first attempt has not responded within `hedgeAfterMs`. */
  onWaiting?: () => void;
  signal?: AbortSignal;
  clock?: Clock;
};

export type HedgeAttempt<T> = (origin: string, signal: AbortSignal) => Promise<Result<T, Failure>>;

/**
 * Returns the first successful result, or else the most relevant failure. `origins` is sorted best first.
 * Rejects only if `attempt` does.
 */
export function hedge<T>(
  origins: readonly string[],
  attempt: HedgeAttempt<T>,
  options: HedgeOptions,
): Promise<Result<T, Failure>> {
  const { hedgeAfterMs, deadlineMs, maxInFlight, onWaiting, signal, clock = systemClock } = options;
  return new Promise((resolve) => {
    /** The origins that have not failed, in the order of their next attempt. */
    const candidates = [...origins];
    const failures: Failure[] = [];
    const inFlight: AbortController[] = [];
    let isSettled = false;

    const finish = (result: Result<T, Failure>): void => {
      if (isSettled) return;
      isSettled = true;
      cancelHedge();
      cancelDeadline();
      signal?.removeEventListener('abort', onAbort);
      for (const abort of inFlight) abort.abort();
      resolve(result);
    };
    const onAbort = (): void => finish(err({ kind: 'timeout', message: 'request canceled' }));

    const start = (): void => {
      const origin = candidates.shift();
      if (origin === undefined) {
        if (inFlight.length === 0) finish(err(mostRelevantFailure(failures)));
        return;
      }
      candidates.push(origin);
      if (inFlight.length >= maxInFlight) inFlight.splice(Math.min(1, maxInFlight - 1), 1)[0]?.abort();
      const abort = new AbortController();
      inFlight.push(abort);
      void attempt(origin, abort.signal).then((result) => {
        if (isSettled || abort.signal.aborted) return;
        inFlight.splice(inFlight.indexOf(abort), 1);
        if (result.ok) {
          finish(result);
          return;
        }
        failures.push(result.error);
        // An origin that is listed several times has as many chances.
        if (candidates.includes(origin)) candidates.splice(candidates.indexOf(origin), 1);
        start();
      });
    };

    let waited = false;
    const onDelay = (): void => {
      cancelHedge = atDeadline(hedgeAfterMs, onDelay, clock);
      if (!waited) onWaiting?.();
      waited = true;
      start();
    };
    const onDeadline = (): void => {
      failures.push({ kind: 'blocked', message: `no response within ${deadlineMs} ms` });
      finish(err(mostRelevantFailure(failures)));
    };
    let cancelHedge = atDeadline(hedgeAfterMs, onDelay, clock);
    const cancelDeadline = atDeadline(deadlineMs, onDeadline, clock);
    signal?.addEventListener('abort', onAbort);
    if (signal?.aborted === true) onAbort();
    else start();
  });
}
