/** A server that is not clustered is modeled as a cluster with one member and no quorum. */

import type { ClusterSnapshot, LxdMember, SnapshotFrame } from '#core/wire/snapshot.ts';

/** The name that a standalone server uses for itself in locations and in the member state URL. */
export const NO_LOCATION = 'none';

/**
 * Whether Rollcall created this member for a standalone server. A cluster member always has a failure domain.
 * `clustered` is not enough: older history also has it set to false while a removed member responded in
 * place of its cluster.
 */
export const isStandaloneMember = (
  member: Pick<LxdMember, 'failure_domain'>,
  { cluster }: Pick<SnapshotFrame, 'cluster'>,
): boolean => cluster.clustered === false && member.failure_domain === '';

type Membership = Pick<ClusterSnapshot, 'cluster' | 'members'>;

export const isStandalone = (snapshot: Membership): boolean =>
  snapshot.members[0] !== undefined && isStandaloneMember(snapshot.members[0], snapshot);

/**
 * Replaces the placeholder location of an instance, event, operation or warning with the name of the only
 * member. After clustering is enabled, a daemon can continue to report `none` until it restarts.
 */
export function withLocation<T extends { location: string | null }>(item: T, snapshot: Membership): T {
  const [only] = snapshot.members;
  if (only === undefined || snapshot.members.length > 1) return item;
  const isPlaceholder = item.location === NO_LOCATION || (!item.location && isStandalone(snapshot));
  return isPlaceholder ? { ...item, location: only.server_name } : item;
}

/** Returns the same array for a cluster of several members, because callers compare lists by reference. */
export const withLocations = <T extends { location: string | null }>(items: T[], snapshot: Membership): T[] =>
  snapshot.members.length === 1 ? items.map((item) => withLocation(item, snapshot)) : items;
