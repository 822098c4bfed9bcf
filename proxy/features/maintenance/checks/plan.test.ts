import { expect, it } from 'vitest';
import { storageWarnings } from './plan.ts';

it('warns about a Ceph pool unless the whole cluster has a check', () => {
  const local = { name: 'local', driver: 'zfs' };
  const pools = [local, { name: 'shared', driver: 'cephfs' }];
  expect(storageWarnings(pools)).toEqual([expect.stringContaining('pool shared,')]);
  expect(storageWarnings(pools, [{ member: 'node-1' }])).toHaveLength(1);
  expect(storageWarnings(pools, [{}])).toEqual([]);
  expect(storageWarnings([local])).toEqual([]);
});
