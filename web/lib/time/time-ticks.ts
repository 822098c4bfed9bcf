/** Places the ticks of a time axis at round times in the display time zone. */

import { DAY_MS, HOUR_MS, MINUTE_MS, SECOND_MS } from '~domain/time.ts';
import { type Zone, zoneOffsetMs } from './instant.ts';
import type { Bounds } from './intervals.ts';
import { instantsOf } from './zone-clock.ts';

/** Each step divides the next larger time unit evenly. */
const STEPS_MS: readonly number[] = [
  ...[1, 2, 5, 10, 15, 30].map((seconds) => seconds * SECOND_MS),
  ...[1, 2, 5, 10, 15, 30].map((minutes) => minutes * MINUTE_MS),
  ...[1, 2, 3, 6, 12].map((hours) => hours * HOUR_MS),
  ...[1, 2, 7, 14, 28].map((days) => days * DAY_MS),
];

/** A tick on the time axis. `midnight` is true if it falls on midnight in the display time zone. */
export type Tick = { atMs: number; midnight: boolean };

export type Ticks = { stepMs: number; ticks: Tick[] };

/**
 * Returns at most `maxTicks` (2 or more) ticks within `bounds`. They stay at round times across daylight
 * saving changes.
 */
export function timeTicks(bounds: Bounds, maxTicks: number, zone: Zone): Ticks {
  const lengthMs = bounds.toMs - bounds.fromMs;
  const longest = STEPS_MS.at(-1) ?? DAY_MS;
  const stepMs =
    STEPS_MS.find((step) => Math.floor(lengthMs / step) < maxTicks) ??
    Math.ceil(lengthMs / (maxTicks - 1) / longest) * longest;
  const ticks: Tick[] = [];
  // Scan one extra step on each side, because the UTC offset at the bounds can differ from the offset at the
  // ticks.
  const firstMs = Math.floor((bounds.fromMs + zoneOffsetMs(bounds.fromMs, zone)) / stepMs - 1) * stepMs;
  const lastMs = bounds.toMs + zoneOffsetMs(bounds.toMs, zone) + stepMs;
  for (let clockMs = firstMs; clockMs <= lastMs; clockMs += stepMs) {
    const [atMs = -Infinity] = instantsOf(clockMs, zone);
    if (atMs >= bounds.fromMs && atMs <= bounds.toMs) ticks.push({ atMs, midnight: clockMs % DAY_MS === 0 });
  }
  return { stepMs, ticks };
}
