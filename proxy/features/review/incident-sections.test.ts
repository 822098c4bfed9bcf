import { expect, it } from 'vitest';
import { problemOf } from '../../core/domain/testing/problem-records.ts';
import { MINUTE, NOW_MS } from '../../core/domain/testing/snapshots.ts';
import { problemTable } from './incident-sections.ts';
import { clockOf } from './layout.ts';

it.each([
  [true, '03:12:07 UTC | ongoing'],
  [false, '03:12:07 UTC or earlier | ongoing'],
])('gives the start of a problem as exact only if it was observed: %s', (witnessed, cells) => {
  const problem = { ...problemOf('offline'), since: { atMs: NOW_MS, witnessed } };
  expect(problemTable([problem], clockOf('UTC'), NOW_MS + MINUTE)).toContain(cells);
});
