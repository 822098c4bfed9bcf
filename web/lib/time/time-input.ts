/** Parses a time that the user entered, in the display time zone. */

import { parseRfc3339 } from '~domain/text/rfc3339.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '~domain/time.ts';
import { type Zone, zoneOffsetMs } from './instant.ts';
import { isAbbreviationOf } from './zone-abbreviations.ts';
import { instantsOf } from './zone-clock.ts';

/**
 * The result of parsing a time. A daylight saving change can make a local time occur `twice` (both timestamps
 * are given, in order) or `never`. Invalid input has the kind `senseless`.
 */
export type ParsedTime =
  | { kind: 'at'; atMs: number }
  | { kind: 'twice'; atMs: readonly [number, number] }
  | { kind: 'never' | 'future' | 'senseless' };

const DATE = /^(?:(\d{4})-(\d\d)-(\d\d)|(\d{1,2}) ([a-z]{3})[a-z]* (\d{4}))$/i;
const DATE_WITHOUT_YEAR = /^\d{1,2} [a-z]+$/i;
const TIME = /^(\d{1,2}):(\d\d)(?::(\d\d)(?:[.,](\d{1,3})\d{0,6})?)?$/;
const MONTHS = ['jan', 'feb', 'mar', 'apr', 'may', 'jun', 'jul', 'aug', 'sep', 'oct', 'nov', 'dec'];

/** Returns midnight of that date in UTC, or null if the date is invalid. */
function dayOf(text: string): number | null {
  const [, year, month, day, altDay, monthName, altYear] = DATE.exec(text) ?? [];
  const [y, m, d] = [
    Number(year ?? altYear),
    month === undefined ? MONTHS.indexOf((monthName ?? '').toLowerCase()) : Number(month) - 1,
    Number(day ?? altDay),
  ];
  const midnightMs = Date.UTC(y, m, d);
  const date = new Date(midnightMs);
  return date.getUTCFullYear() === y && date.getUTCMonth() === m && date.getUTCDate() === d
    ? midnightMs
    : null;
}

/** Returns milliseconds since midnight, or null if the time is invalid. */
function timeOfDay(text: string): number | null {
  const [, hours, minutes, seconds = 0, fraction = ''] = TIME.exec(text) ?? [];
  const [h, min, s] = [Number(hours), Number(minutes), Number(seconds)];
  if (!(h < 24 && min < 60 && s < 60)) return null;
  return ((h * 60 + min) * 60 + s) * 1000 + Number(fraction.padEnd(3, '0'));
}

/** The abbreviations that `timePartsOf` writes, in hours ahead of UTC. Any other zone is written as an offset. */
const ZONE_HOURS: Readonly<Record<string, number>> = {
  UTC: 0,
  GMT: 0,
  WET: 0,
  WEST: 1,
  BST: 1,
  CET: 1,
  CEST: 2,
  EET: 2,
  EEST: 3,
  GST: 4,
};
const ZONED_TIME = /^(.*:[\d.,]+) ?([a-z+-].*)$/i;
const OFFSET = /^(?:GMT|UTC)?([+-])(0?\d|1[0-4])(?::?([0-5]\d))?$/i;

/** Returns the UTC offset of `CET`, `GMT+5:30` or `+01:00`, or null if the zone is unknown. */
function offsetOf(name: string): number | null {
  const namedHours = ZONE_HOURS[name.toUpperCase()];
  if (namedHours !== undefined) return namedHours * HOUR_MS;
  const [, sign, hours, minutes = 0] = OFFSET.exec(name) ?? [];
  if (sign === undefined) return null;
  return (sign === '-' ? -1 : 1) * (Number(hours) * HOUR_MS + Number(minutes) * MINUTE_MS);
}

/** Only beside a date. Without one, dropping it would lead to another day. */
const WEEKDAY = /^(?:mon|tue|wed|thu|fri|sat|sun)[a-z]*,? (?!\d{1,2}:)/i;

/** Removes what surrounds a time that was copied from a sentence or a log, and puts its date first. */
const normalize = (input: string): string =>
  input
    .trim()
    .replace(/\s+/g, ' ')
    .replace('−', '-')
    .replace(/^(?:at|since|until) |[.,]$/gi, '')
    .replace(/^(.+) on (.+)$/i, '$2 $1')
    // systemctl: `Fri 2026-11-20 03:12:07 CET; 2h ago`
    .replace(WEEKDAY, '')
    .replace(/; .* ago$/, '')
    // journalctl: `Nov 20 03:12:07`
    .replace(/^([a-z]{3}) (\d{1,2})(?= \d{1,2}:)/i, '$2 $1')
    // lxc info: `2026/11/20 03:12 CET`
    .replace(/^(\d{4})\/(\d\d)\/(\d\d)/, '$1-$2-$3');

/**
 * Accepts `2026-11-20 03:12:07`, `20 Nov 2026, 03:12`, `03:12 on 20 Nov`, a date without a time, `03:12`, and
 * the times of journalctl, systemctl and `lxc info`. A missing day or year is taken from `viewedMs`.
 * A zone after the time, as in `03:12 CET` or RFC 3339, overrides `zone`.
 */
export function parseTimeInput(
  input: string,
  zone: Zone,
  nowMs: number,
  viewedMs: number = nowMs,
): ParsedTime {
  const text = normalize(input);
  const exactMs = parseRfc3339(text.replace(/^(\d{4}-\d\d-\d\d) /, '$1T').replace(/ ?(?:utc|z)$/i, 'Z'));
  if (exactMs !== null) return classify([exactMs], nowMs);
  const [, clock = '', zoneName] = ZONED_TIME.exec(text) ?? [];
  const pastMs = Math.min(viewedMs, nowMs);
  const viewedClockMs = pastMs + zoneOffsetMs(pastMs, zone);
  if (zoneName === undefined) return parseLocalTime(text, zone, nowMs, viewedClockMs);
  const offsetMs = offsetOf(zoneName);
  if (offsetMs === null) return parseInOwnZone(clock, zoneName, zone, nowMs, viewedClockMs);
  // A fixed offset has no clock changes, so it behaves like UTC with a shifted clock.
  const shifted = parseLocalTime(clock, 'utc', nowMs + offsetMs, pastMs + offsetMs);
  return shifted.kind === 'at' ? { kind: 'at', atMs: shifted.atMs - offsetMs } : shifted;
}

/** An abbreviation such as `CST` or `IST` has several meanings, so it is accepted only if it is that of `zone`. */
function parseInOwnZone(
  clock: string,
  name: string,
  zone: Zone,
  nowMs: number,
  viewedClockMs: number,
): ParsedTime {
  const parsed = parseLocalTime(clock, zone, nowMs, viewedClockMs);
  if (parsed.kind !== 'at' && parsed.kind !== 'twice') return { kind: 'senseless' };
  const atMs = [parsed.atMs].flat().find((each) => isAbbreviationOf(zone, name, each));
  return atMs === undefined ? { kind: 'senseless' } : { kind: 'at', atMs };
}

/** `viewedClockMs` is the viewed time plus the offset of `zone`. */
function parseLocalTime(text: string, zone: Zone, nowMs: number, viewedClockMs: number): ParsedTime {
  const [, date = '', time = '00:00'] = /^(.*?)(?:(?:^|T|,? )(\d{1,2}:.*))?$/i.exec(text) ?? [];
  const timeMs = timeOfDay(time);
  if (text === '' || timeMs === null) return { kind: 'senseless' };
  const nowClockMs = nowMs + zoneOffsetMs(nowMs, zone);
  const readings = possibleDays(date, viewedClockMs, nowClockMs)
    .map((dayMs) => dayMs + timeMs)
    .toSorted((a, b) => distanceMs(a, viewedClockMs) - distanceMs(b, viewedClockMs))
    .map((clockMs) => classify(instantsOf(clockMs, zone), nowMs));
  return readings.find(({ kind }) => kind !== 'future') ?? readings[0] ?? { kind: 'senseless' };
}

/** The viewed day is preferred, unless the time on a neighboring day is closer than this. */
const ACROSS_MIDNIGHT_MS = DAY_MS / 4;

function distanceMs(clockMs: number, viewedClockMs: number): number {
  const apartMs = Math.abs(clockMs - viewedClockMs);
  const isViewedDay = Math.floor(clockMs / DAY_MS) === Math.floor(viewedClockMs / DAY_MS);
  return isViewedDay ? Math.min(apartMs, ACROSS_MIDNIGHT_MS) : apartMs;
}

/** Returns the days that a date can mean. */
function possibleDays(date: string, viewedClockMs: number, nowClockMs: number): number[] {
  const viewedDayMs = viewedClockMs - (viewedClockMs % DAY_MS);
  if (date === '')
    return [viewedDayMs, viewedDayMs - DAY_MS, viewedDayMs + DAY_MS].filter((dayMs) => dayMs <= nowClockMs);
  const year = new Date(viewedDayMs).getUTCFullYear();
  // Around New Year, the nearest occurrence is in another year.
  const dates = DATE_WITHOUT_YEAR.test(date)
    ? [year - 1, year, year + 1].map((each) => `${date} ${each}`)
    : [date];
  return dates.flatMap((each) => dayOf(each) ?? []);
}

function classify(candidates: readonly number[], nowMs: number): ParsedTime {
  const [first, second] = candidates.filter((atMs) => atMs <= nowMs);
  if (first !== undefined && second !== undefined) return { kind: 'twice', atMs: [first, second] };
  if (first !== undefined) return { kind: 'at', atMs: first };
  return { kind: candidates.length === 0 ? 'never' : 'future' };
}

/** Formats a time so that `parseTimeInput` accepts it: `2026-11-20 03:12:07`. */
export const formatTimeInput = (atMs: number, zone: Zone): string =>
  new Date(atMs + zoneOffsetMs(atMs, zone))
    .toISOString()
    .replace('T', ' ')
    .replace(/(?:\.000)?Z$/, '');
