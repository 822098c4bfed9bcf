/** When the demo's instances are busy. The company works in the time zone of this machine. */

import type { Curve } from '../instances/instance.ts';
import { type Random, seededRandom } from '../random.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

const WEEK_MS = 7 * DAY_MS;
const WEEK_MINUTES = WEEK_MS / MINUTE_MS;
/** Midnight at the start of some Monday. It is fixed, because counters must not jump with daylight saving time. */
const MONDAY_MS = Date.UTC(2024, 0, 1) + new Date().getTimezoneOffset() * MINUTE_MS;

export const BACKUP_HOUR = 2;
export const BACKUP_MINUTES = 48;

/** The activity at each full hour of a day. */
const OFFICE = [3, 2, 2, 2, 2, 3, 5, 15, 55, 85, 92, 88, 52, 66, 90, 84, 72, 40, 16, 9, 7, 6, 5, 4];
const CUSTOMERS = [14, 9, 6, 5, 5, 8, 16, 34, 60, 78, 86, 88, 76, 82, 88, 84, 76, 62, 50, 52, 55, 44, 31, 20];

export const startOfDay = (atMs: number): number => atMs - ((atMs - MONDAY_MS) % DAY_MS);
export const isWeekend = (atMs: number): boolean => (atMs - MONDAY_MS) % WEEK_MS >= 5 * DAY_MS;

function levelAt(percentByHour: readonly number[], weekendShare: number, atMs: number): number {
  const hours = (atMs - startOfDay(atMs)) / HOUR_MS;
  const hour = Math.floor(hours);
  const from = percentByHour[hour] ?? 0;
  const to = percentByHour[(hour + 1) % 24] ?? 0;
  const level = (from + (to - from) * (hours - hour)) / 100;
  return isWeekend(atMs) ? level * weekendShare : level;
}

/** Returns the activity, from 0 to 1. It is called for each minute of the week, in order. */
type Schedule = (random: Random) => (atMs: number) => number;

const following =
  (percentByHour: readonly number[], weekendShare: number): Schedule =>
  (random) => {
    let drift = 0;
    return (atMs) => {
      drift = 0.97 * drift + 0.12 * (random() - 0.5);
      const level = levelAt(percentByHour, weekendShare, atMs) * (0.75 + drift + 0.2 * random());
      return Math.min(1, Math.max(0, level + 0.03 * random()));
    };
  };

const nightly =
  (hour: number): Schedule =>
  (random) =>
  (atMs) => {
    const minutes = (atMs - startOfDay(atMs) - hour * HOUR_MS) / MINUTE_MS;
    return minutes >= 0 && minutes < BACKUP_MINUTES ? 0.75 + 0.25 * random() : 0.002 * random();
  };

const builds: Schedule = (random) => {
  let minutesLeft = 0;
  return (atMs) => {
    if (minutesLeft > 0) minutesLeft -= 1;
    else if (random() < 0.06 * levelAt(OFFICE, 0.05, atMs)) minutesLeft = 4 + Math.floor(random() * 10);
    return minutesLeft > 0 ? 0.65 + 0.35 * random() : 0.005 * random();
  };
};

const SCHEDULES = {
  office: following(OFFICE, 0.12),
  customers: following(CUSTOMERS, 0.55),
  builds,
  backup: nightly(BACKUP_HOUR),
  afterBackup: nightly(BACKUP_HOUR + 1),
  steady: (random) => () => 0.3 + 0.3 * random() + (random() < 0.02 ? 0.4 : 0),
} satisfies Record<string, Schedule>;
export type ScheduleName = keyof typeof SCHEDULES;

/** Returns the mean activity between two times. It repeats weekly, so that running totals give any mean at once. */
export function activityOf(schedule: ScheduleName, seed: number): Curve {
  const next = SCHEDULES[schedule](seededRandom(seed));
  const totals = new Float64Array(WEEK_MINUTES + 1);
  let weekTotal = 0;
  for (let minute = 0; minute < WEEK_MINUTES; minute += 1) {
    weekTotal += next(MONDAY_MS + minute * MINUTE_MS);
    totals[minute + 1] = weekTotal;
  }
  const totalAt = (atMs: number): number => {
    const weeks = Math.floor((atMs - MONDAY_MS) / WEEK_MS);
    const minutes = (atMs - MONDAY_MS - weeks * WEEK_MS) / MINUTE_MS;
    const minute = Math.floor(minutes);
    const before = totals[minute] ?? 0;
    return weeks * weekTotal + before + ((totals[minute + 1] ?? 0) - before) * (minutes - minute);
  };
  return (fromMs, toMs) => ((totalAt(toMs) - totalAt(fromMs)) * MINUTE_MS) / Math.max(1, toMs - fromMs);
}
