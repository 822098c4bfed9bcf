import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { type UsageTrack, isReadableUsage, packUsage, unpackUsage } from './usage-format.ts';

const track = (name: string, member: string, peaks: UsageTrack['peaks']): UsageTrack => ({
  project: 'default',
  name,
  member,
  columns: new Map(Object.entries({ cpu: [1], memory: [10], total: [99] })),
  peaks,
});
const TRACKS = [track('node-2', 'node-1', [[], []]), track('db', 'node-2', [[50], [3]])];

test('a row is one table with named columns', () => {
  expect(inflateRawSync(packUsage(TRACKS)).toString().split('\n')).toEqual([
    '["default","node-2","node-1"]\t["default","db","node-2"]',
    '"cpu"\t[1]\t[1]',
    '"memory"\t[10]\t[10]',
    '"total"\t[99]\t[99]',
    '"peak"\t[]\t[40]',
    '"peakMinute"\t[]\t[3]',
  ]);
});

test('a name can contain the separators', () => {
  const tracks = [track('a\t"b"]\n', 'c\t', [[], []])];
  expect(unpackUsage(packUsage(tracks), { member: 'c\t' })).toEqual(tracks);
});

test('a selected track keeps its own peaks', () => {
  expect(unpackUsage(packUsage(TRACKS), { member: 'node-2' })).toEqual([TRACKS[1]]);
});

test('a truncated row is unreadable', () => {
  expect(unpackUsage(packUsage(TRACKS).subarray(0, -3))).toBeNull();
});

const withNamed = (each: UsageTrack): UsageTrack => ({
  ...each,
  columns: new Map([...each.columns, ['rx', [7, null, 9]], ['of-a-later-version', [4]]]),
});

test.each([0, 1])('a row keeps its named columns, also unknown ones, with or without peaks (%#)', (index) => {
  const tracks = TRACKS.slice(index, index + 1).map(withNamed);
  expect(unpackUsage(packUsage(tracks))).toEqual(tracks);
});

test.each([
  ['"cpu"\t[0,-12,null]\t[]', true],
  ['"later-name"\t[1, 2]\t[1e3]', true],
  ['"cpu"\t[9007199254740991]\t[]', true],
  ['"cpu"\t[9007199254740992]\t[]', false],
  ['"cpu"\t[1]', false],
  ['"cpu"\t[1]\t[1]x', false],
  ['"cpu"\t[1,]\t[]', false],
  ['"cpu"\t[01]\t[]', false],
  ['"cpu"\t[1.5]\t[]', false],
  ['"cpu"\t[nul]\t[]', false],
  ['cpu\t[1]\t[]', false],
])('the check agrees with the reader about the line %j', (line, isReadable) => {
  const data = deflateRawSync(`["p","a","m"]\t["p","b","m"]\n"memory"\t[1]\t[2]\n${line}`);
  expect([isReadableUsage(data), unpackUsage(data) !== null]).toEqual([isReadable, isReadable]);
});

test('the check rejects an incomplete owner', () => {
  expect(isReadableUsage(deflateRawSync('["p","a"]\n"cpu"\t[1]'))).toBe(false);
});
