/** Reduces each member to one state, for the cluster list and the wall. */

import type { ListedMember, MemberGroup } from '#core/wire/api.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { Verdict } from '#core/wire/verdict.ts';
import type { Detected } from '../problems/finding.ts';
import { openProblems } from '../problems/reasons.ts';
import { memberDownKey } from '../problems/record.ts';
import { situationOf } from '../problems/situation.ts';
import { memberState } from './conclusion.ts';
import { reportedStatusOf } from './member-status.ts';

/** The cluster list is sent with every poll, so its size must not grow with the size of a cluster. */
const MAX_LISTED = 12;
/** A wall has no room for more. */
const MAX_CELLS = 96;
const MAX_DOMAINS = 8;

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

export type MemberWithState = ListedMember & { domain: string };

/**
 * Returns all members, worst first and then by name. Without a member list, they are unknown unless the cluster
 * `isUnreachable`: its incident then confirms what the probes show.
 */
export function memberStates(
  snapshot: ClusterSnapshot,
  nowMs: number,
  verdict: Verdict,
  isUnreachable: boolean,
): MemberWithState[] {
  const withFault = new Set(memberFaults(snapshot, nowMs).map(({ subject }) => subject.member));
  const stateOf = (member: Member): ListedMember['state'] => {
    if (isUnreachable && member.probe.state === 'silent') return 'offline';
    return verdict.level === 'unknown' && reportedStatusOf(member, snapshot, nowMs).stale
      ? 'unknown'
      : memberState(member, snapshot, nowMs, withFault.has(member.server_name));
  };
  return snapshot.members
    .map((member) => ({
      name: member.server_name,
      state: stateOf(member),
      domain: member.failure_domain || 'default',
    }))
    .toSorted(
      (a, b) =>
        STATE_ORDER.indexOf(a.state) - STATE_ORDER.indexOf(b.state) || nameOrder.compare(a.name, b.name),
    );
}

const asListed = ({ name, state }: MemberWithState): ListedMember => ({ name, state });

/** Takes the members worst first. If they are too many, it names only some of those that are not online. */
export function memberGroupsOf(members: readonly MemberWithState[]): MemberGroup[] {
  const named = new Set(
    members.length <= MAX_CELLS
      ? members
      : members.filter(({ state }) => state !== 'online').slice(0, MAX_LISTED),
  );
  const byDomain = Map.groupBy(members, ({ domain }) => domain);
  const groups = byDomain.size <= MAX_DOMAINS ? [...byDomain] : [['default', members] as const];
  return groups
    .toSorted(([a], [b]) => nameOrder.compare(a, b))
    .map(([domain, own]) => {
      const rest = Map.groupBy(
        own.filter((each) => !named.has(each)),
        ({ state }) => state,
      );
      return {
        domain,
        members: own
          .filter((each) => named.has(each))
          .map(asListed)
          .toSorted((a, b) => nameOrder.compare(a.name, b.name)),
        ...(rest.size > 0 && { omitted: [...rest].map(([state, { length }]) => ({ state, count: length })) }),
      };
    });
}
