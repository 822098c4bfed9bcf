/** Orders, limits and filters the list of open instance problems. */

import type { InstanceProblem, InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { DAY_MS } from '../time.ts';
import { compareInstances, instanceId } from './instance.ts';

export const MAX_UNWATCHED_PROBLEMS = 100;

/** Sorts problems of watched instances first, and then newest first. */
export const compareProblems = (a: InstanceProblem, b: InstanceProblem): number =>
  Number(b.watched) - Number(a.watched) || b.since.atMs - a.since.atMs || compareInstances(a, b);

/**
 * Returns the problems of watched instances, followed by the newest problems of the last day among the others.
 * A problem of a watched instance is never dropped, because that would change the verdict.
 */
export function limitProblems(problems: readonly InstanceProblem[], nowMs: number): InstanceProblem[] {
  const sorted = problems.toSorted(compareProblems);
  const notices = sorted.filter(
    ({ watched, kind, since }) => !watched && (kind === 'restart-loop' || nowMs - since.atMs < DAY_MS),
  );
  return [...sorted.filter(({ watched }) => watched), ...notices.slice(0, MAX_UNWATCHED_PROBLEMS)];
}

export function withInstanceProblems(
  snapshot: ClusterSnapshot,
  problems: InstanceProblem[],
): ClusterSnapshot {
  if (problems.length > 0) return { ...snapshot, instanceProblems: problems };
  if (snapshot.instanceProblems === undefined) return snapshot;
  const { instanceProblems: _ended, ...rest } = snapshot;
  return rest;
}

/** Identifies one problem, so that its dismissal does not hide a later problem of the same instance. */
export const problemId = (problem: InstanceRef & Pick<InstanceProblem, 'since'>): string =>
  `${instanceId(problem)}@${problem.since.atMs}`;

/** The keys of `dismissed` are values of `problemId`. */
export function withoutDismissed(
  snapshot: ClusterSnapshot,
  dismissed: ReadonlyMap<string, unknown>,
): ClusterSnapshot {
  const { instanceProblems: all } = snapshot;
  if (all === undefined || dismissed.size === 0) return snapshot;
  const open = all.filter((problem) => !dismissed.has(problemId(problem)));
  return open.length === all.length ? snapshot : withInstanceProblems(snapshot, open);
}

/** Returns an unavailable pool or network of `host` that the instance uses. */
export function missingResource(
  { pools, networks, project }: Instance,
  host: Member | undefined,
): InstanceProblem['needs'] {
  const found = host?.unavailable?.find((resource) =>
    resource.kind === 'pool'
      ? pools?.includes(resource.name)
      : (resource.project ?? project) === project && networks?.includes(resource.name),
  );
  return found && { kind: found.kind, name: found.name };
}
