import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { lookOfCluster, lookOfProblem } from '~domain/verdict/look.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
import { LEVEL_STYLES } from './levels.ts';

export type ClusterStyle = { label: string; shape: StatusShapeKind };

export const styleOfProblem = (problem: ProblemSummary): ClusterStyle => LEVEL_STYLES[lookOfProblem(problem)];

export const styleOfCluster = (cluster: Pick<ClusterSummary, 'level' | 'problems'>): ClusterStyle =>
  LEVEL_STYLES[lookOfCluster(cluster)];
