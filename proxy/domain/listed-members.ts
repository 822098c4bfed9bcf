/** Selects the members that a cluster summary names. */
import type { ListedMember } from '../wire/api.ts';
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import type { Verdict } from '../wire/verdict.ts';
import { isDownForMaintenance } from './maintenance.ts';
import { probeStatusOf, reportedStatusOf } from './member-status.ts';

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

/** Returns at most 12 members, worst first and then by name. */
export function listedMembers(snapshot: ClusterSnapshot, nowMs: number, verdict: Verdict): ListedMember[] {
  const withWarning = new Set(
    verdict.reasons.flatMap(({ code, level, members, subjects }) =>
      level !== 'notice' && (subjects !== undefined || code === 'memory-full') ? members : [],
    ),
  );
  const stateOf = (member: Member): ListedMember['state'] => {
    const { shape, stale } = reportedStatusOf(member, snapshot, nowMs);
    // If the whole cluster is out of reach, a failed probe proves nothing about one member.
    if (stale && verdict.level === 'unknown') return 'unknown';
    if (shape === 'offline' || (!stale && isDownForMaintenance(member, snapshot, nowMs))) return shape;
    const { state, slow } = probeStatusOf(member.probe, snapshot, nowMs);
    if (state === 'silent') return 'offline';
    if (state === 'wrong') return 'attention';
    return shape === 'online' && (slow === true || withWarning.has(member.server_name)) ? 'attention' : shape;
  };
  return snapshot.members
    .map((member) => ({ name: member.server_name, state: stateOf(member) }))
    .toSorted(
      (a, b) =>
        STATE_ORDER.indexOf(a.state) - STATE_ORDER.indexOf(b.state) || nameOrder.compare(a.name, b.name),
    )
    .slice(0, MAX_LISTED);
}
