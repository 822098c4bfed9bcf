/**
 * The true time, and Rollcall's wall clock, which a scenario can step. `Date.now()` is the wall clock, so the
 * simulator and the checker must use `trueNow()`.
 */

import { type Clock, systemClock } from '#core/util/clock.ts';

/** More than twice as long as a run, so that each timestamp shows by itself on which side of a step it was taken. */
export const CLOCK_STEP_MS = 4 * 3_600_000;

export const wallClock = { aheadMs: 0 };

export const trueNow = (): number => Date.now() - wallClock.aheadMs;

export const trueClock: Clock = { ...systemClock, nowMs: trueNow };

/** Converts the timestamps in Rollcall's JSON to the true time. Durations stay as Rollcall stated them. */
export function inTrueTime(json: string): string {
  const nowMs = trueNow();
  return json.replaceAll(/(?<=Ms": ?)\d{13}\b/g, (text) => {
    const steps = Math.round((Number(text) - nowMs) / CLOCK_STEP_MS);
    return Math.abs(steps) === 1 ? String(Number(text) - steps * CLOCK_STEP_MS) : text;
  });
}
