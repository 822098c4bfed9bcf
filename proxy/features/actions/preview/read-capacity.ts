/** Fetches the capacity data for a preview, which takes one request per member or instance. */

import { z } from 'zod';
import { isReadingFresh } from '#core/domain/freshness.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { NO_LOCATION, isStandalone } from '#core/domain/members/standalone.ts';
import { isRunning, poolsOf } from '#core/domain/placement/instance.ts';
import { memoryNeededBy, placementMemoryOf } from '#core/domain/placement/memory.ts';
import type { PlacementInstance, PlacementMember } from '#core/domain/placement/types.ts';
import { memberMemoryOf } from '#core/domain/resources/member-memory.ts';
import { listOf } from '#core/lxd/read/read.ts';
import { createSemaphore } from '#core/lxd/semaphore.ts';
import type { Action } from '#core/wire/action.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { at } from '../requests.ts';
import type { Context } from './findings.ts';

/** Resolves to null if the request fails. */
export type Read = <T>(path: string, schema: z.core.$ZodType<T>) => Promise<T | null>;

export const MAX_CONCURRENT_READS = 4;
/** Memory usage is fetched for at most this many instances. The preview lists the others as unchecked. */
const MAX_USAGE_READS = 200;

const Pool = z.object({ status: z.string() });
const amount = z.number().nullable().catch(null);
const Resources = z.object({
  cpu: z.object({ total: z.number() }),
  memory: z.object({
    total: z.number(),
    used: z.number(),
    hugepages_total: amount,
    hugepages_used: amount,
    nodes: listOf(z.object({ used: amount })),
  }),
});
const HostState = z.object({
  sysinfo: z.object({ total_ram: amount, free_ram: amount, shared_ram: amount }),
});
const InstanceState = z.object({ memory: z.object({ usage: z.number().positive() }) });

function limitConcurrency(read: Read): Read {
  const turns = createSemaphore(MAX_CONCURRENT_READS);
  return async (path, schema) => {
    await turns.acquire();
    return read(path, schema).finally(() => turns.release());
  };
}

export function readMembers(
  unlimited: Read,
  action: Action,
  instances: readonly PlacementInstance[],
  affected: readonly PlacementInstance[],
  { snapshot, nowMs }: Pick<Context, 'snapshot' | 'nowMs'>,
): Promise<PlacementMember[]> {
  const read = limitConcurrency(unlimited);
  const subject = 'member' in action ? action.member : 'to' in action ? action.to : null;
  const usedPools = [...new Set(affected.flatMap(poolsOf))];
  const isInvolved = ({ server_name: name }: Member): boolean =>
    name === subject || action.kind === 'evacuate' || affected.some(({ location }) => location === name);

  return Promise.all(
    snapshot.members.map(async (member): Promise<PlacementMember> => {
      const { server_name: name, status, probe, vitals } = member;
      // Skip members that are down, because a request to one takes 10 s to fail.
      const isReadable =
        affected.length > 0 && isInvolved(member) && status !== 'Offline' && probe.state !== 'silent';
      const isFresh = isReadingFresh(vitals.resourcesAtMs, snapshot.rings.resources, nowMs);
      // The actions certificate may see the VMs that the monitoring certificate cannot.
      const polled =
        isFresh && vitals.memory?.guestRam !== 'missing' ? placementMemoryOf(vitals.memory) : null;
      const target = isStandalone(snapshot) ? NO_LOCATION : name;
      const [resources, state, ...pools] = await Promise.all([
        isReadable && polled === null ? read(at`resources?target=${target}`, Resources) : null,
        isReadable && polled === null ? read(at`cluster/members/${target}/state`, HostState) : null,
        ...usedPools.map((pool) =>
          isReadable ? read(at`storage-pools/${pool}?target=${target}`, Pool) : null,
        ),
      ]);
      return {
        ...member,
        cpuThreads: resources?.cpu.total ?? vitals.cpuThreads,
        memory:
          resources === null
            ? polled
            : placementMemoryOf(
                memberMemoryOf({
                  resources: resources.memory,
                  sysinfo: state?.sysinfo ?? null,
                  instances: () => instances.filter(({ location }) => location === name),
                }),
              ),
        unavailablePools: usedPools.filter((_pool, index) => pools[index]?.status === 'Unavailable'),
      };
    }),
  );
}

/**
 * Adds the current memory usage to each running instance that will move and has no memory limit. `/state` is read
 * only for an instance without a monitored figure, because it counts caches and can make the server measure disks.
 */
export function withMemoryUsage(
  unlimited: Read,
  action: Action,
  instances: readonly PlacementInstance[],
  affected: ReadonlySet<PlacementInstance>,
  usage: () => readonly InstanceUsage[],
): Promise<PlacementInstance[]> {
  const read = limitConcurrency(unlimited);
  const staysInPlace = 'instances' in action || (action.kind === 'evacuate' && action.mode === 'stop');
  const unsized = [...affected].filter(
    (each) => !staysInPlace && isRunning(each) && memoryNeededBy(each, 0) === null,
  );
  const readings = new Map(
    unsized.length === 0 ? [] : usage().map((each) => [instanceId(each), each.memoryBytes]),
  );
  const monitored = new Map(unsized.map((each) => [each, readings.get(instanceId(each)) ?? null]));
  const measured = new Set(unsized.filter((each) => monitored.get(each) === null).slice(0, MAX_USAGE_READS));
  return Promise.all(
    instances.map(async (instance) => {
      const memoryUsageBytes = monitored.get(instance) ?? null;
      if (memoryUsageBytes !== null) return { ...instance, memoryUsageBytes };
      if (!measured.has(instance)) return instance;
      const state = await read(
        at`instances/${instance.name}/state?project=${instance.project}`,
        InstanceState,
      );
      return state === null ? instance : { ...instance, memoryUsageBytes: state.memory.usage };
    }),
  );
}
