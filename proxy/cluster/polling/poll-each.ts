/**
 * Runs each member's due queries sequentially, right after the member responds to a probe. This reuses the
 * idle connection and avoids scanning all members for due queries.
 */
import { type Clock, isWithin, sleep } from '../../clock.ts';
import { createTurns } from '../../lxd/turns.ts';

const RETRY_MS = 5000;
/** If probes are less frequent than this, a timer also checks for due queries. */
const LOOK_EVERY_MS = 2000;
const MOST_AT_ONCE = 64;

export type MemberQuestion<T> = {
  isOffered(target: T): boolean;
  /** Resolves to true on success. Must not reject. */
  ask(target: T): Promise<boolean>;
  /** Delay between a response and the next request to the same member. */
  everyMs(): number;
};

export type PollEachDeps<T> = {
  questions: readonly MemberQuestion<T>[];
  /** Returns the members that responded to their last probe. */
  answering(): readonly T[];
  probeIntervalMs: number;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type PollEach<T> = {
  answered(target: T): void;
  /** Drops the schedule of an unreachable or removed member, so that all queries run when it returns. */
  forget(url: string): void;
  /** Makes all queries due for all members. */
  refreshSoon(): void;
};

/** The time of a query's last response and the delay until it is due again. */
type Rest = { fromMs: number; pauseMs: number };

export function createPollEach<T extends { url: string }>(deps: PollEachDeps<T>): PollEach<T> {
  const { questions, answering, probeIntervalMs, clock, random, signal } = deps;
  const rests = new Map<string, Map<MemberQuestion<T>, Rest>>();
  const underWay = new Set<string>();
  const turns = createTurns(MOST_AT_ONCE);
  /** A query may run this much early, so that it follows the probe closest to its due time. */
  const earlyMs = Math.min(probeIntervalMs, LOOK_EVERY_MS) / 2;

  const isDue = (target: T, question: MemberQuestion<T>): boolean => {
    const rest = rests.get(target.url)?.get(question);
    const isResting = rest !== undefined && isWithin(clock, rest.fromMs, rest.pauseMs - earlyMs);
    return !isResting && question.isOffered(target);
  };

  const askWhatIsDue = async (target: T): Promise<void> => {
    const own = rests.get(target.url) ?? new Map<MemberQuestion<T>, Rest>();
    rests.set(target.url, own);
    underWay.add(target.url);
    await turns.enter();
    for (const question of questions) {
      if (!isDue(target, question)) continue;
      if (signal.aborted || rests.get(target.url) !== own) break;
      const told = await question.ask(target);
      const pauseMs = told ? question.everyMs() : Math.min(question.everyMs(), RETRY_MS);
      // Jitter spreads out members that were first queried at the same time.
      own.set(question, { fromMs: clock.nowMs(), pauseMs: pauseMs * (0.9 + 0.2 * random()) });
    }
    turns.leave();
    underWay.delete(target.url);
  };

  const answered = (target: T): void => {
    if (!underWay.has(target.url) && questions.some((question) => isDue(target, question)))
      void askWhatIsDue(target);
  };

  const lookBetweenProbes = async (): Promise<void> => {
    while (!signal.aborted) {
      await sleep(clock, LOOK_EVERY_MS, signal);
      for (const target of answering()) answered(target);
    }
  };
  if (probeIntervalMs > LOOK_EVERY_MS) void lookBetweenProbes();

  return {
    answered,
    forget: (url) => void rests.delete(url),
    refreshSoon: () => rests.clear(),
  };
}
