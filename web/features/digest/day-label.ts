import { DAY_MS } from '~domain/time.ts';
import { type Zone, formatClock, formatDate, zoneOffsetMs } from '#web/lib/time/instant.ts';

const WEEKDAY = new Intl.DateTimeFormat('en', { weekday: 'long', timeZone: 'UTC' });

/** Returns the time for today, a weekday while that is unambiguous, or else the date. */
export function dayLabel(atMs: number, zone: Zone, nowMs: number): string {
  const dayOf = (ms: number): number => Math.floor((ms + zoneOffsetMs(ms, zone)) / DAY_MS);
  const daysAgo = dayOf(nowMs) - dayOf(atMs);
  if (daysAgo === 0) return formatClock(atMs, zone).slice(0, 5);
  return daysAgo < 7 ? WEEKDAY.format(dayOf(atMs) * DAY_MS) : formatDate(atMs, zone);
}
