import { expect, it } from 'vitest';
import { cephFaultsOf, poolsAffectedBy } from './ceph.ts';

const MICROCLOUD = {
  pools: [
    { name: 'local', driver: 'zfs' },
    { name: 'remote', driver: 'ceph' },
    { name: 'remote-fs', driver: 'cephfs' },
  ],
};
const WITH_SHARE = { pools: [...MICROCLOUD.pools, { name: 'share', driver: 'cephfs' }] };

function faultsWith(stopped: string, snapshot = MICROCLOUD) {
  const rest = { isDataPool: false, isDegraded: false, isClean: true, isAtLimit: false };
  const pools = ['lxd_remote', 'lxd_cephfs_data', 'lxd_cephfs_meta', 'other'].map((name) => ({
    name,
    isStopped: name === stopped,
    ...rest,
  }));
  return cephFaultsOf({ pools, checks: [], downOsds: [] }, snapshot);
}

it.each([
  [['lxd_cephfs_data', 'lxd_cephfs_meta'], ['remote-fs']],
  [['cephfs.files.meta'], ['remote-fs']],
  [['lxd_remote'], ['remote']],
  [
    ['lxd_remote', 'lxd_cephfs_meta'],
    ['remote', 'remote-fs'],
  ],
  [['other'], ['remote', 'remote-fs']],
])('attributes a fault of %j to %j', (pools, affected) => {
  expect(poolsAffectedBy(pools, MICROCLOUD)).toEqual(affected);
});

it('attributes a fault of CephFS to every storage pool that can be on it', () => {
  expect(poolsAffectedBy(['lxd_cephfs_data'], WITH_SHARE)).toEqual(['remote-fs', 'share']);
});

it.each(['lxd_cephfs_data', 'lxd_cephfs_meta'])('reports stopped I/O in %s', (name) => {
  expect(faultsWith(name)).toEqual([{ condition: 'stopped', pools: [name] }]);
});

it('counts an unknown pool only if a storage pool has no match', () => {
  expect(faultsWith('other')).toEqual([]);
  expect(faultsWith('other', WITH_SHARE)).toHaveLength(1);
});
