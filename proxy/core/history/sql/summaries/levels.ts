/** The kinds and sizes of the summaries that the store keeps. */

import { ENTRY_REACH_MS } from '#core/domain/activity/entries/build.ts';
import { ENTRY_RULES_VERSION } from '#core/domain/activity/entries/entry.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Retention } from '#core/history/store.ts';

export const USAGE = 'usage';
export const ACTIVITY = `activity-${ENTRY_RULES_VERSION}`;

/** A summary is built `delayMs` after its period, when nothing more is expected to change it. Activity has no steps. */
export type Level = {
  kind: string;
  stepMs: number;
  periodMs: number;
  delayMs: number;
  keptMs(retention: Retention): number;
};

/** The final reading of an instance arrives after its minute. */
const LATE_MS = 3 * MINUTE_MS;

const usage = (stepMs: number, periodMs: number, keptMs: Level['keptMs']): Level => ({
  kind: USAGE,
  stepMs,
  periodMs,
  delayMs: LATE_MS,
  keptMs,
});

/**
 * For the charts of a month, a week and a day. The shorter periods also fill the ends of a range. None outlasts the
 * stored usage that has its resolution.
 */
export const USAGE_LEVELS: readonly Level[] = [
  usage(2 * HOUR_MS, DAY_MS, ({ quarterMs }) => quarterMs),
  usage(30 * MINUTE_MS, DAY_MS, ({ minuteMs }) => Math.min(minuteMs, 30 * DAY_MS)),
  usage(10 * MINUTE_MS, 6 * HOUR_MS, ({ minuteMs }) => Math.min(minuteMs, 30 * DAY_MS)),
  usage(10 * MINUTE_MS, HOUR_MS, ({ minuteMs }) => Math.min(minuteMs, 2 * DAY_MS)),
];

const activity = { kind: ACTIVITY, stepMs: 0, delayMs: ENTRY_REACH_MS + LATE_MS };

export const LEVELS: readonly Level[] = [
  ...USAGE_LEVELS,
  { ...activity, periodMs: DAY_MS, keptMs: ({ changesMs }) => changesMs },
  { ...activity, periodMs: HOUR_MS, keptMs: ({ changesMs }) => Math.min(changesMs, 2 * DAY_MS) },
];
