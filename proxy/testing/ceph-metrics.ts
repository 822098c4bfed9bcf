import type { CephRound } from '../core/cluster/ceph/managers.ts';
import { parseCephMetrics } from '../core/cluster/ceph/metrics.ts';
import { err, ok } from '../core/util/result.ts';

export type CephScene = {
  /** By default, that of the worst check. It is lower if checks are muted. */
  status?: number;
  /** The counter of collections. Old releases have none. */
  count?: number | null;
  /** The names of the pools that are erasure-coded. */
  erasure?: string[];
  checks?: Record<string, 'HEALTH_WARN' | 'HEALTH_ERR'>;
  /** Overrides metrics of the pools, which are healthy by default. */
  pools?: Record<string, Record<string, number>>;
  /** The hosts whose OSD is down. */
  down?: string[];
};

const HEALTHY = {
  pg_total: 8,
  pg_active: 8,
  pg_clean: 8,
  pg_stale: 0,
  pg_degraded: 0,
  pg_undersized: 0,
  pool_stored: 100,
  pool_max_avail: 1000,
  pool_quota_bytes: 0,
};

export const DEGRADED = { pg_clean: 0, pg_degraded: 8, pg_undersized: 8 };

/** Returns a response in the form of Ceph 16's `prometheus` module. */
export function cephMetrics(scene: CephScene = {}): string {
  const { checks = {}, pools = { remote: {} }, down = [], erasure = [], count = null } = scene;
  const severities = Object.values(checks);
  const { status = severities.includes('HEALTH_ERR') ? 2 : Math.min(1, severities.length) } = scene;
  return [
    '# TYPE ceph_health_status untyped',
    `ceph_health_status ${status}.0`,
    ...(count === null
      ? []
      : [`ceph_prometheus_collect_duration_seconds_count{method="get_health"} ${count}.0`]),
    'ceph_health_detail{name="MON_DISK_LOW",severity="HEALTH_WARN"} 0.0',
    ...Object.entries(checks).map(
      ([name, severity]) => `ceph_health_detail{name="${name}",severity="${severity}"} 1.0`,
    ),
    ...Object.entries(pools).flatMap(([name, own], id) => [
      `ceph_pool_metadata{pool_id="${id}",name="${name}",type="${erasure.includes(name) ? 'erasure' : 'replicated'}"} 1.0`,
      ...Object.entries({ ...HEALTHY, ...own }).map(
        ([metric, value]) => `ceph_${metric}{pool_id="${id}"} ${value}.0`,
      ),
    ]),
    ...['node-1', 'node-2', 'node-3'].flatMap((host, id) => [
      `ceph_osd_metadata{ceph_daemon="osd.${id}",hostname="${host}.example.org"} 1.0`,
      `ceph_osd_up{ceph_daemon="osd.${id}"} ${down.includes(host) ? 0 : 1}.0`,
      `ceph_osd_in{ceph_daemon="osd.${id}"} 1.0`,
    ]),
  ].join('\n');
}

/** Takes one scene for each manager. Null stands for a standby manager. */
export function cephResponses(...scenes: (CephScene | null)[]): CephRound['responses'] {
  const responses = scenes.flatMap((scene, index) => {
    const metrics = scene && parseCephMetrics(cephMetrics(scene));
    return metrics === null ? [] : { ...metrics, manager: String(index) };
  });
  return responses.length === 0 ? err('no response') : ok(responses);
}
