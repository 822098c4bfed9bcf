/** Counts the instances that an outage interrupts, but that need not come back for it to end. */

import type { AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import { UNAWAITED, countOf, omittedIn, sumByProject, totalOf } from '../instances/instance-lists.ts';
import type { Situation } from '../problems/situation.ts';
import { spanOf } from '../summary/incident-span.ts';
import { isRemoval } from './losses.ts';

const isWorkload = ({ code }: AccountProblem): boolean => code === 'workload-down';

/** Returns the outages of members that ran only such instances. Without any workload, there is no total to complete. */
export function outagesWithoutWorkload(problems: readonly AccountProblem[]): AccountProblem[] {
  const withWorkload = new Set(problems.filter(isWorkload).map(({ subject }) => subject.member));
  if (withWorkload.size === 0) return [];
  return problems.filter((each) => countOf(each, UNAWAITED) > 0 && !withWorkload.has(each.subject.member));
}

/** These groups have no names, so they only add to one of `known` that is in the same state. */
export const groupsOfUnawaited = (
  problems: readonly AccountProblem[],
  known: readonly InstanceGroup[],
): InstanceGroup[] =>
  outagesWithoutWorkload(problems).flatMap((outage): InstanceGroup[] => {
    const state = outage.params.isDaemonOnly === true ? 'probably-running' : 'unknown';
    const isStated = known.some((each) => each.state === state && each.endedAtMs === null);
    if (outage.state !== 'present' || !isStated) return [];
    return [
      {
        state,
        member: outage.subject.member,
        instances: [],
        count: countOf(outage, UNAWAITED),
        ...spanOf(outage),
      },
    ];
  });

/** A workload lists only the instances that must come back. The outage also affects the others that were running. */
export function withUnawaited(
  groups: readonly InstanceGroup[],
  workload: AccountProblem,
  situation: Situation | null,
): InstanceGroup[] {
  return groups.map((group) => {
    const isWhole = groups.length === 1 && (group.state === 'unknown' || group.state === 'probably-running');
    const recorded = omittedIn(workload, UNAWAITED);
    const running =
      situation?.memberNamed(group.member)?.vitals.instances?.lastKnown?.running ??
      group.count + totalOf(recorded);
    if (!isWhole || group.endedAtMs !== null || running <= group.count) return group;
    // The record and the member's counts can be from different readings.
    const unawaited = group.count + totalOf(recorded) <= running ? recorded : [];
    return { ...group, count: running, omitted: sumByProject([...(group.omitted ?? []), ...unawaited]) };
  });
}

/** Counts the instances that the ended outages did not wait for. A member that fails twice has the same ones. */
export function countUnawaited(problems: readonly AccountProblem[]): number {
  // The losses of a removed member already include them.
  const removed = new Set(problems.filter(isRemoval).map(({ subject }) => subject.member));
  // The alert about a lost host did not count the instances behind another member's stopped daemon.
  const hasSurvivors = problems.some((each) => countOf(each, 'keptRunning') > 0);
  const others = outagesWithoutWorkload(problems).filter(
    ({ params }) => hasSurvivors || params.isDaemonOnly !== true,
  );
  const ended = [...problems.filter(isWorkload), ...others].filter(
    (each) => each.endedAtMs !== null && !removed.has(each.subject.member),
  );
  return [...Map.groupBy(ended, ({ subject }) => subject.member).values()].reduce(
    (sum, own) =>
      sum + Math.max(...own.map((each) => countOf(each, UNAWAITED) + totalOf(omittedIn(each, UNAWAITED)))),
    0,
  );
}
