import { projectAccessError } from '../permissions.ts';
import { failure } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { listOf } from '../request.ts';
import type { SimRequest } from '../request.ts';

export function getNetworks(request: SimRequest): SimResponse {
  const { cluster, client, query } = request;
  const { world, projects, networks } = cluster;
  const project = query.get('project') || 'default';
  const refusal = projectAccessError(client, project, world.version);
  if (refusal) return refusal;
  if (!projects.find(project)) return failure(404, 'Project not found');
  return listOf(request, '/1.0/networks', networks.list(project), ({ name, type, managed }) => ({
    config: {},
    description: '',
    name,
    type,
    used_by: [],
    managed,
    status: managed ? 'Created' : '',
    locations: managed ? world.members().map((member) => member.name) : null,
  }));
}
