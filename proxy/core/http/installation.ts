/** Decides which commands a user is shown, and whether that user can add a cluster from the page. */

import { type Viewer, allows, listVisibleClusters } from '../auth/viewer.ts';
import { isLoopback } from '../config/values.ts';
import { INVOCATION, type Invocation } from '../util/invocation.ts';
import type { Installation } from '../wire/installation.ts';
import type { FeatureDeps } from './feature.ts';

export type InstallationDeps = Pick<FeatureDeps, 'config' | 'enroller' | 'peers'>;

/** Returns why no user can add a cluster from the page, or null if operators can. */
export function enrollmentObstacle({ config, enroller, peers }: InstallationDeps): string | null {
  const { clusters, access, hosts, listen } = config;
  if (enroller === null) return 'This server cannot write its configuration.';
  if (clusters.some(({ from }) => from !== 'file'))
    return 'Environment variables define a cluster, which cannot be combined with clusters in a file.';
  if (access !== null) {
    return peers === null
      ? null
      : 'Several Rollcall processes can share this database, and each needs the cluster in its own configuration.';
  }
  // Enrollment writes files. A configured host name suggests a reverse proxy, and therefore remote clients.
  const isLocalOnly = isLoopback(listen.host) && hosts.every((host) => host === listen.host);
  return isLocalOnly ? null : 'Rollcall is reachable from other machines and has no login.';
}

/** An operator who is limited to some clusters would not have access to the new one. */
export const mayAddCluster = (viewer: Viewer): boolean =>
  allows('operator', viewer) && viewer.clusters === 'all';

export function installationFor(
  viewer: Viewer,
  deps: InstallationDeps & Pick<FeatureDeps, 'clusters'>,
  { command, publicCommand, supervisor }: Invocation = INVOCATION,
): Installation {
  return {
    // Operators already see paths on the settings page.
    command: allows('operator', viewer) ? command : publicCommand,
    supervisor,
    canAddCluster: mayAddCluster(viewer) && enrollmentObstacle(deps) === null,
    clustersWithActions: listVisibleClusters(deps.clusters, viewer.clusters).flatMap(({ key, actor }) =>
      actor() === null ? [] : key,
    ),
  };
}
