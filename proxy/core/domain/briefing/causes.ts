/** Assigns problems to the outage or the member's disruption that explains them. */

import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { isInstanceOutage } from '../account/instance-groups.ts';
import { needsRestore } from '../account/next-step.ts';
import { listsInstances } from '../account/recorded.ts';
import { isReturning } from '../disruptions/phase.ts';
import { isUpgradeDisruptive } from '../members/upgrade-roles.ts';
import { identify } from '../problems/detect.ts';
import { subjectOf, textParam } from '../problems/kind.ts';
import { isPartOfUpgrade } from '../problems/kinds/versions.ts';
import {
  DATABASE_KEY,
  UNREACHABLE_KEY,
  UPGRADE_KEY,
  isMemberOutage,
  isOpenProblem,
  memberDownKey,
} from '../problems/record.ts';
import type { Situation } from '../problems/situation.ts';

/** Members that are down at the same time usually share a cause, so they share an item. */
const OUTAGE = 'outage';

/** Returns the member whose disruption the problem is a part of. */
function disruptedMember(problem: ProblemRecord): string | null {
  if (isInstanceOutage(problem)) return textParam(problem, 'causeMember') || null;
  const isOwn = isMemberOutage(problem) || needsRestore(problem) || listsInstances(problem);
  return isOwn || problem.code === 'evacuation-incomplete' ? problem.subject.member : null;
}

/** What the database goes through whenever a member leaves or returns. */
const isHandover = ({ code }: Pick<ProblemRecord, 'code'>): boolean =>
  ['electing', 'quorum-recovering', 'no-leader', 'all-offline', 'few-voters'].includes(code);

/** Returns a function that names the cause of a problem, or returns null if the problem stands alone. */
export function causesOf(
  records: readonly ProblemRecord[],
  situation: Situation,
): (problem: ProblemRecord) => string | null {
  const open = new Map(records.filter(isOpenProblem).map((each) => [each.key, each]));
  const causeOfMember = (member: string): string => {
    const outage = open.get(memberDownKey(member));
    return outage !== undefined && !outage.planned ? OUTAGE : `member/${member}`;
  };
  const ownCauseOf = (problem: ProblemRecord): string | null => {
    if (problem.planned) return null;
    const isOfUpgrade =
      isUpgradeDisruptive(situation.snapshot) &&
      (isHandover(problem) ||
        (problem.causedBy === UPGRADE_KEY && problem.key === DATABASE_KEY) ||
        (problem.key === UNREACHABLE_KEY && problem.state === 'recovering'));
    if (problem.key === UPGRADE_KEY || isOfUpgrade || isPartOfUpgrade(problem, situation)) return UPGRADE_KEY;
    if (problem.key === DATABASE_KEY || problem.key === UNREACHABLE_KEY) return OUTAGE;
    const member = disruptedMember(problem);
    return member === null ? null : causeOfMember(member);
  };
  return (problem) => {
    const parent = open.get(problem.causedBy ?? '');
    const cause = ownCauseOf(problem) ?? (parent && ownCauseOf(parent)) ?? null;
    if (cause !== null || !isHandover(problem) || problem.level === 'notice') return cause;
    // One that begins after the member's return can be the first sign of another fault.
    const member = returningMembers(situation).find(
      ({ disruption }) => problem.since.atMs <= (disruption?.outage?.backAtMs ?? Infinity),
    );
    return member === undefined ? null : causeOfMember(member.server_name);
  };
}

const returningMembers = ({ snapshot, nowMs }: Situation): Member[] =>
  snapshot.members.filter((each) => each.disruption?.cause === 'failure' && isReturning(each, nowMs));

/** A member's own problem ends when it responds, but it is starting until its instances are back. */
const startingRecords = (cause: string, situation: Situation): ProblemRecord[] =>
  returningMembers(situation)
    .filter(({ server_name }) => cause === `member/${server_name}`)
    .map((member) => ({
      ...identify('checking-resources', {
        subject: subjectOf(member),
        level: 'degraded',
        state: 'recovering',
      }),
      since: member.probe.since,
      seenAtMs: situation.nowMs,
    }));

/**
 * Divides the records of a cause. The leading ones give it its headline, its detail and its advice. While a member
 * shuts down, is away, starts or is upgraded, the consequences of that phase are only evidence.
 */
export function splitByPhase(
  cause: string,
  records: readonly ProblemRecord[],
  situation: Situation,
): Record<'leading' | 'consequences', ProblemRecord[]> {
  const all = [...records, ...startingRecords(cause, situation)];
  const isDisrupted = all.some(
    (each) => (isMemberOutage(each) || each.key === UNREACHABLE_KEY) && isOpenProblem(each),
  );
  const isHeldUp = all.some((each) => each.key === UPGRADE_KEY && isOpenProblem(each));
  const { leading = [], consequences = [] } = Object.groupBy(all, (each) =>
    (isHeldUp ? each.key !== UPGRADE_KEY : isDisrupted && isHandover(each)) ? 'consequences' : 'leading',
  );
  return { leading, consequences };
}
