/** Reduces each member to one state, for the cluster list and the wall. */

import type { ListedMember } from '../../wire/api.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Verdict } from '../../wire/verdict.ts';
import type { Detected } from '../problems/finding.ts';
import { openProblems } from '../problems/reasons.ts';
import { memberDownKey } from '../problems/record.ts';
import { situationOf } from '../problems/situation.ts';
import { memberState } from './conclusion.ts';
import { reportedStatusOf } from './member-status.ts';

/** The cluster list is sent with every poll, so its size must not grow with the size of a cluster. */
const MAX_LISTED = 12;

const STATE_ORDER: readonly ListedMember['state'][] = [
  'offline',
  'attention',
  'unknown',
  'evacuated',
  'online',
];

const nameOrder = new Intl.Collator('en', { numeric: true });

/** Returns the unplanned faults on members. Outages are left out, because a member's condition shows them. */
const memberFaults = (snapshot: ClusterSnapshot, nowMs: number): Detected[] =>
  openProblems(situationOf(snapshot, nowMs)).filter(
    ({ key, level, planned, awaitsEvidence, subject: { member } }) =>
      member !== null &&
      key !== memberDownKey(member) &&
      (level === 'degraded' || level === 'critical') &&
      !planned &&
      !awaitsEvidence,
  );

/** Returns at most 12 members, worst first and then by name. */
export function listedMembers(snapshot: ClusterSnapshot, nowMs: number, verdict: Verdict): ListedMember[] {
  const withFault = new Set(memberFaults(snapshot, nowMs).map(({ subject }) => subject.member));
  const stateOf = (member: Member): ListedMember['state'] =>
    verdict.level === 'unknown' && reportedStatusOf(member, snapshot, nowMs).stale
      ? 'unknown'
      : memberState(member, snapshot, nowMs, withFault.has(member.server_name));
  return snapshot.members
    .map((member) => ({ name: member.server_name, state: stateOf(member) }))
    .toSorted(
      (a, b) =>
        STATE_ORDER.indexOf(a.state) - STATE_ORDER.indexOf(b.state) || nameOrder.compare(a.name, b.name),
    )
    .slice(0, MAX_LISTED);
}
