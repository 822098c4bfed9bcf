/** Reads the health of Ceph from the response of a manager's `prometheus` module. */

import type { CephPool, CephReading } from '#core/wire/ceph-reading.ts';

const SAMPLE =
  /^ceph_(health_\w+|pg_\w+|pool_\w+|osd_(?:up|in|metadata)|mgr_status|prometheus_collect_\w+)(?:\{(.*)\})? (\S+)/gm;
const LABEL = /(\w+)="((?:[^"\\]|\\.)*)"/g;
/** Names appear in messages, so anything that is not the name of a health check is dropped. */
const CHECK_NAME = /^[A-Z][A-Z\d_]{0,63}$/;

type Sample = { metric: string; labels: ReadonlyMap<string, string>; value: number };

function samplesOf(text: string): Map<string, Sample[]> {
  const samples = Array.from(text.matchAll(SAMPLE), ([, metric = '', labels = '', value]): Sample => ({
    metric,
    labels: new Map(Array.from(labels.matchAll(LABEL), ([, name = '', content = '']) => [name, content])),
    value: Number(value),
  }));
  return Map.groupBy(samples, ({ metric }) => metric);
}

export type CephMetrics = {
  reading: CephReading;
  /** The manager that was the active one, according to the response. */
  daemon: string;
  /** The number of collections since it became active. Null for a release without that counter. */
  count: number | null;
};

/**
 * The status is current and leaves out muted checks. The severity of a check is that of its first occurrence. A muted
 * warning cannot be recognized beside one that is not muted.
 */
function checksOf(
  status: number,
  failing: readonly { name: string; wasError: boolean }[],
): CephReading['checks'] {
  // Older releases export only the status.
  if (failing.length === 0 && status > 0)
    return [status > 1 ? { name: 'HEALTH_ERR', level: 'error' } : { name: 'HEALTH_WARN', level: 'warning' }];
  const isErrorKnown = failing.some(({ wasError }) => wasError);
  const levelOf = (wasError: boolean): CephReading['checks'][number]['level'] => {
    if (status > 1) return wasError || !isErrorKnown ? 'error' : 'warning';
    return status === 0 || wasError ? 'muted' : 'warning';
  };
  return failing
    .map(({ name, wasError }) => ({ name, level: levelOf(wasError) }))
    .toSorted((a, b) => a.name.localeCompare(b.name));
}

/** Returns null unless the text is from the active manager. A standby manager sends an empty response. */
export function parseCephMetrics(text: string): CephMetrics | null {
  const samples = samplesOf(text);
  const all = (metric: string): Sample[] => samples.get(metric) ?? [];
  const valueOf = (metric: string, label: string, key: string | undefined): number =>
    all(metric).find(({ labels }) => labels.get(label) === key)?.value ?? NaN;
  const status = all('health_status')[0]?.value;
  if (status === undefined || Number.isNaN(status)) return null;

  const pools = all('pool_metadata').map(({ labels }): CephPool => {
    const of = (metric: string): number => valueOf(metric, 'pool_id', labels.get('pool_id'));
    const reaches = (used: string, quota: string): boolean => of(quota) > 0 && of(used) >= of(quota);
    const [total, isStale] = [of('pg_total'), of('pg_stale') > 0];
    return {
      name: labels.get('name') ?? '',
      isDataPool: labels.get('type') === 'erasure' && labels.get('application') !== 'Object',
      // A stale placement group keeps its last state, which is usually active and clean.
      isStopped: of('pg_active') < total || isStale,
      isDegraded: of('pg_degraded') > 0 || of('pg_undersized') > 0,
      isClean: of('pg_clean') === total && !isStale,
      isAtLimit:
        of('pool_max_avail') === 0 ||
        reaches('pool_stored', 'pool_quota_bytes') ||
        reaches('pool_objects', 'pool_quota_objects'),
    };
  });
  const hosts = new Map(
    all('osd_metadata').map(({ labels }) => [labels.get('ceph_daemon'), labels.get('hostname')]),
  );
  const downOsds = all('osd_up')
    .filter(({ value }) => value === 0)
    .map(({ labels }) => labels.get('ceph_daemon'))
    .filter((daemon) => valueOf('osd_in', 'ceph_daemon', daemon) !== 0)
    .map((daemon) => ({ host: hosts.get(daemon) ?? '' }));
  const failing = all('health_detail').flatMap(({ labels, value }) => {
    const name = labels.get('name') ?? '';
    return value > 0 && CHECK_NAME.test(name)
      ? { name, wasError: labels.get('severity') === 'HEALTH_ERR' }
      : [];
  });
  const count = valueOf('prometheus_collect_duration_seconds_count', 'method', 'get_health');
  return {
    reading: { checks: checksOf(status, failing), pools, downOsds },
    daemon:
      all('mgr_status')
        .find(({ value }) => value === 1)
        ?.labels.get('ceph_daemon') ?? '',
    count: Number.isFinite(count) ? count : null,
  };
}
