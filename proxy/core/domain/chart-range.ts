/** The length and the resolution of the range of a usage chart. */

import type { ChartRange, SeriesRange } from '#core/wire/series.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

export const RANGE_MS = { hour: HOUR_MS, day: DAY_MS, week: 7 * DAY_MS, month: 30 * DAY_MS } as const;
/** Usage is read once a minute, so a shorter range would have too few points. */
export const MIN_RANGE_MS = 10 * MINUTE_MS;

/** Each is a multiple of the stored steps that are not longer. */
const STEPS_MS = [1, 5, 10, 30, 60, 120, 360].map((minutes) => minutes * MINUTE_MS);

const isPreset = (range: ChartRange): range is SeriesRange => Object.hasOwn(RANGE_MS, range);

export const lengthOfRange = (range: ChartRange): number =>
  isPreset(range) ? RANGE_MS[range] : Number.parseInt(range, 10) * MINUTE_MS;

/** Returns the shortest preset that is at least this long, or else the longest. */
export const presetCovering = (lengthMs: number): SeriesRange =>
  (['hour', 'day', 'week'] as const).find((range) => RANGE_MS[range] >= lengthMs) ?? 'month';

/** A range that is shorter than its preset gets a finer step, and at most as many points. */
export function stepOfRange(range: ChartRange, presetStepsMs: Readonly<Record<SeriesRange, number>>): number {
  const lengthMs = lengthOfRange(range);
  const preset = presetCovering(lengthMs);
  const finestMs = (presetStepsMs[preset] * lengthMs) / RANGE_MS[preset];
  return STEPS_MS.find((stepMs) => stepMs >= finestMs) ?? presetStepsMs[preset];
}
