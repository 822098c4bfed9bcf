import { failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import { cutShort, isCutShort } from '../incomplete-lists.ts';
import { pathOfInstance } from '../instances/instance.ts';
import { mayView, projectAccessError } from '../permissions.ts';
import type { Project } from '../projects.ts';
import { listOf } from '../request.ts';
import type { SimRequest } from '../request.ts';

export async function getProjects(request: SimRequest): Promise<SimResponse> {
  const { cluster, client } = request;
  const list = (): Project[] => cluster.projects.list().filter(({ name }) => mayView(client, name));
  const projects = isCutShort(request) ? await cutShort(request, list) : list();
  return listOf(request, '/1.0/projects', projects, (project) => apiProject(project, request));
}

export function getProject(request: SimRequest): SimResponse {
  const { cluster, client, params } = request;
  const { version } = cluster.world;
  const name = params[0] ?? '';
  if (client.scriptlet === 'current' && name === 'rollcall_scriptlet_2')
    return failure(403, 'Permission denied');
  if (!mayView(client, name)) {
    const refusal = version.product === 'incus' ? projectAccessError(client, name, version) : undefined;
    return refusal ?? failure(403, version.restrictedError);
  }
  const project = cluster.projects.find(name);
  if (!project) return failure(404, 'Project not found');
  return success(apiProject(project, request), { config: project.config, description: project.description });
}

function apiProject({ config, description, name }: Project, { cluster }: SimRequest) {
  const profile = `/1.0/profiles/default${name === 'default' ? '' : `?project=${encodeURIComponent(name)}`}`;
  const instances = cluster.instances.list().filter(({ project }) => project === name);
  const isReplicable = cluster.world.version.extensions.includes('replicators');
  return {
    config,
    description,
    name,
    used_by: [...instances.map(pathOfInstance), profile],
    ...(isReplicable ? { replica_mode: '' } : {}),
  };
}
