/** Decides when a digest is due and what it covers. */

import { Cron } from 'croner';
import type { AlertChannel } from '#core/config/config.ts';
import { DAY_MS } from '#core/domain/time.ts';
import type { StoredDigestTimes } from '#core/history/stored/alert-records.ts';
import type { Range } from '#core/http/request/range.ts';

export type Period = NonNullable<AlertChannel['digest']>;
export type Timetable = { period: Period; time: string; timeZone: string };
type Times = Omit<StoredDigestTimes, 'id'>;

/** `days` are the last fields of a cron expression. `lengthMs` is the shortest usual length. */
const PERIODS: Readonly<Record<Period, { days: string; lengthMs: number }>> = {
  daily: { days: '* * *', lengthMs: DAY_MS },
  weekly: { days: '* * mon', lengthMs: 7 * DAY_MS },
  monthly: { days: '1 * *', lengthMs: 28 * DAY_MS },
};
export const PERIOD_NAMES: readonly Period[] = ['daily', 'weekly', 'monthly'];

/** Limits the cost of the first digest after a long absence. */
const MAX_LENGTH_MS = 30 * DAY_MS;

const localDay = (atMs: number, timeZone: string): Temporal.PlainDate =>
  Temporal.Instant.fromEpochMilliseconds(Math.floor(atMs)).toZonedDateTimeISO(timeZone).toPlainDate();

const startOf = (day: Temporal.PlainDate, timeZone: string): number =>
  day.toZonedDateTime(timeZone).epochMilliseconds;

export function nextDueMs({ period, time, timeZone }: Timetable, afterMs: number): number {
  const [hour, minute] = time.split(':').map(Number);
  const cron = new Cron(`${minute} ${hour} ${PERIODS[period].days}`, { timezone: timeZone });
  return cron.nextRun(new Date(afterMs))?.getTime() ?? afterMs;
}

/** A monthly digest covers the last calendar month. Another begins at `fromMs`, by default one period ago. */
export function rangeOfDigest(
  { period, timeZone }: Omit<Timetable, 'time'>,
  nowMs: number,
  fromMs?: number,
): Range {
  if (period !== 'monthly')
    return {
      fromMs: Math.max(fromMs ?? nowMs - PERIODS[period].lengthMs, nowMs - MAX_LENGTH_MS),
      toMs: nowMs,
    };
  const first = localDay(nowMs, timeZone).with({ day: 1 });
  return { fromMs: startOf(first.subtract({ months: 1 }), timeZone), toMs: startOf(first, timeZone) };
}

/** Returns new times if the stored ones do not fit the options or the clock, and otherwise null. */
export function reschedule(
  timetable: Timetable,
  stored: Times | undefined,
  hasNewPeriod: boolean,
  nowMs: number,
): Times | null {
  const { period, time, timeZone } = timetable;
  const fresh = (): Times => {
    const dueMs = nextDueMs(timetable, nowMs);
    return { fromMs: dueMs - PERIODS[period].lengthMs, dueMs, time };
  };
  if (stored === undefined) return fresh();
  const { suspended, ...current } = stored;
  const { fromMs, dueMs, sentAtMs } = current;
  if (suspended !== undefined && nowMs >= (sentAtMs ?? suspended.fromMs)) return { ...current, ...suspended };
  if (hasNewPeriod || stored.time !== time) {
    const endOfDay = (atMs: number, days = 0): number =>
      startOf(localDay(atMs, timeZone).add({ days: days + 1 }), timeZone) - 1;
    // An earlier time of day must not skip the digest that is due today, and a later one must not repeat today's.
    const pendingAfterMs = hasNewPeriod ? nowMs : endOfDay(Math.min(dueMs, nowMs), -1);
    const isSent = sentAtMs !== undefined && sentAtMs <= nowMs;
    const nextMs = nextDueMs(timetable, Math.max(pendingAfterMs, isSent ? endOfDay(sentAtMs) : 0));
    return { ...current, fromMs: isSent ? fromMs : nextMs - PERIODS[period].lengthMs, dueMs: nextMs, time };
  }
  const hasClockGoneBack = dueMs > nextDueMs(timetable, nowMs + 2 * DAY_MS);
  return hasClockGoneBack ? { ...current, ...fresh(), suspended: suspended ?? { fromMs, dueMs } } : null;
}
