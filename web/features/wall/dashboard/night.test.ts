import { describe, expect, it } from 'vitest';
import { isDimmed, isNight } from './night.ts';

const overMidnight = { fromMin: 22 * 60, toMin: 7 * 60 };
const byDay = { fromMin: 12 * 60, toMin: 13 * 60 + 30 };
const at = (text: string): number => Date.parse(text);

describe('isNight', () => {
  it.each([
    ['2026-11-25T21:59:59Z', false],
    ['2026-11-25T22:00:00Z', true],
    ['2026-11-26T00:00:00Z', true],
    ['2026-11-26T06:59:59Z', true],
    ['2026-11-26T07:00:00Z', false],
  ])('handles a period across midnight: %s is %s', (moment, expected) => {
    expect(isNight(overMidnight, at(moment), 'utc')).toBe(expected);
  });

  it.each([
    ['2026-11-25T11:59:00Z', false],
    ['2026-11-25T12:00:00Z', true],
    ['2026-11-25T13:30:00Z', false],
  ])('handles a period within one day: %s is %s', (moment, expected) => {
    expect(isNight(byDay, at(moment), 'utc')).toBe(expected);
  });

  it('follows local time across DST changes', () => {
    // In Berlin, daylight saving time in 2026 runs from 01:00Z on March 29 to 01:00Z on October 25.
    for (const [summer, winter] of [
      ['2026-10-24', '2026-10-26'],
      ['2026-07-01', '2027-01-15'],
    ] as const) {
      expect(isNight(overMidnight, at(`${summer}T20:00:00Z`), 'Europe/Berlin')).toBe(true);
      expect(isNight(overMidnight, at(`${summer}T19:59:59Z`), 'Europe/Berlin')).toBe(false);
      expect(isNight(overMidnight, at(`${winter}T20:59:59Z`), 'Europe/Berlin')).toBe(false);
      expect(isNight(overMidnight, at(`${winter}T21:00:00Z`), 'Europe/Berlin')).toBe(true);
    }
    // When clocks move forward, 02:30 is skipped, but 03:00 still counts as night.
    expect(isNight({ fromMin: 150, toMin: 240 }, at('2027-03-28T01:00:00Z'), 'Europe/Berlin')).toBe(true);
  });
});

describe('the screen', () => {
  const night = { night: overMidnight, zone: 'utc', nowMs: at('2026-11-26T03:12:00Z'), changedAtMs: null };

  it('is dimmed only during a configured night period', () => {
    expect(isDimmed({ ...night, levels: ['ok', 'degraded'] })).toBe(true);
    expect(isDimmed({ ...night, levels: ['ok'], night: null })).toBe(false);
    expect(isDimmed({ ...night, levels: ['ok'], nowMs: at('2026-11-26T12:00:00Z') })).toBe(false);
  });

  it('is bright while anything is critical or unknown, and for a while after a change', () => {
    expect(isDimmed({ ...night, levels: ['ok', 'critical'] })).toBe(false);
    expect(isDimmed({ ...night, levels: ['unknown'] })).toBe(false);
    expect(isDimmed({ ...night, levels: ['ok'], changedAtMs: night.nowMs - 299_000 })).toBe(false);
    expect(isDimmed({ ...night, levels: ['ok'], changedAtMs: night.nowMs - 300_000 })).toBe(true);
  });
});
