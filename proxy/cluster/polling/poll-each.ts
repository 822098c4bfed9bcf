/**
 * Asks each of many members what is due there, right after it has answered a probe, and one thing after the other. Its connection is
 * free then, so no second one is needed, and nobody has to look through all members for who is due.
 */
import { type Clock, isWithin, sleep } from '../../clock.ts';
import { createTurns } from '../../lxd/turns.ts';

/** One that did not tell is asked again this soon: it may have hung for a moment. */
const RETRY_MS = 5000;
/** Where probes are further apart than this, it is looked who is due in between, too. */
const LOOK_EVERY_MS = 2000;
/** Members that are being asked at a time. */
const MOST_AT_ONCE = 64;

export type MemberQuestion<T> = {
  isOffered(target: T): boolean;
  /** Gives whether it told what was asked for. Must not reject. */
  ask(target: T): Promise<boolean>;
  /** How long after one answer the next one of the same member is due, ms. */
  everyMs(): number;
};

export type PollEachDeps<T> = {
  questions: readonly MemberQuestion<T>[];
  /** Those that answered their last probe. */
  answering(): readonly T[];
  probeIntervalMs: number;
  clock: Clock;
  random(): number;
  signal: AbortSignal;
};

export type PollEach<T> = {
  /** It has just answered a probe. */
  answered(target: T): void;
  /** It does not answer, or has left: when it is back, it is asked for everything. */
  forget(url: string): void;
  /** Has everybody be asked for everything within moments. */
  refreshSoon(): void;
};

/** When a member last answered a question, and how long it is left alone with that from then on. */
type Rest = { fromMs: number; pauseMs: number };

export function createPollEach<T extends { url: string }>(deps: PollEachDeps<T>): PollEach<T> {
  const { questions, answering, probeIntervalMs, clock, random, signal } = deps;
  const rests = new Map<string, Map<MemberQuestion<T>, Rest>>();
  const underWay = new Set<string>();
  const turns = createTurns(MOST_AT_ONCE);
  /** A question goes with the probe that is nearest to its time, be that so much before. */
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
      // Members that were asked together at the start drift apart.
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
