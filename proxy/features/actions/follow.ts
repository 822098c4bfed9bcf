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
const PATIENCE_MS = 2 * MINUTE_MS;

const SHORTEST_MS = 50;

export type FollowDeps = {
  /** Null if the actions certificate was removed from the configuration. */
  acting(): Acting | null;
  /**
   * The operation's state from regular monitoring. The server lists an operation for only a few seconds after
   * it ends.
   */
  heard(): Operation | undefined;
  /**
   * The member that ran the operation, if it has gone down since. `last` is the operation's last known state.
   */
  wentDown(last: Operation | undefined): string | null;
  /** Whether the cluster's state shows that the action succeeded. Null if it is inconclusive. */
  isDoneByNow(): Promise<Result<boolean | null, Failure>>;
  /**
   * Called after each poll. It is not awaited, because the final state is available for only a few seconds.
   */
  onBeat(operation: Operation | undefined): void;
  now(): number;
  /** The maximum poll interval. */
  everyMs: number;
  signal: AbortSignal;
};

/** Returns null if Rollcall stops before the operation ends. */
export async function followOperation(id: string, deps: FollowDeps): Promise<Outcome | null> {
  const { acting, heard, wentDown, isDoneByNow, onBeat, now, everyMs, signal } = deps;
  const begunMs = now();
  let answeredMs = begunMs;
  let last: Operation | undefined;
  while (!signal.aborted) {
    const found = await acting()?.operation(id);
    if (found?.ok === true) {
      answeredMs = now();
      last = found.value;
      if (isFinal(last)) return outcomeOf(last);
    } else {
      // Requests for an operation hang while its member is down, so they never return not-found.
      const down = wentDown(last);
      const isGone = found?.error.kind === 'not-found' || down !== null;
      const isLate = now() - answeredMs > PATIENCE_MS;
      const told = isGone ? heard() : undefined;
      if (told !== undefined && isFinal(told)) return outcomeOf(told);
      // This request can fail too, right after a member goes down.
      const byNow = isGone || isLate ? await isDoneByNow() : null;
      if (byNow?.ok === true && byNow.value === true) return { state: 'done', message: null };
      if (byNow?.ok === true && isGone)
        return byNow.value === false
          ? {
              state: 'failed',
              message: down === null ? NOT_DONE : `${down} went down before the operation completed.`,
            }
          : { state: 'unknown', message: GONE };
      if (isLate)
        return {
          state: 'unknown',
          message: `The operation status is unavailable: ${found?.error.message ?? NOBODY}`,
        };
    }
    onBeat(found?.ok === true ? found.value : undefined);
    // Back off gradually, so short operations are reported quickly and long ones cause few requests.
    const pauseMs = Math.min(everyMs, Math.max(SHORTEST_MS, (now() - begunMs) / 4));
    await pause(pauseMs, undefined, { signal }).catch(() => {});
  }
  return null;
}

const NOT_DONE = 'The operation ended without completing, and its error is no longer available.';
const GONE = 'The cluster no longer lists the operation, and its result was not observed.';
const NOBODY = 'the actions certificate is no longer configured.';

const SUCCESS = 200;
const CANCELLED = 401;

function outcomeOf({ status_code, status, err }: Operation): Outcome {
  if (status_code === SUCCESS) return { state: 'done', message: null };
  if (err !== '') return { state: 'failed', message: err };
  return { state: 'failed', message: status_code === CANCELLED ? 'The operation was canceled.' : status };
}
