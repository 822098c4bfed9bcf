import { expect, it } from 'vitest';
import { cronParserOf, parseReplicatorSchedule, parseSnapshotSchedule } from './schedule.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

const gapsOf = (text: string): (number | null)[] =>
  (['robfig', 'gronx', null] as const).map(
    (parser) => parseSnapshotSchedule(text, parser)?.longestGapMs ?? null,
  );

it.each([
  ['@Daily', DAY_MS],
  ['@startup, @weekly, 0 6 * * *', DAY_MS],
  ['0/15 * * * *', 15 * MINUTE_MS],
  ['0 9,10 * * *', 23 * HOUR_MS],
  ['0 9-17 * * mon-fri', 64 * HOUR_MS],
  ['0 0 31 * *', 61 * DAY_MS],
  ['0 0 ? * 1', 7 * DAY_MS],
  ['0 0 */1 * 1', 7 * DAY_MS],
  ['0 0 1 * */1', 31 * DAY_MS],
  ['0 0 1 * 1', 7 * DAY_MS],
  ['0 0 29 2 *', 1461 * DAY_MS],
  ['0 6,18 * * *, @weekly', 7 * DAY_MS],
  ['0,30 * * * *, @daily', HOUR_MS],
  ['0 6,18 * * *, 0 7,19 * * *', Infinity],
  ['0 0 30 2 *', Infinity],
  ['@never', Infinity],
  ['@daily,@weekly', null],
  ['@daily, @fortnightly', null],
  ['61 * * * *', null],
  ['*/0 * * * *', null],
  ['30 0 0 * * *', null],
  ['0 0 * * * 2027', null],
  ['@everysecond', null],
  ['2027-01-01T00:00:00', null],
  ['constructor', null],
])('finds the same longest gap of %s on every server', (text, gapMs) => {
  expect(gapsOf(text)).toEqual([gapMs, gapMs, gapMs]);
});

it.each([
  ['0 0 * * 5#2', null, 35 * DAY_MS],
  ['0 0 * * 5L', null, 35 * DAY_MS],
  ['0 0 L * *', null, 31 * DAY_MS],
  ['0 0 15W * *', null, 32 * DAY_MS],
  ['0 0 * * 7', null, 7 * DAY_MS],
  ['0 0 * * 6-7', null, 7 * DAY_MS],
  ['0 0 6 * * * *', null, DAY_MS],
  ['@5minutes', null, 5 * MINUTE_MS],
  ['0 0 */2 * 1', 2 * DAY_MS, 21 * DAY_MS],
])('follows the parser for %s, and does not guess it', (text, robfigMs, gronxMs) => {
  expect(gapsOf(text)).toEqual([robfigMs, gronxMs, null]);
});

it.each([
  ['lxd', null, 'robfig'],
  ['incus', '6.0.4', 'robfig'],
  ['incus', '6.0.5', 'gronx'],
  ['incus', '6.11', 'robfig'],
  ['incus', '6.12', 'gronx'],
  ['incus', '7.0.0', 'gronx'],
  ['incus', null, null],
] as const)('knows the parser of %s %s', (product, serverVersion, parser) => {
  expect(cronParserOf({ product, serverVersion })).toBe(parser);
});

it.each([
  ['0 6,18 * * *, @weekly', 12 * HOUR_MS],
  ['@Daily', undefined],
])('reads the replicator schedule %s by its own rules', (text, gapMs) => {
  expect(parseReplicatorSchedule(text)?.longestGapMs).toBe(gapMs);
});

it.each([
  ['@daily', 27 * HOUR_MS],
  ['@daily, 0 6 * * *', 6 * HOUR_MS],
  // The Unix epoch is a Thursday.
  ['0 0 * * 5#2', 8 * DAY_MS],
  ['@startup', null],
])('estimates the next run of %s', (text, atMs) => {
  expect(parseSnapshotSchedule(text, 'gronx')?.nextRunMs(3 * HOUR_MS, 5 * HOUR_MS)).toBe(atMs);
});
