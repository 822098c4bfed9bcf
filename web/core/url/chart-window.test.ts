import { expect, it } from 'vitest';
import { shownRange } from './chart-window.ts';

const at = (text: string): number => Date.parse(`2027-01-${text}:00Z`);
const shown = (query: string, now: string) => shownRange(new URLSearchParams(query), at(now));

it('moves a preset to a selected time that it no longer covers', () => {
  const query = 'range=24h&time=2027-01-05T02:00:00Z';
  expect(shown(query, '05T09:00')).toBe('day');
  expect(shown(query, '12T09:00')).toEqual({ fromMs: at('04T14:00'), toMs: at('05T14:00') });
});

it.each([
  ['2027-01-05T02:00:00Z..2027-01-05T03:00:00Z', { fromMs: at('05T02:00'), toMs: at('05T03:00') }],
  ['2027-01-05T03:00:00Z..2027-01-05T02:00:00Z', 'day'],
  ['2026-01-01T00:00:00Z..2027-01-31T03:00:00Z', { fromMs: at('01T03:00'), toMs: at('31T03:00') }],
  ['night..', 'day'],
])('reads the range %s', (range, expected) => {
  expect(shown(`range=${range}`, '12T09:00')).toEqual(expected);
});
