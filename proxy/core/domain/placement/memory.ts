/**
 * Checks whether each target member has enough free memory for the instances that move to it. LXD and Incus
 * do not check this.
 */

import type { Instance } from '#core/wire/instance.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import { instanceLabel } from '../instances/instance.ts';
import { nameList } from '../problems/phrases.ts';
import { parseByteSize } from '../resources/byte-size.ts';
import { isTrue, isVirtualMachine } from './instance.ts';
import type {
  MemoryShortfall,
  PlacementInstance,
  PlacementMemory,
  PlacementState,
  Plan,
  PlannedInstance,
  StringMap,
} from './types.ts';

const VM_DEFAULT_BYTES = 1024 ** 3;

export type SizedInstance = Pick<PlacementInstance, 'type' | 'expanded_config' | 'memoryUsageBytes'>;

export const memoryConfigOf = ({ limits }: Pick<Instance, 'limits'>): StringMap => ({
  ...(limits?.memory && { 'limits.memory': limits.memory }),
  ...(limits?.hugePages && { 'limits.memory.hugepages': 'true' }),
});

export const usesHugePages = (instance: SizedInstance): boolean =>
  isVirtualMachine(instance) && isTrue(instance.expanded_config['limits.memory.hugepages']);

/** Returns null if the usage is unknown. */
export const placementMemoryOf = (memory: MemberMetrics['memory']): PlacementMemory | null =>
  memory === null || memory.usedBytes === null ? null : { ...memory, usedBytes: memory.usedBytes };

/** A VM with huge pages takes all its RAM from the reserved pages, which no other instance can use. */
export const memorySupplyOf = (
  memory: PlacementMemory,
  hugePages: boolean,
): { totalBytes: number; usedBytes: number } =>
  hugePages ? (memory.hugePages ?? { totalBytes: 0, usedBytes: 0 }) : memory;

type MemoryNeed = { bytes: number; basis: 'limit' | 'default' | 'usage' };

/**
 * Returns the instance's memory limit, falling back to the VM default or the current usage. A percentage
 * limit is relative to `hostBytes`. Returns null if the size is unknown.
 */
export function memoryNeedOf(instance: SizedInstance, hostBytes: number | null): MemoryNeed | null {
  const limit = instance.expanded_config['limits.memory'] ?? '';
  const [, percent] = /^([\d.]+)\s*%$/.exec(limit) ?? [];
  if (percent !== undefined)
    return hostBytes === null ? null : { bytes: Number(percent) * (hostBytes / 100), basis: 'limit' };
  const bytes = parseByteSize(limit);
  if (bytes !== undefined) return { bytes, basis: 'limit' };
  if (isVirtualMachine(instance)) return { bytes: VM_DEFAULT_BYTES, basis: 'default' };
  return instance.memoryUsageBytes === undefined
    ? null
    : { bytes: instance.memoryUsageBytes, basis: 'usage' };
}

export const memoryNeededBy = (instance: SizedInstance, hostBytes: number): number | null =>
  memoryNeedOf(instance, hostBytes)?.bytes ?? null;

/** Adds what running instances may use. A partial sum is a useful lower bound, but a sum of nothing would read as idle. */
export const committedBytesOf = (needs: readonly (number | null)[]): number | null =>
  needs.length > 0 && needs.every((bytes) => bytes === null) ? null : sum(needs.map((bytes) => bytes ?? 0));

const runsAfterwards = ({ outcome }: PlannedInstance): boolean =>
  ['restarts', 'starts', 'live-migrates'].includes(outcome);

/** An instance that is started without moving needs memory on its current member. */
const destinationsOf = ({ possibleTargets, outcome, instance }: PlannedInstance): readonly string[] =>
  possibleTargets.length === 0 && outcome === 'starts' ? [instance.location] : possibleTargets;

export function checkMemory(
  plans: readonly PlannedInstance[],
  state: PlacementState,
  maxUncertainMoves: (member: string) => number = () => 0,
): Pick<Plan, 'memoryShortfalls' | 'limits'> {
  const running = plans.filter((plan) => runsAfterwards(plan) && destinationsOf(plan).length > 0);
  const memoryShortfalls: MemoryShortfall[] = [];
  const unread: string[] = [];
  for (const { server_name: member, memory } of state.members) {
    const arriving = running.filter((plan) => destinationsOf(plan).includes(member));
    if (arriving.length === 0) continue;
    if (memory === null) {
      unread.push(member);
      continue;
    }
    for (const [hugePages, group] of Map.groupBy(arriving, ({ instance }) => usesHugePages(instance))) {
      const sizesOf = (isCertain: boolean): number[] =>
        group
          .filter((plan) => (destinationsOf(plan).length === 1) === isCertain)
          .map(({ instance }) => memoryNeededBy(instance, memory.totalBytes) ?? 0);
      const certainBytes = sum(sizesOf(true));
      const largest = sizesOf(false).toSorted((a, b) => b - a);
      const neededBytes = certainBytes + sum(largest.slice(0, maxUncertainMoves(member)));
      const { totalBytes, usedBytes } = memorySupplyOf(memory, hugePages);
      const freeBytes = totalBytes - usedBytes;
      if (neededBytes > freeBytes)
        memoryShortfalls.push({
          member,
          neededBytes,
          freeBytes,
          isCertain: neededBytes === certainBytes,
          ...(hugePages && { hugePages }),
        });
    }
  }

  const unsized = running.flatMap(({ instance }) =>
    memoryNeededBy(instance, 0) === null ? instanceLabel(instance, state.instances) : [],
  );
  const limits: Plan['limits'] = [];
  if (unread.length > 0)
    limits.push({
      kind: 'free-memory',
      text: `The capacity of ${nameList(unread)} could not be read.`,
      major: false,
    });
  if (unsized.length > 0) {
    const text = `The capacity check leaves out ${nameList(unsized)}: no limit is set and usage is unknown.`;
    limits.push({ kind: 'memory-usage', text, major: false });
  }
  return { memoryShortfalls, limits };
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
