/** Formats timestamps on the server, in a given time zone. */

/**
 * Returns a formatter for local times such as `2026-10-25 02:30:00 +01:00`. The offset disambiguates the
 * repeated hour when daylight saving time ends. Throws for an invalid zone.
 */
export function zonedFormatter(zone: string): (atMs: number) => string {
  const format = new Intl.DateTimeFormat('en-GB', {
    timeZone: zone,
    year: 'numeric',
    month: '2-digit',
    day: '2-digit',
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZoneName: 'longOffset',
  });
  return (atMs) => {
    const parts = new Map(format.formatToParts(atMs).map(({ type, value }) => [type, value]));
    const part = (type: Intl.DateTimeFormatPartTypes): string => parts.get(type) ?? '';
    const offset = part('timeZoneName').replace('GMT', '').replace('−', '-');
    const day = `${part('year')}-${part('month')}-${part('day')}`;
    const clock = `${part('hour')}:${part('minute')}:${part('second')}`;
    return `${day} ${clock} ${offset === '' ? '+00:00' : offset}`;
  };
}
