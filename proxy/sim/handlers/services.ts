import { maySeeAll } from '../permissions.ts';
import { failure, success } from '../envelope.ts';
import type { Answer } from '../envelope.ts';
import { pathOfInstance } from '../instances/instance.ts';
import type { PlacementGroup } from '../placement-groups.ts';
import type { SimRequest } from '../request.ts';

/** What LXD 6.9 has besides its members, with the API's own field names. */
export type Services = {
  links?: readonly { name: string; description: string; type: string; isReachable: boolean }[];
  placementGroups?: readonly PlacementGroup[];
  replicators?: readonly {
    name: string;
    project: string;
    config: { cluster: string; schedule: string };
    last_run_at: string;
    last_run_status: string;
  }[];
};

/** `GET /1.0/cluster/links`. Whoever may not see them gets an empty list, as if there were none. */
export const getLinks = ({ cluster, client }: SimRequest): Answer =>
  success(
    maySeeAll(client)
      ? (cluster.services.links ?? []).map(({ isReachable: _unsaid, ...link }) => ({ ...link, used_by: [] }))
      : [],
  );

/** `GET /1.0/cluster/links/{name}/state`: the other cluster is asked at once. */
export function getLinkState({ cluster, client, params }: SimRequest): Answer {
  if (!maySeeAll(client)) return failure(403, cluster.world.guise.restrictedError);
  const link = cluster.services.links?.find(({ name }) => name === params[0]);
  if (link === undefined) return failure(404, 'Cluster link not found');
  const status = link.isReachable ? 'Active' : 'Unreachable';
  return success({ cluster_link_members: [{ server_name: '', address: '127.0.0.191:8443', status }] });
}

/** `GET /1.0/placement-groups`. */
export function getPlacementGroups({ cluster, client }: SimRequest): Answer {
  if (!maySeeAll(client)) return failure(403, cluster.world.guise.restrictedError);
  return success(
    cluster.placementGroups.list().map((group) => {
      const paths = cluster.instances.inPlacementGroup(group).map(pathOfInstance);
      return { ...group, description: '', used_by: [...new Set([...(group.used_by ?? []), ...paths])] };
    }),
  );
}

/** `GET /1.0/replicators`. As with links, whoever may not see them is told that there are none. */
export const getReplicators = ({ cluster, client }: SimRequest): Answer =>
  success(maySeeAll(client) ? (cluster.services.replicators ?? []) : []);
