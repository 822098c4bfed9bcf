import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { type UsageTrack, packUsage, unpackUsage } from './usage-format.ts';

const track = (name: string, member: string, peaks: UsageTrack['peaks']): UsageTrack => ({
  project: 'default',
  name,
  member,
  columns: new Map(Object.entries({ cpu: [1], memory: [10], total: [99] })),
  peaks,
});
const TRACKS = [track('node-2', 'node-1', [[], []]), track('db', 'node-2', [[50], [3]])];
const RELEASED = '["default","node-2","node-1",[1],[10],[99]]\n["default","db","node-2",[1],[10],[99]]';

test('version 1.6 finds only its own format in a row with peaks', () => {
  expect(inflateRawSync(packUsage(TRACKS)).toString()).toBe(RELEASED);
});

test('a row from version 1.6 has no peaks', () => {
  expect(unpackUsage(deflateRawSync(RELEASED))).toEqual(TRACKS.map((each) => ({ ...each, peaks: [[], []] })));
});

test('a selected track keeps its own peaks', () => {
  expect(unpackUsage(packUsage(TRACKS), { member: 'node-2' })).toEqual([TRACKS[1]]);
});

test('a row with truncated peaks is unreadable', () => {
  expect(unpackUsage(packUsage(TRACKS).subarray(0, -3))).toBeNull();
});

const withNamed = (each: UsageTrack): UsageTrack => ({
  ...each,
  columns: new Map([...each.columns, ['rx', [7, null, 9]], ['of-a-later-version', [4]]]),
});

test('version 1.7 finds its own two streams in a row with named columns', () => {
  const released = packUsage(TRACKS);
  expect(Buffer.from(packUsage(TRACKS.map(withNamed)).subarray(0, released.length))).toEqual(released);
});

test.each([0, 1])('a row keeps its named columns, also unknown ones, with or without peaks (%#)', (index) => {
  const tracks = TRACKS.slice(index, index + 1).map(withNamed);
  expect(unpackUsage(packUsage(tracks))).toEqual(tracks);
});
