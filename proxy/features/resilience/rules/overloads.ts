/** Finds the members that run out of memory when healing starts instances on them. */

import { memoryNeededBy, memorySupplyOf, usesHugePages } from '#core/domain/placement/memory.ts';
import type { Overload } from '../wire/resilience.ts';
import type { IndexedCluster } from './cluster.ts';
import type { Distribution } from './distribution.ts';
import type { Move } from './moves.ts';

/** An instance that may start on one of `targets`. `isCertain` is false if it may not start at all. */
export type Arrival = { move: Move; targets: readonly string[]; isCertain: boolean };

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

const descending = (a: number, b: number): number => b - a;

/** The memory of a group of arrivals. Any number of forced moves can go to one member. */
type Demand = { forcedBytes: number; largestFirst: number[] };

/** Returns the worst case for each member, highest first. */
export function findOverloads(
  arrivals: readonly Arrival[],
  distribution: Distribution,
  cluster: IndexedCluster,
): Overload[] {
  const overloads = [...Map.groupBy(arrivals, ({ move }) => usesHugePages(move.instance))]
    .flatMap(([hugePages, group]) => overloadsOf(group, hugePages, distribution, cluster))
    .toSorted((a, b) => b.share - a.share);
  return [...Map.groupBy(overloads, ({ member }) => member).values()].flatMap((own) => own.slice(0, 1));
}

function overloadsOf(
  arrivals: readonly Arrival[],
  hugePages: boolean,
  { maxMovesTo }: Distribution,
  cluster: IndexedCluster,
): Overload[] {
  const groups = [...Map.groupBy(arrivals, ({ targets }) => targets)].map(([targets, group]) => ({
    targets,
    isCertain: cluster.hasScriptlet !== null && targets.length === 1 && group.every((each) => each.isCertain),
    demandOn: createDemandLookup(group.map(({ move }) => move)),
  }));
  return cluster.members.flatMap(({ server_name: member, memory }): Overload[] => {
    if (memory === null || memory.totalBytes <= 0) return [];
    const arriving = groups.filter(({ targets }) => targets.includes(member));
    const demands = arriving.map(({ demandOn }) => demandOn(memory.totalBytes));
    const count = maxMovesTo(member);
    const largest = demands.flatMap(({ largestFirst }) => largestFirst.slice(0, count)).toSorted(descending);
    const neededBytes = sum(demands.map(({ forcedBytes }) => forcedBytes)) + sum(largest.slice(0, count));
    const { totalBytes, usedBytes } = memorySupplyOf(memory, hugePages);
    const freeBytes = totalBytes - usedBytes;
    if (neededBytes <= Math.max(0, freeBytes)) return [];
    const share = (memory.totalBytes + neededBytes - freeBytes) / memory.totalBytes;
    return [
      {
        member,
        share,
        isCertain: arriving.every(({ isCertain }) => isCertain),
        ...(hugePages && { hugePages }),
      },
    ];
  });
}

/** Sizes the instances once for all targets, unless a limit is a percentage of the target's memory. */
function createDemandLookup(moves: readonly Move[]): (hostBytes: number) => Demand {
  const demandOn = (hostBytes: number): Demand => {
    const sizesOf = (isForced: boolean): number[] =>
      moves
        .filter((move) => move.isForced === isForced)
        .map(({ instance }) => memoryNeededBy(instance, hostBytes) ?? 0);
    return { forcedBytes: sum(sizesOf(true)), largestFirst: sizesOf(false).toSorted(descending) };
  };
  if (moves.some(({ instance }) => instance.expanded_config['limits.memory']?.endsWith('%'))) return demandOn;
  const demand = demandOn(0);
  return () => demand;
}
