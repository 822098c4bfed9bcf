/** Waits until an operation of the cluster has ended, and says how. */
import { setTimeout as pause } from 'node:timers/promises';
import { isFinal } from '../../domain/operation.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { Result } from '../../result.ts';
import type { Operation } from '../../wire/operation.ts';
import type { Failure } from '../../wire/snapshot.ts';
import type { Acting } from './acting.ts';
import type { Outcome } from './outcome.ts';

/** Longer than an election, and than a member takes to start again. */
const PATIENCE_MS = 2 * MINUTE_MS;

const SHORTEST_MS = 50;

export type FollowDeps = {
  /** Null: the settings no longer name whom to ask as. */
  acting(): Acting | null;
  /** The operation as the cluster told of it otherwise: it lists one for some seconds after its end. */
  heard(): Operation | undefined;
  /** The member that did it, where that has gone down since; null: it has not. `last`: the operation as it was last seen. */
  wentDown(last: Operation | undefined): string | null;
  /** Whether what it was to do is so by now; null: that does not tell. */
  isDoneByNow(): Promise<Result<boolean | null, Failure>>;
  /** Called after each look with what was seen, and not waited for: the end is told for some seconds alone. */
  onBeat(operation: Operation | undefined): void;
  now(): number;
  /** How often it is looked in the long run, ms. */
  everyMs: number;
  signal: AbortSignal;
};

/** Null: Rollcall stops before it has ended. */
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
      // Until that member is started again, the others wait for what it would say.
      const down = wentDown(last);
      const isGone = found?.error.kind === 'not-found' || down !== null;
      const isLate = now() - answeredMs > PATIENCE_MS;
      const told = isGone ? heard() : undefined;
      if (told !== undefined && isFinal(told)) return outcomeOf(told);
      // Just after a member has died that can't be read, either.
      const byNow = isGone || isLate ? await isDoneByNow() : null;
      if (byNow?.ok === true && byNow.value === true) return { state: 'done', message: null };
      if (byNow?.ok === true && isGone)
        return byNow.value === false
          ? { state: 'failed', message: down === null ? NOT_DONE : `${down} went down before it was done.` }
          : { state: 'unknown', message: GONE };
      if (isLate)
        return { state: 'unknown', message: `The cluster does not tell: ${found?.error.message ?? NOBODY}` };
    }
    onBeat(found?.ok === true ? found.value : undefined);
    // What takes little is told at once, and what takes long costs little.
    const pauseMs = Math.min(everyMs, Math.max(SHORTEST_MS, (now() - begunMs) / 4));
    await pause(pauseMs, undefined, { signal }).catch(() => {});
  }
  return null;
}

const NOT_DONE = 'It ended before it was done, and the cluster no longer tells why.';
const GONE = 'The cluster no longer lists the operation, and nobody saw how it ended.';
const NOBODY = 'the settings no longer name whom to ask as.';

const SUCCESS = 200;
const CANCELLED = 401;

function outcomeOf({ status_code, status, err }: Operation): Outcome {
  if (status_code === SUCCESS) return { state: 'done', message: null };
  if (err !== '') return { state: 'failed', message: err };
  return { state: 'failed', message: status_code === CANCELLED ? 'It was cancelled.' : status };
}
