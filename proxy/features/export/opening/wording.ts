/** Formats times and lists for the opening paragraph. */
import { nameList } from '../../../domain/problems/phrases.ts';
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

/** Lists each name once. */
export const listOf = (names: readonly string[]): string => nameList([...new Set(names)], { max: MAX_NAMES });

export const wasOrWere = (count: number): string => (count === 1 ? 'was' : 'were');

/** More problems than this are counted or described together. */
export const MAX_DESCRIBED = 3;

export const formatEnd = ({ atMs, afterMs }: ProblemEnd, time: TimeFormat): string =>
  afterMs === undefined ? `at ${time(atMs)} UTC` : `between ${time(afterMs)} and ${time(atMs)} UTC`;
