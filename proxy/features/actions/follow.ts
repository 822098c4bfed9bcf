/** Polls a cluster operation until it ends, and returns its outcome. */

import { setTimeout as pause } from 'node:timers/promises';
import { isFinal } from '#core/domain/activity/operation.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Result } from '#core/util/result.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { Acting } from './acting.ts';
import type { ActionOutcome } from './outcome.ts';

/** This timeout is longer than a leader election or a member restart takes. */
const UNREACHABLE_TIMEOUT_MS = 2 * MINUTE_MS;

const MIN_POLL_INTERVAL_MS = 50;

export type FollowDeps = {
  /**
   * Returns the client for actions, or null if the actions certificate was removed from the configuration.
   */
  acting(): Acting | null;
  /**
   * Returns the operation as last seen by regular cluster polling. This is a fallback, because the server
   * deletes an operation a few seconds after it ends.
   */
  observedOperation(): Operation | undefined;
  /**
   * Returns the name of the member that ran the operation if it has since gone down, otherwise null. `last`
   * is the operation's last known state.
   */
  wentDown(last: Operation | undefined): string | null;
  /** Whether the cluster's state shows that the action succeeded. Null if it is inconclusive. */
  isDoneByNow(): Promise<Result<boolean | null, Failure>>;
  /**
   * Called after each poll. It is not awaited, because a delay could miss the operation's final state, which
   * the server retains for only a few seconds.
   */
  onPoll(operation: Operation | undefined): void;
  now(): number;
  /** The maximum poll interval. */
  maxIntervalMs: number;
  signal: AbortSignal;
};

/** Returns null if Rollcall stops before the operation ends. */
export async function followOperation(id: string, deps: FollowDeps): Promise<ActionOutcome | null> {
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
      // Check the member separately: while it is down, requests for its operations hang instead of returning
      // 404.
      const down = wentDown(last);
      const isGone = result?.error.kind === 'not-found' || down !== null;
      const isTimedOut = now() - lastResponseMs > UNREACHABLE_TIMEOUT_MS;
      const observed = isGone ? observedOperation() : undefined;
      if (observed !== undefined && isFinal(observed)) return outcomeOf(observed);
      // Reading the cluster's state can also fail right after a member goes down.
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
const GONE = 'The server no longer lists the operation, and its result was not observed.';
const CERTIFICATE_REMOVED = 'the actions certificate is no longer configured.';

const SUCCESS = 200;
const CANCELED = 401;

function outcomeOf({ status_code, status, err }: Operation): ActionOutcome {
  if (status_code === SUCCESS) return { state: 'done', message: null };
  if (err !== '') return { state: 'failed', message: err };
  return { state: 'failed', message: status_code === CANCELED ? 'The operation was canceled.' : status };
}
