/** Adds to a member's metrics what only the metrics of its instances show. */

import { UNKNOWN, instanceId } from '../../domain/instances/instance.ts';
import { reservedBytesOf } from '../../domain/resources/file-systems.ts';
import { poolMetricsOf, poolSpacesOf } from '../../domain/resources/pools.ts';
import type { StoragePool } from '../../wire/detail.ts';
import type { MemberMetrics, PoolSpace } from '../../wire/member-metrics.ts';
import type { MonitoredInstance } from '../../wire/placement.ts';
import { volumesOn } from './instance-disks.ts';
import { type MemberCounters, WITH_PROCESSES, usedBytes } from './instance-usage.ts';

/** Returns the memory that a member's instances occupy on their host, or undefined if any figure is missing. */
function hostMemoryOf(reading: MemberCounters, listed: readonly MonitoredInstance[]): number | undefined {
  const running = new Map(reading.counters);
  for (const instance of listed) {
    const status = instance.lastKnown?.status ?? instance.status;
    if (!WITH_PROCESSES.has(status) && status !== UNKNOWN) running.delete(instanceId(instance));
    else if (!running.has(instanceId(instance))) return undefined;
  }
  let sum = 0;
  for (const { isVm, memoryTotalBytes: total, memoryAvailableBytes: available } of running.values()) {
    // The host also backs the cache of a guest.
    const bytes = isVm ? total : usedBytes(total, available);
    if (bytes === null) return undefined;
    sum += bytes;
  }
  return sum;
}

/** `listed` are those of the member's instances that the client certificate can list, which may be none. */
export function withInstanceFigures(
  vitals: MemberMetrics,
  reading: MemberCounters,
  listed: readonly MonitoredInstance[],
  pools: readonly StoragePool[] | null,
  isListWhole: boolean,
): MemberMetrics {
  const withReserve = (space: PoolSpace): PoolSpace => {
    // Only with these drivers do the containers share the pool's file system.
    const driver = pools?.find(({ name }) => name === space.name)?.driver;
    if (driver !== 'dir' && driver !== 'btrfs') return space;
    const volumes = listed.flatMap((each) =>
      volumesOn(space.name, each, reading.counters.get(instanceId(each))),
    );
    const reservedBytes = reservedBytesOf(space, volumes);
    return reservedBytes === undefined ? space : { ...space, reservedBytes };
  };
  const { memory } = vitals;
  // A list of all projects reveals each instance that the metrics lack.
  const isSummable = isListWhole || reading.hasAllProjects;
  // Only this figure tells the ZFS cache from memory that is needed.
  const instanceBytes =
    isSummable && pools?.some(({ driver }) => driver === 'zfs') ? hostMemoryOf(reading, listed) : undefined;
  return {
    ...vitals,
    ...poolMetricsOf(poolSpacesOf(vitals).map(withReserve)),
    ...(memory && instanceBytes !== undefined && { memory: { ...memory, instanceBytes } }),
  };
}
