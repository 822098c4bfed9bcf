/** The kinds of evidence that end a problem. */

import type { Member, SlowPollState } from '#core/wire/snapshot.ts';
import { allReportedOffline } from '../conditions.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../database/reachability.ts';
import { isReadingFresh } from '../freshness.ts';
import { namesIn } from '../instances/instance-lists.ts';
import { shapeOf } from '../members/member-status.ts';
import type { Detected, Recovery } from './finding.ts';
import type { ProblemKind } from './kind.ts';
import type { Situation } from './situation.ts';

export const RECOVERED: Recovery = { outcome: 'recovered' };

export const isListReadable = ({ snapshot, nowMs }: Situation): boolean =>
  snapshot.members.length > 0 && isMemberListCurrent(snapshot, nowMs) && !isDatabaseFailing(snapshot, nowMs);

export const hasStatuses = (situation: Situation): boolean =>
  isListReadable(situation) && !allReportedOffline(situation.snapshot.members);

/** Whether an instance in the problem's `list` has left it only because it is no longer watched. */
export const hasUnwatched = (problem: Detected, list: string, { snapshot }: Situation): boolean =>
  namesIn(problem, list).some((name) => snapshot.instanceEvidence?.unwatched?.has(name));

/** For problems that Rollcall can always observe. */
export const atOnce: ProblemKind['recovery'] = () => RECOVERED;

/** Applies `decide` to the problem's member, unless that member has left the cluster. */
export const byMember =
  (decide: (member: Member, situation: Situation, problem: Detected) => Recovery): ProblemKind['recovery'] =>
  (problem, situation) => {
    const member = situation.memberNamed(problem.subject.member);
    if (member !== undefined) return decide(member, situation, problem);
    return isListReadable(situation) ? { outcome: 'removed' } : 'unobserved';
  };

const byStatus = byMember((_member, situation) => (hasStatuses(situation) ? RECOVERED : 'unobserved'));

/** For problems that the member list shows. */
export const byMemberList: ProblemKind['recovery'] = (problem, situation) => {
  if (problem.subject.member !== null) return byStatus(problem, situation);
  return isListReadable(situation) ? RECOVERED : 'unobserved';
};

/** For problems that only a slow poll shows. `readAtMs` is when the subject was last read. */
export function byReading(readAtMs: number | null, poll: SlowPollState, nowMs: number): Recovery {
  if (isReadingFresh(readAtMs, poll, nowMs)) return RECOVERED;
  return poll.status === 'refused' || poll.status === 'unsupported'
    ? { outcome: 'unmonitored' }
    : 'unobserved';
}

/** For problems that last until the member is back in service. */
export const byRestore: ProblemKind['recovery'] = byMember((member, situation, { params }) => {
  const { status, statusSince, maintenance } = member;
  if (!hasStatuses(situation)) return 'unobserved';
  const restore = maintenance?.kind === 'restore' ? maintenance : undefined;
  // The status changes before the restore has a result, and before its last event names the user.
  if (shapeOf(status) === 'evacuated' || restore?.state === 'running') return 'recovering';
  const by = restore?.by ?? null;
  return { outcome: 'recovered', at: statusSince, ...(by !== null && { params: { ...params, by } }) };
});
