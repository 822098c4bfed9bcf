/** The rules for OOM kills, and for the memory and root disk of an instance. */
import { RECOVERED } from '../../domain/problems/recovery.ts';
import { poolSpacesOf } from '../../domain/resources/pools.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { RootDisk } from '../../lxd/read/metrics.ts';
import type { PoolSpace } from '../../wire/member-metrics.ts';
import { OOM_RETENTION_MS, diskShare, guestMemoryShare } from '../state/instance-usage.ts';
import {
  type MetricInput,
  type MetricResult,
  type MetricSources,
  createMetricSensor,
} from './metric-sensor.ts';
import type { Sensors } from './sensor.ts';

const DEFAULT_THRESHOLD = 0.95;
const DELAY_MS = 5 * MINUTE_MS;
/** A problem ends below this fraction of its threshold. */
const RECOVERY_FACTOR = 0.95;

function compare(used: number | null, threshold: number, input: MetricInput): MetricResult {
  if (used === null) return 'unobserved';
  if (used < threshold * RECOVERY_FACTOR) return RECOVERED;
  const params = { threshold: Math.round(threshold * 1000) / 10 };
  if (used < threshold) return { params, isConfirmed: false };
  const { atMs, sinceMs } = input.reading;
  const since = input.since ?? { atMs, witnessed: atMs > sinceMs };
  return { params, since, isConfirmed: atMs - since.atMs >= DELAY_MS };
}

function memoryRule(input: MetricInput): MetricResult {
  const { instance, counters, config } = input;
  // Such a container reports the host's memory, which `memory-full` covers.
  if (instance.type === 'container' && (instance.limits?.memory === undefined || instance.limits.softMemory))
    return { outcome: 'unmonitored' };
  return compare(guestMemoryShare(counters), config.instanceMemoryThreshold ?? DEFAULT_THRESHOLD, input);
}

/**
 * Without a quota, a container reports the size of its pool. A ZFS dataset reports the pool's free space
 * instead, which is read at another time and therefore compared loosely.
 */
const isLimitedBy = (
  { totalBytes, usedBytes }: PoolSpace,
  { type, size = 0, avail = 0 }: RootDisk,
): boolean =>
  type === 'zfs' ? avail >= (totalBytes - usedBytes) / 2 : Math.abs(size - totalBytes) <= totalBytes / 1000;

function diskRule(input: MetricInput): MetricResult {
  const { instance, member, counters, config } = input;
  const { rootDisk } = counters;
  const result = compare(diskShare(counters), config.instanceDiskThreshold ?? DEFAULT_THRESHOLD, input);
  if (result === RECOVERED || rootDisk === undefined || instance.type !== 'container') return result;
  const pool =
    member && poolSpacesOf(member.vitals).find(({ name }) => name === instance.placement?.rootPool);
  if (pool === undefined) return 'unobserved';
  // `pool-full` reports the pool once for all of its instances.
  return isLimitedBy(pool, rootDisk) ? { outcome: 'superseded' } : result;
}

function oomRule({ counters, reading }: MetricInput, [first, second]: readonly number[]): MetricResult {
  if (first !== undefined)
    return { since: { atMs: first, witnessed: true }, isConfirmed: second !== undefined };
  if (counters.oomKills === null) return 'unobserved';
  return reading.atMs - reading.sinceMs >= OOM_RETENTION_MS ? RECOVERED : 'recovering';
}

export const createUsageSensors = (sources: MetricSources): Sensors => ({
  'oom-kills': createMetricSensor(sources, (input) => {
    // A restart, for example with a higher limit, makes the earlier kills irrelevant.
    const startedAtMs = input.instance.lastUsedAtMs ?? 0;
    return oomRule(
      input,
      sources.usage.oomKillTimes(input.instance).filter((atMs) => atMs >= startedAtMs),
    );
  }),
  'instance-memory-full': createMetricSensor(sources, memoryRule),
  'instance-disk-full': createMetricSensor(sources, diskRule),
});
