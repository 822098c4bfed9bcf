/** A real-time clock that a test can pause, to inspect a short-lived state of the simulated cluster. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Clock } from '#core/util/clock.ts';
import { fakeClock } from './fake-clock.ts';

const TICK_MS = 5;

export type HoldableClock = Clock & {
  /** Pauses the clock. */
  hold(): void;
  /** Advances by `ms` immediately. */
  pass(ms: number): void;
  /** Advances the paused clock only as far as `work` needs, however slow the machine is. */
  passUntilSettled(work: Promise<unknown>): Promise<void>;
  /** Resumes the clock. */
  go(): void;
};

export function holdableClock(): HoldableClock {
  const clock = fakeClock(Date.now());
  let isHeld = false;
  let seenMs = performance.now();
  let ticking: NodeJS.Timeout | undefined;

  /** Real time elapsed since timers were last checked. */
  const owedMs = (): number => (isHeld ? 0 : Math.floor(performance.now() - seenMs));
  const catchUp = (): void => {
    const ms = owedMs();
    seenMs += ms;
    clock.advance(ms);
  };
  const tick = (): void => {
    catchUp();
    if (clock.pending() > 0) return;
    clearInterval(ticking);
    ticking = undefined;
  };

  return {
    nowMs: () => clock.nowMs() + owedMs(),
    setTimeout(run, delayMs) {
      ticking ??= setInterval(tick, TICK_MS);
      return clock.setTimeout(run, owedMs() + delayMs);
    },
    hold() {
      catchUp();
      isHeld = true;
    },
    pass: clock.advance,
    async passUntilSettled(work) {
      const settled = work.then(() => true);
      while (!(await Promise.race([settled, nextTurn(false)]))) clock.advance(1);
    },
    go() {
      seenMs = performance.now();
      isHeld = false;
    },
  };
}
