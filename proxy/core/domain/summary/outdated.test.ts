import { expect, it } from 'vitest';
import { CLUSTER } from '../problems/kind.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { predatesOutage } from './outdated.ts';

it('rejects availability that was computed before a quorum loss ended', () => {
  const lost = [problemInterval('quorum-lost', CLUSTER, 10_000, 30_000, { level: 'critical' })];
  expect([0, 20_000, 30_000].map((atMs) => predatesOutage(atMs, lost))).toEqual([true, true, false]);
});

it('applies the outage of a member only to that member', () => {
  const down = [problemInterval('offline', 'node-1', 10_000, null)];
  expect(['node-1', 'node-2', undefined].map((name) => predatesOutage(0, down, name))).toEqual([
    true,
    false,
    false,
  ]);
});
