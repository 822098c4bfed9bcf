/** A server that is not clustered is modeled as a cluster with one member and no quorum. */

import type { ClusterSnapshot } from '#core/wire/snapshot.ts';

/** The name that a standalone server uses for itself in locations and in the member state URL. */
export const NO_LOCATION = 'none';

type Membership = Pick<ClusterSnapshot, 'cluster' | 'members'>;

export const isStandalone = ({ cluster, members }: Membership): boolean =>
  cluster.clustered === false && members.length > 0;

/** Headlines call a standalone server by its configured name, as the navigation and the home page do. */
export const displayName = (memberName: string, snapshot: Membership): string =>
  isStandalone(snapshot) ? snapshot.cluster.name : memberName;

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
