/** Adds to a member's metrics what only the metrics of its instances show. */

import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { isRunning } from '#core/domain/placement/instance.ts';
import { committedBytesOf, memoryConfigOf, memoryNeededBy } from '#core/domain/placement/memory.ts';
import { reservedBytesOf } from '#core/domain/resources/file-systems.ts';
import { poolMetricsOf, poolSpacesOf } from '#core/domain/resources/pools.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import type { StoragePool } from '#core/wire/detail.ts';
import type { MemberMetrics, PoolSpace } from '#core/wire/member-metrics.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { volumesOn } from './instance-disks.ts';
import { driverOf, sharesFileSystem } from './instance-sizes.ts';
import { type MemberCounters, WITH_PROCESSES, usedBytes } from './instance-usage.ts';

/** Returns the counters of a member's running instances, or undefined if some may be missing. */
function runningOf(
  reading: MemberCounters,
  listed: readonly MonitoredInstance[] | null,
): InstanceCounters[] | undefined {
  if (listed === null) return reading.hasAllProjects ? [...reading.counters.values()] : undefined;
  const running: InstanceCounters[] = [];
  for (const instance of listed) {
    const status = instance.lastKnown?.status ?? instance.status;
    if (!WITH_PROCESSES.has(status) && status !== UNKNOWN) continue;
    const counters = reading.counters.get(instanceId(instance));
    if (counters === undefined) return undefined;
    running.push(counters);
  }
  return running;
}

/** Returns the memory that a member's instances occupy on their host, or undefined if any figure is missing. */
function hostMemoryOf(
  reading: MemberCounters,
  listed: readonly MonitoredInstance[] | null,
): number | undefined {
  const running = runningOf(reading, listed);
  if (running === undefined) return undefined;
  let sum = 0;
  for (const { isVm, memoryTotalBytes: total, memoryAvailableBytes: available } of running) {
    // The host also backs the cache of a guest.
    const bytes = isVm ? total : usedBytes(total, available);
    if (bytes === null) return undefined;
    sum += bytes;
  }
  return sum;
}

/** `listed` are the member's instances, or null if there is no instance list. */
export function withInstanceFigures(
  vitals: MemberMetrics,
  reading: MemberCounters,
  listed: readonly MonitoredInstance[] | null,
  pools: readonly StoragePool[] | null,
): MemberMetrics {
  const withReserve = (space: PoolSpace): PoolSpace => {
    if (!sharesFileSystem(driverOf(space.name, pools))) return space;
    const volumes = (listed ?? []).flatMap((each) =>
      volumesOn(space.name, each, reading.counters.get(instanceId(each))),
    );
    const reservedBytes = reservedBytesOf(space, volumes);
    return reservedBytes === undefined ? space : { ...space, reservedBytes };
  };
  const { memory } = vitals;
  // Only this figure tells the ZFS cache from memory that is needed.
  const instanceBytes = pools?.some(({ driver }) => driver === 'zfs')
    ? hostMemoryOf(reading, listed)
    : undefined;
  return {
    ...vitals,
    ...poolMetricsOf(poolSpacesOf(vitals).map(withReserve)),
    ...(memory && instanceBytes !== undefined && { memory: { ...memory, instanceBytes } }),
  };
}

/** Adds the memory that the member's running instances may use, if their statuses are known. */
export function withCommittedMemory(
  vitals: MemberMetrics,
  reading: MemberCounters | undefined,
  listed: readonly MonitoredInstance[] | null,
): MemberMetrics {
  const { memory } = vitals;
  if (memory === null || listed === null || listed.some(({ status }) => status === UNKNOWN)) return vitals;
  const needs = listed.filter(isRunning).map((instance) => {
    const counters = reading?.counters.get(instanceId(instance));
    const used = counters ? usedBytes(counters.memoryTotalBytes, counters.memoryAvailableBytes) : null;
    const sized = { type: instance.type, expanded_config: memoryConfigOf(instance) };
    return memoryNeededBy({ ...sized, ...(used !== null && { memoryUsageBytes: used }) }, memory.totalBytes);
  });
  const committedBytes = committedBytesOf(needs);
  return committedBytes === null ? vitals : { ...vitals, memory: { ...memory, committedBytes } };
}

export function withRootPools(vitals: MemberMetrics, listed: readonly MonitoredInstance[]): MemberMetrics {
  const rootPools = [...Map.groupBy(listed, ({ placement }) => placement?.rootPool ?? '')]
    .filter(([pool]) => pool !== '')
    .toSorted(([a, onA], [b, onB]) => onB.length - onA.length || a.localeCompare(b))
    .map(([pool]) => pool);
  return rootPools.length === 0 ? vitals : { ...vitals, rootPools };
}
