import { type StatusShapeKind, shapeOf } from '~domain/members/member-status.ts';
import type { ClusterSummary, ListedMember } from '~wire/api.ts';
import { compareNatural } from '../text/natural.ts';

export const STATE_LABELS: Readonly<Record<ListedMember['state'], string>> = {
  online: 'online',
  offline: 'down',
  evacuated: 'evacuated',
  attention: 'affected',
  unknown: 'unknown',
};

type MemberCount = { label: string; shape: StatusShapeKind };

/** Counts the members in each status. If the member list is stale, failed probes are counted separately. */
export function memberCounts({
  level,
  statuses,
  memberCount,
  members = [],
}: Pick<ClusterSummary, 'level' | 'statuses' | 'memberCount' | 'members'>): MemberCount[] {
  const hasOnlyProbes = level !== 'unknown' && statuses['Unknown'] === memberCount;
  const unreachable = hasOnlyProbes ? members.filter(({ state }) => state === 'offline').length : 0;
  if (unreachable === 0)
    return Object.entries(statuses)
      .toSorted(([a], [b]) => compareNatural(a, b))
      .map(([status, count]) => ({
        label: `${count} ${status}`,
        shape: status === 'Unknown' ? 'unknown' : shapeOf(status),
      }));
  const rest = memberCount - unreachable;
  // A summary lists only the worst members, so more may be unreachable.
  if (unreachable === members.length)
    return [{ label: `${rest > 0 ? 'At least ' : ''}${unreachable} Unreachable`, shape: 'offline' }];
  return [
    { label: `${unreachable} Unreachable`, shape: 'offline' },
    { label: `${rest} Unknown`, shape: 'unknown' },
  ];
}
