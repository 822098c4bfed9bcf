/** Formats times in a time zone, for the browser and for messages. */

/** For example `22 Nov 2026`, `03:12`, `03:12:07` and `CET`. A zone without an abbreviation reads `GMT-5`. */
export type TimeParts = { day: string; minute: string; time: string; zone: string };

const OPTIONS: Intl.DateTimeFormatOptions = {
  year: 'numeric',
  month: 'short',
  day: 'numeric',
  hour: '2-digit',
  minute: '2-digit',
  second: '2-digit',
  hourCycle: 'h23',
  timeZoneName: 'short',
};

/** Creating an `Intl.DateTimeFormat` is expensive. */
const formats = new Map<string | undefined, Intl.DateTimeFormat>();

/** Uses the system's zone if `timeZone` is undefined. */
export function timePartsOf(atMs: number, timeZone: string | undefined): TimeParts {
  const format = formats.get(timeZone) ?? new Intl.DateTimeFormat('en-GB', { ...OPTIONS, timeZone });
  formats.set(timeZone, format);
  const found = format.formatToParts(atMs);
  const part = (wanted: Intl.DateTimeFormatPartTypes): string =>
    found.find(({ type }) => type === wanted)?.value ?? '';
  const minute = `${part('hour')}:${part('minute')}`;
  return {
    day: `${part('day')} ${part('month')} ${part('year')}`,
    minute,
    time: `${minute}:${part('second')}`,
    zone: part('timeZoneName'),
  };
}

/** Formats a time as `07:21 CET`, or as `21 Dec 2026, 07:21 CET` if `nowMs` is on another day. */
export function formatMessageTime(atMs: number, timeZone: string, nowMs: number): string {
  const { day, minute, zone } = timePartsOf(atMs, timeZone);
  return `${day === timePartsOf(nowMs, timeZone).day ? '' : `${day}, `}${minute} ${zone}`;
}

/** Returns a formatter for the times of one paragraph. It states the date and the zone only when they change. */
export function createParagraphClock(timeZone: string): (atMs: number) => string {
  let previous: TimeParts | undefined;
  return (atMs) => {
    const parts = timePartsOf(atMs, timeZone);
    const zone = parts.zone === previous?.zone ? '' : ` ${parts.zone}`;
    const day = parts.day === previous?.day ? '' : ` on ${parts.day}`;
    previous = parts;
    return parts.time + zone + day;
  };
}
