import type { Clock } from '#core/util/clock.ts';

type Timer = { atMs: number; order: number; run: () => void };

export type FakeClock = Clock & {
  /** Advances by `ms` and runs the due timers in order. Each timer sees its own due time in `nowMs()`. */
  advance(ms: number): void;
  /** Advances to the next timer and runs only that one. Advances by `ms` if none is due by then. */
  step(ms: number): void;
  /** The number of pending timers. */
  pending(): number;
};

/** A clock that advances only manually. */
export function fakeClock(startMs = Date.UTC(2026, 0, 1)): FakeClock {
  const timers = new Set<Timer>();
  let nowMs = startMs;
  let order = 0;

  const nextDue = (untilMs: number): Timer | undefined => {
    let first: Timer | undefined;
    for (const timer of timers) {
      if (timer.atMs > untilMs) continue;
      const earlier =
        !first || timer.atMs < first.atMs || (timer.atMs === first.atMs && timer.order < first.order);
      if (earlier) first = timer;
    }
    return first;
  };

  const runNext = (untilMs: number): boolean => {
    const timer = nextDue(untilMs);
    nowMs = timer?.atMs ?? untilMs;
    if (!timer) return false;
    timers.delete(timer);
    timer.run();
    return true;
  };

  return {
    nowMs: () => nowMs,
    pending: () => timers.size,
    setTimeout(run, delayMs) {
      const timer = { atMs: nowMs + Math.max(0, Math.floor(delayMs)), order: order++, run };
      timers.add(timer);
      return () => {
        timers.delete(timer);
      };
    },
    advance(ms) {
      const untilMs = nowMs + ms;
      while (runNext(untilMs));
    },
    step: (ms) => void runNext(nowMs + ms),
  };
}
