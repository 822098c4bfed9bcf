import { expect, test } from 'vitest';
import { hasServerRows } from './server-rows.ts';

const siteOf = (...counts: number[]): { memberCount: number }[] =>
  counts.map((memberCount) => ({ memberCount }));

test('gives each server a row up to twelve servers in total', () => {
  expect(hasServerRows(siteOf(10, 1, 1))).toBe(true);
  expect(hasServerRows(siteOf(10, 2, 1))).toBe(false);
});

test('counts a cluster that was never read as one server', () => {
  expect(hasServerRows(siteOf(11, 0))).toBe(true);
  expect(hasServerRows(siteOf(12, 0))).toBe(false);
});
