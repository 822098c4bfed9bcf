import { expect, it } from 'vitest';
import { vitals } from '../testing/snapshots.ts';
import { findInstancePool, poolMetricsOf } from './pools.ts';

const SPACES = Object.entries({ ceph: 90, scratch: 50, tank: 10 }).map(([name, usedBytes]) => ({
  name,
  usedBytes,
  totalBytes: 100,
}));
const TOTALS = SPACES.map((space) => ({ ...space, driver: null, remote: space.name === 'ceph', members: 1 }));

it.each([
  ['its only one, although others are fuller', ['tank'], 'tank'],
  ['the one with most of them', ['tank', 'scratch'], 'tank'],
  ['a local one before a shared one', ['ceph', 'tank'], 'tank'],
  ['a shared one that holds them all', ['ceph'], 'ceph'],
  ['no other one while theirs is unread', ['unread'], undefined],
  ['the fullest local one without instances', undefined, 'scratch'],
])("as the pool of a member's instances, finds %s", (_title, rootPools, expected) => {
  const metrics = vitals({ ...poolMetricsOf(SPACES), ...(rootPools && { rootPools }) });
  expect(findInstancePool(metrics, TOTALS)?.name).toBe(expected);
});
