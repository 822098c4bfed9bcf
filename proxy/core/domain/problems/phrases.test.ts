import { describe, expect, it } from 'vitest';
import type { Since } from '#core/wire/snapshot.ts';
import { MINUTE, NOW_MS, SECOND, memberRow, online } from '../testing/snapshots.ts';
import { earliestSince, durationSuffix, nameList } from './phrases.ts';

describe('nameList', () => {
  it.each([
    [[], ''],
    [['a'], 'a'],
    [['a', 'b'], 'a and b'],
    [['a', 'b', 'c'], 'a, b and c'],
    [['a', 'b', 'c', 'd'], 'a, b and 2 others'],
    [['a', 'b', 'c', 'd', 'e'], 'a, b and 3 others'],
  ])('formats %j', (names, words) => {
    expect(nameList(names)).toBe(words);
  });
});

/** Creates one member for each status age, in ms. */
const lastingFor = (...ages: number[]) =>
  memberRow(ages.length, (name, number) =>
    online(name, [], { statusSince: { atMs: NOW_MS - (ages[number - 1] ?? 0), witnessed: true } }),
  );
type Dated = { server_name: string; statusSince: Since };
const since = (member: Dated): Since => member.statusSince;
const unseen = (member: Dated): Since => ({ ...member.statusSince, witnessed: false });

describe('durationSuffix', () => {
  it.each([
    [[4 * MINUTE], ' for 4 min'],
    [[4 * MINUTE, 4 * MINUTE + 20 * SECOND], ' for 4 min'],
    [[9 * SECOND, 4 * MINUTE], ', the longest for 4 min'],
    [[], ''],
    [[999], ''],
    [[SECOND, 0], ', the longest for 1 s'],
  ])('formats the ages %j ms', (ages, words) => {
    expect(durationSuffix(lastingFor(...ages), since, NOW_MS)).toBe(words);
  });

  it('adds "at least" if the start was not observed', () => {
    expect(durationSuffix(lastingFor(MINUTE), unseen, NOW_MS)).toBe(' for at least 1 min');
    expect(durationSuffix(lastingFor(MINUTE, SECOND), unseen, NOW_MS)).toBe(
      ', the longest for at least 1 min',
    );
  });

  it('adds "at least" only if a longest duration has an unobserved start', () => {
    const firstUnseen = (member: Dated): Since =>
      member.server_name === 'node-1' ? unseen(member) : since(member);
    expect(durationSuffix(lastingFor(MINUTE, MINUTE), firstUnseen, NOW_MS)).toBe(' for at least 1 min');
    expect(durationSuffix(lastingFor(SECOND, MINUTE), firstUnseen, NOW_MS)).toBe(', the longest for 1 min');
  });
});

it('earliestSince returns the earliest start among members', () => {
  expect(earliestSince(lastingFor(SECOND, MINUTE), since)?.atMs).toBe(NOW_MS - MINUTE);
  expect(earliestSince([], since)).toBeUndefined();
});
