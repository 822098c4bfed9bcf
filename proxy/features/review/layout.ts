/** The building blocks of a Markdown report: times, sections and tables. */

import { formatUtc } from '#core/domain/text/utc.ts';
import { markdownText } from './markdown-text.ts';

/**
 * Formats times in UTC and, if it differs, in the report's time zone. Use `cells` in tables and `both` in
 * running text.
 */
export type Clock = {
  titles: string[];
  cells(atMs: number): string[];
  both(atMs: number): string;
};

export function clockOf(zone: string): Clock {
  if (zone === 'UTC') {
    const utc = (atMs: number): string => `${formatUtc(atMs)} UTC`;
    return { titles: ['UTC'], cells: (atMs) => [formatUtc(atMs)], both: utc };
  }
  const zoned = zonedFormatter(zone);
  return {
    titles: ['UTC', markdownText(zone)],
    cells: (atMs) => [formatUtc(atMs), zoned(atMs)],
    both: (atMs) => `${formatUtc(atMs)} UTC (${zoned(atMs)})`,
  };
}

export const section = (title: string, body: string): string => (body === '' ? '' : `## ${title}\n\n${body}`);

/** Formats a Markdown table. The cells must already be escaped. */
export function table(titles: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(titles), line(titles.map(() => '---')), ...rows.map(line)].join('\n');
}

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
