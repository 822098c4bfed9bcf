import type { Role, SessionViewer, AuthMethod } from '../wire/session.ts';

export type VisibleClusters = 'all' | readonly string[];

export type Viewer = {
  /** The display name, which is untrusted text. Null for an anonymous user. */
  name: string | null;
  role: Role;
  by: AuthMethod;
  clusters: VisibleClusters;
  /** Null if the authentication method has no session to log out of. */
  session: Session | null;
};

export type Session = {
  /** A random, unguessable ID. */
  id: string;
  /** The expiry time, unless the session is renewed first. */
  endsAtMs: number;
};

/** The identity used for every request when login is disabled. */
export const OPEN_VIEWER: Viewer = {
  name: null,
  role: 'operator',
  by: 'open',
  clusters: 'all',
  session: null,
};

/** The access level that a route requires. `display` admits display links and all authenticated users. */
export const ROUTE_ACCESS = ['public', 'display', 'viewer', 'operator'] as const;
export type RouteAccess = (typeof ROUTE_ACCESS)[number];

export function allows(access: RouteAccess, { role, by }: Pick<Viewer, 'role' | 'by'>): boolean {
  if (access === 'public' || access === 'display') return true;
  if (by === 'display') return false;
  return access === 'viewer' || role === 'operator';
}

export const canSeeCluster = (visibleClusters: VisibleClusters, cluster: string): boolean =>
  visibleClusters === 'all' || visibleClusters.includes(cluster);

type ClusterList<T> = { all(): readonly T[] };

export const listVisibleClusters = <T extends { key: string }>(
  clusters: ClusterList<T>,
  visibleClusters: VisibleClusters,
): T[] => clusters.all().filter(({ key }) => canSeeCluster(visibleClusters, key));

/** Finds a visible cluster by key. A null key selects the first visible cluster. */
export const findVisibleCluster = <T extends { key: string }>(
  clusters: ClusterList<T>,
  key: string | null,
  visibleClusters: VisibleClusters,
): T | undefined =>
  listVisibleClusters(clusters, visibleClusters).find((each) => key === null || each.key === key);

/** Returns the fields that are sent to the browser. */
export const toSessionViewer = ({ name, role, by, clusters }: Viewer): SessionViewer => ({
  name,
  role,
  by,
  ...(role === 'operator' && clusters !== 'all' && { isLimited: true }),
});
