/** Calendar day boundaries in any time zone. */

import { DAY_MS } from '~domain/time.ts';
import { type Zone, zoneOffsetMs } from '#web/lib/time/instant.ts';
import { instantsOf } from '#web/lib/time/zone-clock.ts';

/** Shifts a timestamp so that its UTC fields equal the local time in `zone`. */
const clockOf = (atMs: number, zone: Zone): number => atMs + zoneOffsetMs(atMs, zone);

/**
 * Returns the start of a day. If daylight saving time skips midnight, the day starts at its first valid time.
 */
function startOf(day: number, zone: Zone): number {
  const midnightMs = day * DAY_MS;
  const [startMs = midnightMs - zoneOffsetMs(midnightMs - DAY_MS, zone)] = instantsOf(midnightMs, zone);
  return startMs;
}

/** Returns `count + 1` boundaries for the `count` days up to and including the day of `atMs`. */
export function lastDays(count: number, atMs: number, zone: Zone): number[] {
  const last = Math.floor(clockOf(atMs, zone) / DAY_MS);
  return Array.from({ length: count + 1 }, (_, index) => startOf(last - count + 1 + index, zone));
}

/** Returns the calendar month before that of `atMs`. */
export function lastMonth(atMs: number, zone: Zone): { fromMs: number; toMs: number } {
  const today = new Date(clockOf(atMs, zone));
  const start = (monthsAgo: number): number =>
    startOf(Date.UTC(today.getUTCFullYear(), today.getUTCMonth() - monthsAgo) / DAY_MS, zone);
  return { fromMs: start(1), toMs: start(0) };
}

const DAY_FORMAT = new Intl.DateTimeFormat('en-GB', {
  timeZone: 'UTC',
  weekday: 'short',
  day: 'numeric',
  month: 'short',
  year: 'numeric',
});

/** Formats a date as `Wed 25 Nov 2026`. */
export const formatCalendarDay = (startMs: number, zone: Zone): string =>
  DAY_FORMAT.format(clockOf(startMs, zone)).replace(',', '');

const MONTH_FORMAT = new Intl.DateTimeFormat('en-GB', { timeZone: 'UTC', month: 'short' });

/** Returns the index and month name of each day that is the first of a month. */
export const monthsOf = (startsMs: readonly number[], zone: Zone): { day: number; name: string }[] =>
  startsMs.flatMap((startMs, day) => {
    const clockMs = clockOf(startMs, zone);
    return new Date(clockMs).getUTCDate() === 1 ? [{ day, name: MONTH_FORMAT.format(clockMs) }] : [];
  });
