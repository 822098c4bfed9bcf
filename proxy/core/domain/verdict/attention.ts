/** The order in which problems get attention: on the wall, in its rotation and its chime, and on the home page. */

import type { ClusterSummary } from '#core/wire/api.ts';
import type { BriefingItem, ProblemSummary } from '#core/wire/briefing.ts';
import type { Level } from '#core/wire/verdict.ts';

/** For clusters without a ranked problem. One without data has little to show, so it follows those with a fault. */
export const CLUSTER_RANK: Readonly<Record<Level, number>> = { critical: 3, degraded: 2, unknown: 1, ok: 0 };

export type Concern<Cluster, Problem> = { cluster: Cluster; problem: Problem };

export const isUnhandled = ({ standing }: ProblemSummary): boolean => standing.handling === null;

/** A cluster that is unreachable has an unknown level, but is at least as serious as a critical one. */
export const seriousnessOf = ({ level, standing }: ProblemSummary): Level =>
  standing.outage === undefined ? level : 'critical';

const sizeOf = ({ standing }: ProblemSummary): number => standing.instances ?? standing.members;

const compare = (a: ProblemSummary, b: ProblemSummary): number =>
  Number(isUnhandled(b)) - Number(isUnhandled(a)) ||
  sizeOf(b) - sizeOf(a) ||
  CLUSTER_RANK[seriousnessOf(b)] - CLUSTER_RANK[seriousnessOf(a)] ||
  // An empty host that is down is more severe than a warning of the same level.
  Math.sign(b.standing.members) - Math.sign(a.standing.members) ||
  (b.sinceMs ?? 0) - (a.sinceMs ?? 0);

/**
 * Sorts the problems of all clusters. Those that nobody has acknowledged or silenced come first, then the larger, the
 * more severe and the newer. A problem never precedes its own cause, or an outage of its whole cluster.
 */
export function inOrderOfAttention<Cluster extends { problems?: readonly ProblemSummary[] }>(
  clusters: readonly Cluster[],
): Concern<Cluster, NonNullable<Cluster['problems']>[number]>[] {
  const all = clusters.flatMap((cluster) =>
    (cluster.problems ?? []).map((problem) => ({ cluster, problem })),
  );
  const [visited, ordered] = [new Set<object>(), new Array<(typeof all)[number]>()];
  const add = (concern: (typeof all)[number]): void => {
    if (visited.has(concern)) return;
    visited.add(concern);
    for (const each of all) {
      const { key, standing } = each.problem;
      const precedes = standing.outage !== undefined || key === concern.problem.standing.cause;
      if (each.cluster === concern.cluster && precedes) add(each);
    }
    ordered.push(concern);
  };
  for (const concern of all.toSorted((a, b) => compare(a.problem, b.problem))) add(concern);
  return ordered;
}

export type RankedFault = BriefingItem & ProblemSummary;

const isRanked = (item: BriefingItem): item is RankedFault => item.standing !== undefined;

/** Returns the faults of one cluster in that order. */
export const rankedFaults = (briefing: readonly BriefingItem[]): RankedFault[] =>
  inOrderOfAttention([{ problems: briefing.filter(isRanked) }]).map(({ problem }) => problem);

/** Leaves out what may be over in a few seconds, and must not take a screen. */
export const confirmedFaults = (briefing: readonly BriefingItem[]): RankedFault[] =>
  rankedFaults(briefing).filter(({ standing }) => standing.unconfirmed === undefined);

/** Sorts clusters by their first problem. The others keep the order of the configuration, with the healthy ones last. */
export function clustersByAttention<Cluster extends Pick<ClusterSummary, 'level' | 'problems'>>(
  clusters: readonly Cluster[],
): Cluster[] {
  const troubled = inOrderOfAttention(clusters).map(({ cluster }) => cluster);
  return [
    ...new Set([...troubled, ...clusters.toSorted((a, b) => CLUSTER_RANK[b.level] - CLUSTER_RANK[a.level])]),
  ];
}

/** Returns the problem that takes a site's wall. That can be an acknowledged one, if it precedes a new one. */
export const leadingConcern = <Each extends Concern<unknown, ProblemSummary>>(
  ordered: readonly Each[],
): Each | undefined => (ordered.some(({ problem }) => isUnhandled(problem)) ? ordered[0] : undefined);
