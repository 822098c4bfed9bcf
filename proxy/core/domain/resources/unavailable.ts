/** Helpers for the storage pools and networks that are unavailable on a member. */

import type { Member, SnapshotFrame } from '#core/wire/snapshot.ts';
import type { UnavailableResource } from '#core/wire/unavailable.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { isReadable, probeStatusOf } from '../members/member-status.ts';
import { nameList } from '../problems/phrases.ts';

export const RESOURCE_LABELS = { pool: 'Storage pool', network: 'Network' } as const;

export const resourceKey = (resource: Pick<UnavailableResource, 'kind' | 'name' | 'project'>): string =>
  `${resource.kind}/${qualifiedName(resource)}`;

/** Returns an empty list for an unreachable member, because the state of its resources is unknown. */
export const currentUnavailable = (
  member: Member,
  frame: SnapshotFrame,
  nowMs: number,
): UnavailableResource[] =>
  member.unavailable !== undefined &&
  isReadable(member) &&
  probeStatusOf(member.probe, frame, nowMs).state !== 'unknown'
    ? member.unavailable
    : [];

/** Returns a sentence that names the dependent instances, or null if Rollcall cannot see instances. */
export function describeDependents(resources: readonly UnavailableResource[]): string | null {
  const known = resources.flatMap(({ instances }) => instances ?? []);
  if (known.length === 0) return null;
  const count = known.reduce((sum, each) => sum + each.count, 0);
  const names = known.flatMap((each) => each.names).map(qualifiedName);
  if (count === 0) return 'No monitored instance depends on it.';
  if (count === 1) return `${nameList(names)} depends on it.`;
  return `${count} instances depend on it: ${nameList(names, { total: count })}.`;
}
