import { expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { memberOutagesOf } from '../account/member-outages.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { nameAt, underLastNames } from './renames.ts';

const RENAME = { atMs: 100, before: 'a', after: 'b' };
const outagesOf = (member: string, problems: ProblemRecord[]): (number | null)[][] =>
  memberOutagesOf(member, underLastNames(problems, [RENAME])).map(({ span }) => [
    span.startedAtMs,
    span.endedAtMs,
  ]);

it('follows several renames in both directions', () => {
  const renames = [RENAME, { atMs: 200, before: 'b', after: 'c' }];
  expect([99, 100, 200].map((atMs) => nameAt(renames, 'a', 0, atMs))).toEqual(['a', 'b', 'c']);
  expect([99, 100, 200].map((atMs) => nameAt(renames, 'c', 300, atMs))).toEqual(['a', 'b', 'c']);
});

it('follows members that swap their names', () => {
  const renames = [RENAME, { atMs: 100, before: 'b', after: 'a' }];
  expect(['a', 'b'].map((name) => nameAt(renames, name, 0, 200))).toEqual(['b', 'a']);
});

it('keeps each outage with its machine when names are used again', () => {
  const problems = [
    problemInterval('offline', 'b', 10, 20),
    problemInterval('offline', 'a', 30, 40),
    problemInterval('offline', 'b', 110, 120),
    problemInterval('offline', 'a', 130, 140),
  ];
  expect(outagesOf('b', problems)).toEqual([
    [30, 40],
    [110, 120],
  ]);
  expect(outagesOf('a', problems)).toEqual([[130, 140]]);
});

it('counts an outage once if the member is renamed during it', () => {
  const problems = [
    problemInterval('offline', 'a', 30, null, { end: { atMs: 100, outcome: 'removed' } }),
    problemInterval('offline', 'b', 30, 150, { seenAtMs: 100 }),
  ];
  expect(outagesOf('b', problems)).toEqual([[30, 150]]);
});

it('does not give the past of a removed machine to its renamed replacement', () => {
  const renames = [{ ...RENAME, namesakeRemovedAtMs: 50 }];
  expect([49, 50].map((atMs) => nameAt(renames, 'a', atMs, 200))).toEqual(['a', 'b']);
  expect([49, 50].map((atMs) => nameAt(renames, 'b', 200, atMs))).toEqual([null, 'a']);
});
