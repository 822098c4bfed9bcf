/** Finds the members that run out of memory when healing starts instances on them. */
import type { Overload } from '../../wire/resilience.ts';
import { memoryNeededBy } from '../placement/memory.ts';
import type { PlacementInstance } from '../placement/types.ts';
import type { IndexedCluster } from './cluster.ts';
import type { Distribution } from './distribution.ts';
import type { Move } from './moves.ts';

/** An instance that may start on one of `targets`. `isCertain` is false if it may not start at all. */
export type Arrival = { move: Move; targets: readonly string[]; isCertain: boolean };

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** Returns the worst case for each member, highest first. */
export function findOverloads(
  arrivals: readonly Arrival[],
  { maxMovesTo }: Distribution,
  cluster: IndexedCluster,
): Overload[] {
  const groups = [...Map.groupBy(arrivals, ({ targets }) => targets)];
  const sizeOf = createSizeLookup();
  const overloads = cluster.members.flatMap(({ server_name: member, memory }): Overload[] => {
    if (memory === null || memory.totalBytes <= 0) return [];
    const fixed: number[] = [];
    const counted: number[] = [];
    let isCertain = cluster.hasScriptlet !== null;
    for (const [targets, group] of groups) {
      if (!targets.includes(member)) continue;
      for (const arrival of group) {
        isCertain &&= arrival.isCertain && targets.length === 1;
        (arrival.move.isForced ? fixed : counted).push(sizeOf(arrival.move.instance, memory.totalBytes));
      }
    }
    const freeBytes = Math.max(0, memory.totalBytes - memory.usedBytes);
    const largest = [...Float64Array.from(counted).toSorted().toReversed().subarray(0, maxMovesTo(member))];
    const neededBytes = sum(fixed) + sum(largest);
    if (neededBytes <= freeBytes) return [];
    return [{ member, share: (memory.usedBytes + neededBytes) / memory.totalBytes, isCertain }];
  });
  return overloads.toSorted((a, b) => b.share - a.share);
}

/** Parses each limit once instead of once per target. Only a percentage depends on the target. */
function createSizeLookup(): (instance: PlacementInstance, hostBytes: number) => number {
  const sizes = new Map<PlacementInstance, number>();
  return (instance, hostBytes) => {
    const cached = sizes.get(instance);
    if (cached !== undefined) return cached;
    const bytes = memoryNeededBy(instance, hostBytes) ?? 0;
    if (instance.expanded_config['limits.memory']?.endsWith('%') !== true) sizes.set(instance, bytes);
    return bytes;
  };
}
