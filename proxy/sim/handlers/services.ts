import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { pathOfInstance } from '../instances/instance.ts';
import { mayViewAll } from '../permissions.ts';
import type { SimRequest } from '../request.ts';

/** `GET /1.0/cluster/links`. Clients without permission get an empty list instead of an error. */
export const getLinks = ({ cluster, client }: SimRequest): SimResponse =>
  success(
    mayViewAll(client)
      ? (cluster.services.links ?? []).map(({ isReachable: _omitted, ...link }) => ({ ...link, used_by: [] }))
      : [],
  );

/** `GET /1.0/cluster/links/{name}/state` checks the linked cluster on every request. */
export function getLinkState({ cluster, client, params }: SimRequest): SimResponse {
  if (!mayViewAll(client)) return failure(403, cluster.world.version.restrictedError);
  const link = cluster.services.links?.find(({ name }) => name === params[0]);
  if (link === undefined) return failure(404, 'Cluster link not found');
  const healthy = link.type === 'public' ? 'Unauthenticated' : 'Active';
  const status = link.isReachable ? healthy : 'Unreachable';
  return success({ cluster_link_members: [{ server_name: '', address: '127.0.0.191:8443', status }] });
}

export function getPlacementGroups({ cluster, client }: SimRequest): SimResponse {
  if (!mayViewAll(client)) return failure(403, cluster.world.version.restrictedError);
  return success(
    cluster.placementGroups.list().map((group) => {
      const paths = cluster.instances.inPlacementGroup(group).map(pathOfInstance);
      return { ...group, description: '', used_by: [...new Set([...(group.used_by ?? []), ...paths])] };
    }),
  );
}

/** `GET /1.0/replicators`. Clients without permission get an empty list instead of an error. */
export const getReplicators = ({ cluster, client }: SimRequest): SimResponse =>
  success(mayViewAll(client) ? (cluster.services.replicators ?? []) : []);
