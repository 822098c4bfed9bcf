/** The building blocks of a Markdown report: times, sections and tables. */
import { formatUtc } from '../../domain/text/utc.ts';
import { zonedFormatter } from './format-time.ts';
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
