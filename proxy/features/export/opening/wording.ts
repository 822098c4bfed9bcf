/** Formats times and lists for the opening paragraph. */
import { formatUtc } from '../../../domain/text/utc.ts';
import type { ProblemEnd } from '../../../wire/problem.ts';

export type TimeFormat = (atMs: number) => string;

/** Returns a formatter for the times of one paragraph. It includes the date whenever the date changes. */
export function createTimeFormat(): TimeFormat {
  let day = '';
  return (atMs) => {
    const [date = '', time = ''] = formatUtc(atMs).slice(0, 19).split(' ');
    const formatted = date === day ? time : `${date} ${time}`;
    day = date;
    return formatted;
  };
}

const MAX_NAMES = 8;
const LIST = new Intl.ListFormat('en-GB');

/** Formats `a, b and c`, or `a, b and 7 more` for a long list. */
export function listOf(names: readonly string[]): string {
  const unique = [...new Set(names)];
  if (unique.length <= MAX_NAMES) return LIST.format(unique);
  return LIST.format([...unique.slice(0, MAX_NAMES - 1), `${unique.length - MAX_NAMES + 1} more`]);
}

export const wasOrWere = (count: number): string => (count === 1 ? 'was' : 'were');

/** More problems than this are counted or described together. */
export const MAX_DESCRIBED = 3;

export const formatEnd = ({ atMs, afterMs }: ProblemEnd, time: TimeFormat): string =>
  afterMs === undefined ? `at ${time(atMs)} UTC` : `between ${time(afterMs)} and ${time(atMs)} UTC`;
