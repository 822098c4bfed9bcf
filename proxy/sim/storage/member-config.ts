import type { SimulatedVersion } from '../versions.ts';
import type { Pool } from './pools.ts';

type MemberConfigKey = Record<'entity' | 'name' | 'key' | 'value' | 'description', string>;

/** Undefined if the pool has no `source`. Only LXD reports the value, so the path is that of its snap. */
function sourceOf({ name, driver, config }: Pool, version: SimulatedVersion): string | undefined {
  if (driver === 'dir') return `/var/snap/lxd/common/lxd/storage-pools/${name}`;
  return version.extensions.includes('storage_remote_drop_source') ? undefined : config['ceph.osd.pool_name'];
}

/** The `member_config` of `GET /1.0/cluster`. */
export const memberConfigOf = (pools: readonly Pool[], version: SimulatedVersion): MemberConfigKey[] =>
  pools.flatMap((pool) => {
    const source = sourceOf(pool, version);
    if (source === undefined) return [];
    return {
      entity: 'storage-pool',
      name: pool.name,
      key: 'source',
      value: version.reportsMemberValues ? source : '',
      description: `"source" property for storage pool "${pool.name}"`,
    };
  });
