import { expect, it } from 'vitest';
import type { Change } from '~wire/change.ts';
import { otherNameOf } from './other-name.ts';

const renamed = (atMs: number, before: string, after: string): Change => ({
  kind: 'member-renamed',
  member: after,
  before,
  after,
  atMs,
  note: null,
  sinceMs: null,
});
const removed = (atMs: number, member: string): Change => ({
  ...renamed(atMs, member, member),
  kind: 'member-removed',
});
const twice = [renamed(20, 'b', 'c'), renamed(10, 'a', 'b'), renamed(20, 'b', 'c')];

it('follows an old name through every rename up to the viewed time', () => {
  expect([15, Infinity].map((atMs) => otherNameOf('a', twice, atMs))).toEqual(['b', 'c']);
});

it('finds the name that a member had before it got this one', () => {
  expect([5, 15].map((atMs) => otherNameOf('c', twice, atMs))).toEqual(['a', 'b']);
});

it('has no other name for an unknown member', () => {
  expect(otherNameOf('x', twice, Infinity)).toBeNull();
});

it('goes by the last member that had the name', () => {
  expect(otherNameOf('a', [...twice, removed(30, 'a')], Infinity)).toBeNull();
  expect(otherNameOf('a', [...twice, removed(5, 'a')], Infinity)).toBe('c');
});
