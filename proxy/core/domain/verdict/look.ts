/**
 * Chooses how a status looks. A cluster that does not respond has the level `unknown`, because Rollcall cannot see its
 * instances. Once an incident confirms that outage, it looks like the fault that it is.
 */

import type { BriefingItem, ProblemSummary } from '#core/wire/briefing.ts';
import type { Incident, Problem } from '#core/wire/incident.ts';
import type { Level } from '#core/wire/verdict.ts';
import { UNREACHABLE_KEY, isMemberOutage } from '../problems/record.ts';
import { CLUSTER_RANK } from './attention.ts';

export type Look = Level | 'unreachable';

/** `isConfirmed` is whether an incident includes an outage of the whole cluster. */
export const lookOf = (level: Level, isConfirmed: boolean): Look =>
  level === 'unknown' && isConfirmed ? 'unreachable' : level;

/** The level whose colors a look takes. */
export const toneOf = (look: Look): Level => (look === 'unreachable' ? 'critical' : look);

/** Whether no server of the cluster responds. For a standalone server, that is an outage of its only member. */
export const isTotalOutage = (problem: Pick<Problem, 'key' | 'subject'>, level: Level | 'notice'): boolean =>
  level === 'unknown' && (problem.key === UNREACHABLE_KEY || isMemberOutage(problem));

const isConfirmedOutage = ({ standing }: Pick<BriefingItem, 'standing'>): boolean =>
  standing?.outage === 'unreachable' && standing.unconfirmed === undefined;

export const lookOfProblem = (problem: Pick<ProblemSummary, 'level' | 'standing'>): Look =>
  lookOf(problem.level, isConfirmedOutage(problem));

/** `problems` are those of the cluster's summary, or its briefing. */
export const lookOfCluster = (cluster: {
  level: Level;
  problems?: readonly Pick<BriefingItem, 'standing'>[];
}): Look => lookOf(cluster.level, (cluster.problems ?? []).some(isConfirmedOutage));

/** Whether an outage of the whole cluster is among these problems of an incident. */
export const includesTotalOutage = (
  problems: readonly Pick<Problem, 'key' | 'subject' | 'severity'>[],
): boolean => problems.some((problem) => isTotalOutage(problem, problem.severity));

/** While an incident's severity is unknown, only its open problems tell why. The cluster may be back, but not trust Rollcall. */
export const isUnreachableIncident = ({
  problems,
  currentSeverity,
}: Pick<Incident, 'problems' | 'currentSeverity'>): boolean =>
  includesTotalOutage(
    currentSeverity === 'unknown' ? problems.filter(({ endedAtMs }) => endedAtMs === null) : problems,
  );

export const worstFirst = (a: Look, b: Look): number => CLUSTER_RANK[toneOf(b)] - CLUSTER_RANK[toneOf(a)];

/** The look of several clusters together. Undefined if there are none. */
export const worstLook = (clusters: readonly Parameters<typeof lookOfCluster>[0][]): Look | undefined =>
  clusters.map(lookOfCluster).toSorted(worstFirst)[0];
