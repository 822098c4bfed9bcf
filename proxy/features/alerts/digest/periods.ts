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
  const { fromMs, dueMs, sentUntilMs } = stored;
  /** The day of the last digest gets no second one. */
  const following = (sentMs: number, notBeforeMs: number): Times => {
    const endOfDayMs = startOf(localDay(sentMs, timeZone).add({ days: 1 }), timeZone) - 1;
    return {
      fromMs: sentMs,
      dueMs: nextDueMs(timetable, Math.max(endOfDayMs, notBeforeMs)),
      time,
      sentUntilMs: sentMs,
    };
  };
  const isSentInPast = sentUntilMs !== undefined && sentUntilMs <= nowMs;
  if (hasNewPeriod || stored.time !== time)
    return isSentInPast
      ? following(sentUntilMs, nowMs)
      : { ...fresh(), ...(sentUntilMs !== undefined && { sentUntilMs }) };
  const hasClockGoneBack = dueMs > nextDueMs(timetable, nowMs + 2 * DAY_MS);
  // The clock may have been wrong before, or may be wrong now and return.
  if (hasClockGoneBack) return { ...fresh(), sentUntilMs: sentUntilMs ?? fromMs };
  const hasClockReturned = isSentInPast && fromMs < sentUntilMs;
  return hasClockReturned ? following(sentUntilMs, sentUntilMs) : null;
}
