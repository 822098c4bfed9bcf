/**
 * Runs the queries that are due for a member right after it responds to a probe, one at a time. This reuses
 * the idle connection and avoids scanning all members for due queries.
 */

import { createSemaphore } from '#core/lxd/semaphore.ts';
import { type Clock, isWithin, sleep } from '#core/util/clock.ts';

const RETRY_MS = 5000;
/** If probes are less frequent than this, a timer also checks for due queries. */
const CHECK_INTERVAL_MS = 2000;
const MAX_CONCURRENT_MEMBERS = 64;
const JITTER = 0.1;

/** Returns the interval with which a query never runs before `pauseMs` has passed, although it can run early. */
export const intervalAfter = (pauseMs: number): number =>
  Math.ceil((pauseMs + CHECK_INTERVAL_MS / 2) / (1 - JITTER));

export type MemberQuery<T> = {
  isSupported(target: T): boolean;
  /** Runs the query and resolves to true on success. The promise must not reject. */
  run(target: T): Promise<boolean>;
  /** Delay between a response and the next request to the same member. */
  everyMs(target: T): number;
};

export type PollEachDeps<T> = {
  queries: readonly MemberQuery<T>[];
  /** Returns the members that responded to their last probe. */
  answering(): readonly T[];
  probeIntervalMs: number;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type PollEach<T> = {
  onProbeResponse(target: T): void;
  /** Drops the schedule of an unreachable or removed member, so that all queries run when it returns. */
  forget(url: string): void;
  /** Schedules every query to run for every member as soon as possible. */
  refreshSoon(): void;
};

/** The time of a query's last response and the delay until it is due again. */
type Cooldown = { fromMs: number; pauseMs: number };

export function createPollEach<T extends { url: string }>(deps: PollEachDeps<T>): PollEach<T> {
  const { queries, answering, probeIntervalMs, clock, random, signal } = deps;
  const cooldowns = new Map<string, Map<MemberQuery<T>, Cooldown>>();
  const inFlight = new Set<string>();
  const semaphore = createSemaphore(MAX_CONCURRENT_MEMBERS);
  /** A query may run this much early, so that it follows the probe closest to its due time. */
  const earlyMs = Math.min(probeIntervalMs, CHECK_INTERVAL_MS) / 2;

  const isDue = (target: T, query: MemberQuery<T>): boolean => {
    const cooldown = cooldowns.get(target.url)?.get(query);
    const isCoolingDown =
      cooldown !== undefined && isWithin(clock, cooldown.fromMs, cooldown.pauseMs - earlyMs);
    return !isCoolingDown && query.isSupported(target);
  };

  const runDueQueries = async (target: T): Promise<void> => {
    const own = cooldowns.getOrInsertComputed(target.url, () => new Map());
    inFlight.add(target.url);
    await semaphore.acquire();
    for (const query of queries) {
      if (!isDue(target, query)) continue;
      if (signal.aborted || cooldowns.get(target.url) !== own) break;
      const succeeded = await query.run(target);
      const pauseMs = succeeded ? query.everyMs(target) : Math.min(query.everyMs(target), RETRY_MS);
      // Jitter spreads out members that were first queried at the same time.
      own.set(query, { fromMs: clock.nowMs(), pauseMs: pauseMs * (1 + JITTER * (2 * random() - 1)) });
    }
    semaphore.release();
    inFlight.delete(target.url);
  };

  const onProbeResponse = (target: T): void => {
    if (!inFlight.has(target.url) && queries.some((query) => isDue(target, query)))
      void runDueQueries(target);
  };

  const checkBetweenProbes = async (): Promise<void> => {
    while (!signal.aborted) {
      await sleep(clock, CHECK_INTERVAL_MS, signal);
      for (const target of answering()) onProbeResponse(target);
    }
  };
  if (probeIntervalMs > CHECK_INTERVAL_MS) void checkBetweenProbes();

  return {
    onProbeResponse,
    forget: (url) => void cooldowns.delete(url),
    refreshSoon: () => cooldowns.clear(),
  };
}
