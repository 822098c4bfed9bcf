/** Asks the cluster one thing again and again, as often as it may cost. */
import type { Clock } from '../../clock.ts';
import type { Spacing } from './spacing.ts';

/** Nothing is asked more often, however much hastened. */
const SHORTEST_PAUSE_MS = 1000;
/**
 * So many answers that are known to be old are replaced in a row at once, before each has to wait until the cost allows: an evacuation
 * moves thousands of instances, and is told several times.
 */
const AT_ONCE = 4;
/** Until there is somebody to ask, it is looked for one this often. */
const LOOK_EVERY_MS = 200;
/** After a failure it is tried again this soon, or at its own pace where that is quicker. */
const RETRY_MS = 15_000;

export type SlowPollDeps = {
  /** The pause between two answers, ms, as long as answers cost little. */
  everyMs(): number;
  /**
   * The part of one core of a member that this may take. An answer that took `ms` kept a core busy for that long at most, so
   * the next one waits for `ms / costShare`.
   */
  costShare: number;
  /** Whether there is anybody to ask yet. */
  ready(): boolean;
  /**
   * Asks; gives how long the cluster took (ms), null when it failed. Must not reject. `isRoutine`: nobody waits for the answer, as there
   * is one already that is not known to be old.
   */
  ask(isRoutine: boolean): Promise<number | null>;
  /** After each answer: how long the pause is now, ms. */
  onPause(pauseMs: number): void;
  /** Of polls that are due together at one server, where each would make a connection of its own. */
  spacing?: Spacing;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type SlowPoll = {
  /** The answer is known to be old: asks now, or where that has been done again and again, as soon as the cost allows. */
  refreshSoon(): void;
};

/** Runs until `signal` ends it; begins at once. */
export function startSlowPoll(deps: SlowPollDeps): SlowPoll {
  const { everyMs, costShare, ready, ask, onPause, clock, random, signal } = deps;
  let cancel = (): void => {};
  let asking = false;
  let isDueSoon = false;
  let endedAtMs = clock.nowMs();
  /** When all answers so far have cost no more than their share. */
  let paidAtMs = endedAtMs;
  /** Of the last two answers, ms. */
  let lastMs: number | null = null;
  let costMs = 0;
  let failed = false;

  const leastMs = (): number => Math.max(SHORTEST_PAUSE_MS, costMs / costShare);
  const hurriedPauseMs = (): number => {
    const owedMs = paidAtMs - clock.nowMs() - (AT_ONCE - 1) * leastMs();
    // Time that was set back since must not put it off.
    const restedMs = Math.max(0, clock.nowMs() - endedAtMs);
    return Math.max(SHORTEST_PAUSE_MS - restedMs, Math.min(owedMs, leastMs()), 0);
  };
  const pauseMs = (): number => {
    const usualMs = Math.max(everyMs(), leastMs());
    return failed ? Math.max(Math.min(usualMs, RETRY_MS), leastMs()) : usualMs;
  };
  const schedule = (ms: number): void => {
    cancel();
    if (!signal.aborted) cancel = clock.setTimeout(() => void turn(), ms);
  };
  const turn = async (): Promise<void> => {
    if (!ready()) {
      schedule(LOOK_EVERY_MS);
      return;
    }
    asking = true;
    await deps.spacing?.();
    const isRoutine = lastMs !== null && !failed && !isDueSoon;
    isDueSoon = false;
    const tookMs = await ask(isRoutine);
    asking = false;
    failed = tookMs === null;
    // One answer that was kept waiting, by the cluster or by us as at the start, must not rest the ring for an hour: the
    // quicker of two in a row tells what it costs, and the first alone tells nothing yet.
    if (tookMs !== null) {
      costMs = lastMs === null ? 0 : Math.min(lastMs, tookMs);
      lastMs = tookMs;
    }
    endedAtMs = clock.nowMs();
    paidAtMs = Math.max(paidAtMs, endedAtMs) + leastMs();
    if (!signal.aborted) onPause(pauseMs());
    schedule(isDueSoon ? hurriedPauseMs() : pauseMs() * (0.95 + random() / 10));
  };

  schedule(0);
  signal.addEventListener('abort', () => cancel());
  return {
    refreshSoon() {
      isDueSoon = true;
      if (!asking) schedule(hurriedPauseMs());
    },
  };
}
