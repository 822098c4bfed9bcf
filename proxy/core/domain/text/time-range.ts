import { SECOND_MS } from '../time.ts';

/** Returns `between A and B`, or `at A` if `format` does not tell the two times apart. */
export function timeRange(fromMs: number, toMs: number, format: (atMs: number) => string): string {
  const [from, to] = [format(fromMs), format(toMs)];
  // The clock of a paragraph states the date only once, so the texts of one second can differ.
  const isSameSecond = Math.floor(fromMs / SECOND_MS) === Math.floor(toMs / SECOND_MS);
  return isSameSecond || from === to ? `at ${from}` : `between ${from} and ${to}`;
}
