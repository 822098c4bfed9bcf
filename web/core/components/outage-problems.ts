/** Tells the problems of an outage from those that only occurred at the same time. */

import { UNREACHABLE_KEY, UPGRADE_KEY } from '~domain/problems/record.ts';
import type { Problem } from '~wire/incident.ts';
import type { SpanCause } from '~wire/instance-history.ts';
import type { InstanceProblem, InstanceRef } from '~wire/instance-problem.ts';

/** While no member responds, their outages are one problem of the cluster. */
export const isAboutMember = ({ key, subject }: Problem, member: string): boolean =>
  key === UNREACHABLE_KEY || (subject.kind === 'member' && subject.name === member);

export const isAboutUpgrade = ({ key }: Problem): boolean => key === UPGRADE_KEY;

/** An instance that went down with its host has no problem of its own. */
export function isAboutInstance(
  problem: Problem,
  instance: InstanceRef,
  cause: SpanCause | undefined,
): boolean {
  const { kind, name, project = 'default' } = problem.subject;
  if (kind === 'instance') return name === instance.name && project === instance.project;
  return (cause?.kind === 'host' || cause?.kind === 'failed-work') && isAboutMember(problem, cause.member);
}

/** An unwatched instance that failed by itself is part of no incident. */
export const isDownWithMember = (
  status: string,
  problem: Pick<InstanceProblem, 'cause'> | undefined,
): boolean => status === 'Down' && (problem === undefined || problem.cause !== undefined);
