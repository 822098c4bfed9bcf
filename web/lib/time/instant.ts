/** Formats timestamps. A displayed time always includes its time zone. */

import { type TimeParts, timePartsOf } from '~domain/text/local-time.ts';

/** The display time zone: `utc`, `local` (the user's system zone) or an IANA name. */
export type Zone = string;

/** Matches IANA names only. `Intl` would also accept plain offsets. */
const ZONE_NAME = /^[a-z][\w+/-]*$/i;

/** Normalizes the case of a zone name. Returns null if the zone does not exist. */
export function toZone(name: string): Zone | null {
  if (name === 'local' || /^utc$/i.test(name)) return name.toLowerCase();
  if (!ZONE_NAME.test(name)) return null;
  try {
    const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions();
    // `Intl` resolves aliases to another name. Keep the name that the user selected.
    return timeZone.toLowerCase() === name.toLowerCase() ? timeZone : name;
  } catch {
    return null;
  }
}

/** Overrides the `local` zone. Undefined uses the system zone. */
let localZone: Zone | undefined;

/** For server-side rendering, where the user's zone differs from the proxy's. */
export function setLocalZone(zone: Zone | undefined): void {
  localZone = zone;
}

/** Returns undefined for the system zone. */
const resolve = (zone: Zone): string | undefined => (zone === 'local' ? localZone : zone);

/** Creating an `Intl.DateTimeFormat` is expensive, so cache one per zone. */
const offsetFormats = new Map<string | undefined, Intl.DateTimeFormat>();

function offsetFormat(zone: Zone): Intl.DateTimeFormat {
  const timeZone = resolve(zone);
  const format =
    offsetFormats.get(timeZone) ?? new Intl.DateTimeFormat('en-GB', { timeZoneName: 'longOffset', timeZone });
  offsetFormats.set(timeZone, format);
  return format;
}

/** Formatted times are cached because table rows format the same few timestamps every second. */
const cache = new Map<string, TimeParts>();
const MAX_CACHE_SIZE = 500;

function partsOf(atMs: number, zone: Zone): TimeParts {
  const key = `${atMs} ${zone} ${localZone}`;
  const parts = cache.get(key) ?? timePartsOf(atMs, resolve(zone));
  if (cache.size > MAX_CACHE_SIZE) cache.clear();
  cache.set(key, parts);
  return parts;
}

/** Formats a time as `03:12:07`. Use it only next to a time zone label. */
export const formatClock = (atMs: number, zone: Zone): string => partsOf(atMs, zone).time;

/**
 * The zone's abbreviation at a given time: `UTC`, `CET`, `GMT-5`. It disambiguates the hour that repeats when
 * daylight saving time ends.
 */
export const zoneName = (atMs: number, zone: Zone): string => partsOf(atMs, zone).zone;

/** Formats a date as `22 Nov 2026`. Returns null if it is the same day as `nowMs`. */
export function formatDay(atMs: number, zone: Zone, nowMs: number): string | null {
  const { day } = partsOf(atMs, zone);
  return day === partsOf(nowMs, zone).day ? null : day;
}

/** Formats a time as `03:12:07 UTC` on the same day as `nowMs`, otherwise as `22 Nov 2026, 03:12:07 UTC`. */
export function formatInstant(atMs: number, zone: Zone, nowMs: number): string {
  const { time, zone: name } = partsOf(atMs, zone);
  const day = formatDay(atMs, zone, nowMs);
  return day === null ? `${time} ${name}` : `${day}, ${time} ${name}`;
}

/** Formats a time as `03:12:07` on the day of `dayMs`, otherwise with its date. The zone appears only if it differs. */
export function formatClockOn(atMs: number, zone: Zone, dayMs: number): string {
  const day = formatDay(atMs, zone, dayMs);
  const change = zoneName(atMs, zone) === zoneName(dayMs, zone) ? '' : ` ${zoneName(atMs, zone)}`;
  return `${day === null ? '' : `${day}, `}${formatClock(atMs, zone)}${change}`;
}

export const formatDate = (atMs: number, zone: Zone): string => partsOf(atMs, zone).day;

/** Always includes the date: `22 Nov 2026, 03:12:07 UTC`. */
export function formatFull(atMs: number, zone: Zone): string {
  const { day, time, zone: name } = partsOf(atMs, zone);
  return `${day}, ${time} ${name}`;
}

/** Formats the end of a range. After a start with a date, a time without one would read as that same day. */
export const formatEnd = (fromMs: number, toMs: number, zone: Zone, nowMs: number): string =>
  formatDay(fromMs, zone, nowMs) === null ? formatInstant(toMs, zone, nowMs) : formatFull(toMs, zone);

/**
 * Formats a range as `between 03:10:04 and 03:12:01 UTC`. The dates and the first zone appear only if they
 * differ between the two times. Two times in one second read `at 03:12:01 UTC`.
 */
export function formatBetween(sinceMs: number, atMs: number, zone: Zone): string {
  const { day, time, zone: name } = partsOf(sinceMs, zone);
  const until = partsOf(atMs, zone);
  if (day === until.day && time === until.time && name === until.zone) return `at ${time} ${name}`;
  const [first, last] = day === until.day ? ['', ''] : [`${day}, `, `${until.day}, `];
  return `between ${first}${time}${name === until.zone ? '' : ` ${name}`} and ${last}${until.time} ${until.zone}`;
}

const OFFSET = /([+-])(\d\d):(\d\d)(?::(\d\d))?$/;

/** Returns the UTC offset, which is positive for zones ahead of UTC. */
export function zoneOffsetMs(atMs: number, zone: Zone): number {
  if (zone === 'utc') return 0;
  const [, sign, hours, minutes, seconds = 0] = OFFSET.exec(offsetFormat(zone).format(atMs)) ?? [];
  if (sign === undefined) return 0;
  const ms = (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1000;
  return sign === '-' ? -ms : ms;
}
