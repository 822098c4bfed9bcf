import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DAY_MS, HOUR_MS } from '~domain/time.ts';
import { formatCalendarDay, lastDays, lastMonth, monthsOf } from './days.ts';

const lengthsH = (midnights: readonly number[]): number[] =>
  midnights.slice(1).map((atMs, index) => (atMs - (midnights[index] ?? 0)) / HOUR_MS);

const at = (text: string): number => Date.parse(text);

test('lastDays ends with today', () => {
  const noon = at('2026-03-01T12:00Z');
  expect(lastDays(3, noon, 'utc')).toEqual([
    at('2026-02-27'),
    at('2026-02-28'),
    at('2026-03-01'),
    at('2026-03-02'),
  ]);
  expect(lastDays(1, noon, 'Europe/Berlin')).toEqual([at('2026-02-28T23:00Z'), at('2026-03-01T23:00Z')]);
});

test.each([
  ['Europe/Berlin', '2026-03-30T12:00Z', [24, 23, 24]],
  ['Europe/Berlin', '2026-10-26T12:00Z', [24, 25, 24]],
  ['America/New_York', '2026-03-09T12:00Z', [24, 23, 24]],
  ['Australia/Lord_Howe', '2026-04-06T06:00Z', [24, 24.5, 24]],
  // Clocks move forward at midnight, so the day starts at 01:00.
  ['Africa/Cairo', '2026-04-25T12:00Z', [24, 23, 24]],
  // Clocks move back from 00:00 to 23:00.
  ['Africa/Cairo', '2026-10-30T12:00Z', [24, 25, 24]],
  // Clocks move back to 00:00, so midnight occurs twice.
  ['America/Havana', '2026-11-02T12:00Z', [24, 25, 24]],
  ['Asia/Kathmandu', '2026-03-29T12:00Z', [24, 24, 24]],
])('day lengths follow DST in %s, up to %s', (zone, to, hours) => {
  expect(lengthsH(lastDays(3, at(to), zone))).toEqual(hours);
});

test('days are consecutive, and the last contains the given time', async () => {
  const zones = fc.constantFrom(
    'utc',
    'Europe/London',
    'Africa/Cairo',
    'America/Havana',
    'Asia/Kathmandu',
    'Pacific/Apia',
  );
  const moments = fc.integer({ min: at('2015-01-01'), max: at('2030-01-01') });
  await fc.assert(
    fc.property(zones, moments, fc.integer({ min: 1, max: 20 }), (zone, atMs, count) => {
      const midnights = lastDays(count, atMs, zone);
      expect(midnights).toHaveLength(count + 1);
      expect(midnights.at(-2)).toBeLessThanOrEqual(atMs);
      expect(midnights.at(-1)).toBeGreaterThan(atMs);
      expect(midnights.at(-1)).toBeLessThanOrEqual(atMs + DAY_MS + HOUR_MS);
      for (const hours of lengthsH(midnights)) {
        expect(hours).toBeGreaterThanOrEqual(23);
        expect(hours).toBeLessThanOrEqual(25);
      }
    }),
    { numRuns: 60 },
  );
});

test("day and month labels use the time zone's calendar", () => {
  const starts = lastDays(3, at('2026-11-01T12:00Z'), 'Europe/Berlin');
  expect(monthsOf(starts, 'Europe/Berlin')).toEqual([{ day: 2, name: 'Nov' }]);
  expect(starts.slice(0, 3).map((startMs) => formatCalendarDay(startMs, 'Europe/Berlin'))).toEqual([
    'Fri 30 Oct 2026',
    'Sat 31 Oct 2026',
    'Sun 1 Nov 2026',
  ]);
});

test('lastMonth follows the zone across a new year', () => {
  expect(lastMonth(at('2026-12-31T23:30Z'), 'Europe/Berlin')).toEqual({
    fromMs: at('2026-11-30T23:00Z'),
    toMs: at('2026-12-31T23:00Z'),
  });
  expect(lastMonth(at('2026-12-31T23:30Z'), 'utc')).toEqual({
    fromMs: at('2026-11-01'),
    toMs: at('2026-12-01'),
  });
});
