/** The rules for OOM kills, and for the memory and the file systems of an instance. */

import { RECOVERED } from '#core/domain/problems/recovery.ts';
import { isLimitedBy } from '#core/domain/resources/file-systems.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { OOM_RETENTION_MS, diskShare, guestMemoryShare } from '../state/instance-usage.ts';
import {
  type MetricInput,
  type MetricResult,
  type MetricSources,
  createMetricSensor,
} from './metric-sensor.ts';
import { createMountSensor } from './mount-sensor.ts';
import type { Sensor, Sensors } from './sensor.ts';
import { compareWithThreshold } from './threshold.ts';

function memoryRule(input: MetricInput): MetricResult {
  const { instance, counters, config } = input;
  // Such a container reports the host's memory, which `memory-full` covers.
  if (instance.type === 'container' && (instance.limits?.memory === undefined || instance.limits.softMemory))
    return { outcome: 'unmonitored' };
  return compareWithThreshold(guestMemoryShare(counters), config.instanceMemoryThreshold, input);
}

function rootRule(input: MetricInput): MetricResult {
  const { instance, member, counters, config } = input;
  const { rootDisk } = counters;
  const result = compareWithThreshold(diskShare(rootDisk), config.instanceDiskThreshold, input);
  if (result === RECOVERED || rootDisk === undefined || instance.type !== 'container') return result;
  const pool =
    member && poolSpacesOf(member.vitals).find(({ name }) => name === instance.placement?.rootPool);
  if (pool === undefined) return 'unobserved';
  // `pool-full` reports the pool once for all of its instances.
  return isLimitedBy(pool, rootDisk) ? { outcome: 'superseded' } : result;
}

function createDiskSensor(sources: MetricSources): Sensor {
  // A stop frees an instance's memory, but not its disk.
  const readRoots = createMetricSensor('instance-disk-full', sources, rootRule, { outlastsStop: true });
  const readMounts = createMountSensor(sources);
  return (snapshot, config) => {
    const [roots, mounts] = [readRoots(snapshot, config), readMounts(snapshot, config)];
    return {
      symptoms: [...roots.symptoms, ...mounts.symptoms],
      recovery: (problem) => (problem.params.path === undefined ? roots : mounts).recovery(problem),
    };
  };
}

function oomRule({ counters, reading }: MetricInput, [first, second]: readonly number[]): MetricResult {
  if (first !== undefined)
    return { since: { atMs: first, witnessed: true }, isConfirmed: second !== undefined };
  if (counters.oomKills === null) return 'unobserved';
  return reading.atMs - reading.sinceMs >= OOM_RETENTION_MS ? RECOVERED : 'recovering';
}

export const createUsageSensors = (sources: MetricSources): Sensors => ({
  'oom-kills': createMetricSensor('oom-kills', sources, (input) => {
    // A restart, for example with a higher limit, makes the earlier kills irrelevant.
    const startedAtMs = input.instance.lastUsedAtMs ?? 0;
    return oomRule(
      input,
      sources.usage.oomKillTimes(input.instance).filter((atMs) => atMs >= startedAtMs),
    );
  }),
  'instance-memory-full': createMetricSensor('instance-memory-full', sources, memoryRule),
  'instance-disk-full': createDiskSensor(sources),
});
