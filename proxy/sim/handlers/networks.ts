import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { forwardToTarget } from '../forwarding.ts';
import { cutShort, isCutShort } from '../incomplete-lists.ts';
import { pathOfInstance } from '../instances/instance.ts';
import type { Network } from '../networks.ts';
import { mayView, projectAccessError } from '../permissions.ts';
import { listOf } from '../request.ts';
import type { SimRequest } from '../request.ts';

const projectOf = ({ query }: SimRequest): string => query.get('project') || 'default';

function accessError(request: SimRequest): SimResponse | undefined {
  const { cluster, client } = request;
  const project = projectOf(request);
  return (
    projectAccessError(client, project, cluster.world.version) ??
    (cluster.projects.find(project) ? undefined : failure(404, 'Project not found'))
  );
}

export async function getNetworks(request: SimRequest): Promise<SimResponse> {
  const list = (): readonly Network[] => request.cluster.networks.list(projectOf(request));
  const networks = isCutShort(request) ? await cutShort(request, list) : list();
  return (
    accessError(request) ?? listOf(request, '/1.0/networks', networks, (each) => apiNetwork(each, request))
  );
}

/** `GET /1.0/networks/{name}`. The status Unavailable is reported only for requests with `?target=`. */
export async function getNetwork(request: SimRequest): Promise<SimResponse> {
  const { networks, world } = request.cluster;
  const error = accessError(request);
  if (error) return error;
  const network = networks.find(projectOf(request), request.params[0] ?? '');
  if (!network) return failure(404, 'Network not found');
  return forwardToTarget(request, (member) => {
    const isLocal = request.query.has('target') || !world.isClustered;
    const isUnavailable = isLocal && !networks.isAvailable(network, member);
    return success({ ...apiNetwork(network, request), ...(isUnavailable ? { status: 'Unavailable' } : {}) });
  });
}

function apiNetwork(network: Network, { cluster, client }: SimRequest) {
  const { name, type, managed } = network;
  const users = cluster.instances.list().filter(({ project, devices }) => {
    // The default profile attaches `eth0` to `br0`.
    const nics = Object.values({ eth0: { network: 'br0' }, ...devices });
    const isAttached = nics.some((nic) => nic.network === name);
    return isAttached && mayView(client, project) && cluster.networks.find(project, name) === network;
  });
  return {
    config: {},
    description: '',
    name,
    type,
    used_by: users.map(pathOfInstance),
    managed,
    status: managed ? 'Created' : '',
    locations: managed ? cluster.world.members().map((member) => member.name) : null,
  };
}
