/** The rules for OOM kills, and for the memory and the file systems of an instance. */

import { isWatched } from '../../domain/instances/instance-watch.ts';
import { instanceId } from '../../domain/instances/instance.ts';
import { RECOVERED } from '../../domain/problems/recovery.ts';
import { poolSpacesOf } from '../../domain/resources/pools.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import type { Mount, RootDisk } from '../../lxd/read/metrics.ts';
import type { PoolSpace } from '../../wire/member-metrics.ts';
import type { MonitoredInstance } from '../../wire/placement.ts';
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

function rootRule(input: MetricInput): MetricResult {
  const { instance, member, counters, config } = input;
  const { rootDisk } = counters;
  const result = compare(diskShare(rootDisk), config.instanceDiskThreshold ?? DEFAULT_THRESHOLD, input);
  if (result === RECOVERED || rootDisk === undefined || instance.type !== 'container') return result;
  const pool =
    member && poolSpacesOf(member.vitals).find(({ name }) => name === instance.placement?.rootPool);
  if (pool === undefined) return 'unobserved';
  // `pool-full` reports the pool once for all of its instances.
  return isLimitedBy(pool, rootDisk) ? { outcome: 'superseded' } : result;
}

/** The name of a device of these types means the same on every host. */
const NETWORK_TYPES = /^(?:nfs4?|ceph|cifs|smb3|virtiofs|9p|fuse\.(?:glusterfs|ceph))/;

/** Returns a value that is equal for all mounts of one volume. A VM's own block devices are never shared. */
function volumeOf(instance: MonitoredInstance, { type, device, size }: Mount): string {
  const owner = instance.type === 'container' ? instance.location : instanceId(instance);
  return [NETWORK_TYPES.test(type) ? '' : owner, type, device, size].join(' ');
}

/** Returns the first watched instance that has the volume mounted. It reports the volume for all of them. */
function reporterOf(
  volume: string,
  { instances, usage }: MetricSources,
  { config, reading }: MetricInput,
): MonitoredInstance | undefined {
  return instances.list()?.find((each) => {
    const counters = usage.counters(each.location, reading.atMs)?.counters.get(instanceId(each));
    const isMounted = counters?.mounts?.some((mount) => volumeOf(each, mount) === volume) === true;
    return isMounted && each.status !== 'Stopped' && isWatched(each, config.watch);
  });
}

/** An instance has one problem: that of its root disk, or else that of its fullest other file system. */
function diskRule(input: MetricInput, sources: MetricSources): MetricResult {
  const { instance, member, counters, config } = input;
  const root = rootRule(input);
  if (hasStarted(root) || counters.mounts === undefined || !isWatched(instance, config.watch)) return root;
  const threshold = config.instanceDiskThreshold ?? DEFAULT_THRESHOLD;
  const pools = instance.type === 'container' && member ? poolSpacesOf(member.vitals) : [];
  const fullest = counters.mounts
    .filter((mount) => (diskShare(mount) ?? 0) >= threshold * RECOVERY_FACTOR)
    .filter((mount) => !pools.some((pool) => instance.pools?.includes(pool.name) && isLimitedBy(pool, mount)))
    .toSorted((a, b) => (diskShare(b) ?? 0) - (diskShare(a) ?? 0))
    .find(
      (mount) =>
        instanceId(reporterOf(volumeOf(instance, mount), sources, input) ?? instance) ===
        instanceId(instance),
    );
  const result = fullest && compare(diskShare(fullest), threshold, input);
  return fullest && typeof result === 'object' && 'params' in result
    ? { ...result, params: { ...result.params, path: fullest.path } }
    : root;
}

const hasStarted = (result: MetricResult): boolean => typeof result === 'object' && 'since' in result;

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
  'instance-disk-full': createMetricSensor(sources, (input) => diskRule(input, sources)),
});
