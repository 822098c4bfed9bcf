/** The kinds of evidence that end a problem. */
import { allReportedOffline } from '../conditions.ts';
import type { Member, SlowPollState } from '../../wire/snapshot.ts';
import { isReadingFresh } from '../freshness.ts';
import { shapeOf } from '../members/member-status.ts';
import { isDatabaseFailing, isMemberListCurrent } from '../database/reachability.ts';
import type { Detected, ProblemKind, Recovery } from './kind.ts';
import type { Situation } from './situation.ts';

export const RECOVERED: Recovery = { outcome: 'recovered' };

export const isListReadable = ({ snapshot, nowMs }: Situation): boolean =>
  snapshot.members.length > 0 && isMemberListCurrent(snapshot, nowMs) && !isDatabaseFailing(snapshot, nowMs);

export const hasStatuses = (situation: Situation): boolean =>
  isListReadable(situation) && !allReportedOffline(situation.snapshot.members);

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
export const byRestore: ProblemKind['recovery'] = byMember(({ status, statusSince }, situation) => {
  if (!hasStatuses(situation)) return 'unobserved';
  return shapeOf(status) === 'evacuated' ? 'recovering' : { outcome: 'recovered', at: statusSince };
});
