import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
import type { Level } from '~wire/verdict.ts';
import { LEVEL_STYLES } from './levels.ts';

export type ClusterStyle = { label: string; shape: StatusShapeKind };

const UNREACHABLE: ClusterStyle = { label: 'Unreachable', shape: 'offline' };

export const styleOfProblem = ({ level, standing }: ProblemSummary): ClusterStyle =>
  standing.outage === 'unreachable' ? UNREACHABLE : LEVEL_STYLES[level];

/** The level of an unreachable cluster is unknown. Once it has an incident, it looks like the fault that it is. */
export const styleOfCluster = ({
  level,
  problems = [],
}: {
  level: Level;
  problems?: readonly ProblemSummary[];
}): ClusterStyle =>
  problems.some(({ standing }) => standing.outage === 'unreachable') ? UNREACHABLE : LEVEL_STYLES[level];
