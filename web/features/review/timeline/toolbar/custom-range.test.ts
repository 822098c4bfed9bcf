import { expect, test } from 'vitest';
import { parseCustomRange } from './custom-range.ts';

const extent = { firstMs: Date.parse('2026-11-01T00:00Z'), nowMs: Date.parse('2026-11-20T12:00Z') };
const parse = (from: string, to: string) => parseCustomRange({ from, to }, 'Europe/Berlin', extent);

test('interprets both times in the display time zone', () => {
  expect(parse('2026-11-20T03:00', '2026-11-20T04:30')).toEqual({
    period: {
      kind: 'between',
      fromMs: Date.parse('2026-11-20T02:00Z'),
      toMs: Date.parse('2026-11-20T03:30Z'),
    },
  });
});

test('limits the range to the recorded history', () => {
  expect(parse('2020-01-01T00:00', '2030-01-01T00:00')).toEqual({
    period: { kind: 'between', fromMs: extent.firstMs, toMs: extent.nowMs },
  });
});

test.each([
  ['an empty start', '', '2026-11-20T04:00', { from: expect.stringContaining('complete') }],
  ['a reversed range', '2026-11-20T04:00', '2026-11-20T03:00', { to: expect.stringContaining('after') }],
  ['a future range', '2026-11-21T03:00', '2026-11-21T04:00', { from: expect.stringContaining('future') }],
  [
    'a range before the history',
    '2026-10-01T03:00',
    '2026-10-01T04:00',
    { to: expect.stringContaining('no history') },
  ],
])('rejects %s', (_title, from, to, errors) => {
  expect(parse(from, to)).toMatchObject({ errors });
});
