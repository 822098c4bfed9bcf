/** Polls a cluster operation until it ends, and returns its outcome. */
import { setTimeout as pause } from 'node:timers/promises';
import { isFinal } from '../../domain/operation.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { Result } from '../../result.ts';
import type { Operation } from '../../wire/operation.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { Acting } from './acting.ts';
import type { Outcome } from './outcome.ts';

/** Longer than a leader election or a member restart. */
const UNREACHABLE_TIMEOUT_MS = 2 * MINUTE_MS;

const MIN_POLL_INTERVAL_MS = 50;

export type FollowDeps = {
  /** Null if the actions certificate was removed from the configuration. */
  acting(): Acting | null;
  /**
   * The operation's state from regular monitoring. The server lists an operation for only a few seconds after
   * it ends.
   */
  observedOperation(): Operation | undefined;
  /**
   * The member that ran the operation, if it has gone down since. `last` is the operation's last known state.
   */
  wentDown(last: Operation | undefined): string | null;
  /** Whether the cluster's state shows that the action succeeded. Null if it is inconclusive. */
  isDoneByNow(): Promise<Result<boolean | null, Failure>>;
  /**
   * Called after each poll. It is not awaited, because the final state is available for only a few seconds.
   */
  onPoll(operation: Operation | undefined): void;
  now(): number;
  /** The maximum poll interval. */
  maxIntervalMs: number;
  signal: AbortSignal;
};

/** Returns null if Rollcall stops before the operation ends. */
export async function followOperation(id: string, deps: FollowDeps): Promise<Outcome | null> {
  const { acting, observedOperation, wentDown, isDoneByNow, onPoll, now, maxIntervalMs, signal } = deps;
  const startedMs = now();
  let lastResponseMs = startedMs;
  let last: Operation | undefined;
  while (!signal.aborted) {
    const result = await acting()?.operation(id);
    if (result?.ok === true) {
      lastResponseMs = now();
      last = result.value;
      if (isFinal(last)) return outcomeOf(last);
    } else {
      // Requests for an operation hang while its member is down, so they never return not-found.
      const down = wentDown(last);
      const isGone = result?.error.kind === 'not-found' || down !== null;
      const isTimedOut = now() - lastResponseMs > UNREACHABLE_TIMEOUT_MS;
      const observed = isGone ? observedOperation() : undefined;
      if (observed !== undefined && isFinal(observed)) return outcomeOf(observed);
      // This request can fail too, right after a member goes down.
      const byNow = isGone || isTimedOut ? await isDoneByNow() : null;
      if (byNow?.ok === true && byNow.value === true) return { state: 'done', message: null };
      if (byNow?.ok === true && isGone)
        return byNow.value === false
          ? {
              state: 'failed',
              message: down === null ? NOT_DONE : `${down} went down before the operation completed.`,
            }
          : { state: 'unknown', message: GONE };
      if (isTimedOut)
        return {
          state: 'unknown',
          message: `The operation status is unavailable: ${result?.error.message ?? CERTIFICATE_REMOVED}`,
        };
    }
    onPoll(result?.ok === true ? result.value : undefined);
    // Back off gradually, so short operations are reported quickly and long ones cause few requests.
    const pauseMs = Math.min(maxIntervalMs, Math.max(MIN_POLL_INTERVAL_MS, (now() - startedMs) / 4));
    await pause(pauseMs, undefined, { signal }).catch(() => {});
  }
  return null;
}

const NOT_DONE = 'The operation ended without completing, and its error is no longer available.';
const GONE = 'The cluster no longer lists the operation, and its result was not observed.';
const CERTIFICATE_REMOVED = 'the actions certificate is no longer configured.';

const SUCCESS = 200;
const CANCELED = 401;

function outcomeOf({ status_code, status, err }: Operation): Outcome {
  if (status_code === SUCCESS) return { state: 'done', message: null };
  if (err !== '') return { state: 'failed', message: err };
  return { state: 'failed', message: status_code === CANCELED ? 'The operation was canceled.' : status };
}
