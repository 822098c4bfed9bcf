import { expect, it } from 'vitest';
import { longestGapMs, nextRunMs } from './schedule.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

it.each([
  ['@Daily', DAY_MS],
  ['@startup, @weekly, 0 6 * * *', DAY_MS],
  ['0/15 * * * *', 15 * MINUTE_MS],
  ['0 9,10 * * *', 23 * HOUR_MS],
  ['0 9-17 * * mon-fri', 64 * HOUR_MS],
  ['0 0 31 * *', 61 * DAY_MS],
  ['0 0 ? * 1', 7 * DAY_MS],
  ['@never', Infinity],
  ['@daily, @fortnightly', null],
  ['61 * * * *', null],
  ['2027-01-01T00:00:00', null],
  ['constructor', null],
])('finds the longest gap of %s', (schedule, gapMs) => {
  expect(longestGapMs(schedule)).toBe(gapMs);
});

it.each([
  ['@daily', 27 * HOUR_MS],
  ['@daily, 0 6 * * *', 6 * HOUR_MS],
  ['@startup', null],
])('estimates the next run of %s', (schedule, atMs) => {
  expect(nextRunMs(schedule, 3 * HOUR_MS, 5 * HOUR_MS)).toBe(atMs);
});
