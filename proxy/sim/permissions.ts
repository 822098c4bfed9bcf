import { failure } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import type { Client } from './trust.ts';
import type { SimulatedVersion } from './versions.ts';

/** Parses a boolean as the servers do. */
export const isTrue = (value: string | null): boolean => /^(true|1|yes|on)$/i.test(value ?? '');

/**
 * Either a filter that selects the projects to list, or an error response. The filter receives undefined for
 * items that belong to no project.
 */
export type ListScope =
  | { ok: true; includesProject: (project?: string) => boolean }
  | { ok: false; response: SimResponse };

/** Returns the "permission denied" response. Fine-grained identities get 404 instead of 403. */
export const denial = ({ trust, scriptlet }: Client, { restrictedError }: SimulatedVersion): SimResponse =>
  (trust === 'viewer' && scriptlet === undefined) || trust === 'powerless'
    ? failure(404, 'Not Found')
    : failure(403, restrictedError);

const allowed = (includesProject: (project?: string) => boolean): ListScope => ({
  ok: true,
  includesProject,
});
const denied = (code: number, error: string): ListScope => ({ ok: false, response: failure(code, error) });

export const mayView = (client: Client, project: string): boolean =>
  mayViewAll(client) || client.projects.includes(project);

/** Whether the client can view all resources. Reading configuration still requires an admin. */
export const mayViewAll = ({ trust }: Client): boolean => trust === 'admin' || trust === 'viewer';

/** Incus requires write access for warnings, which the scriptlet does not grant. */
export const mayViewWarnings = (client: Client): boolean =>
  mayViewAll(client) && client.scriptlet === undefined;

export const mayViewSensitive = ({ scriptlet }: Client, { extensions }: SimulatedVersion): boolean =>
  scriptlet !== 'outdated' || !extensions.includes('authorization_view_sensitive');

/** The scriptlet allows only custom volumes. */
export const mayViewVolume = ({ scriptlet }: Client, type: string): boolean =>
  scriptlet === undefined || (scriptlet === 'current' && type === 'custom');

const projectConflict = (code: number): ListScope =>
  denied(code, 'Cannot specify a project when requesting all projects');

/**
 * Determines which projects an instance list covers: one project or, with `all-projects`, every project that
 * the client can view.
 */
export function instanceScope(client: Client, query: URLSearchParams, version: SimulatedVersion): ListScope {
  const named = query.get('project') ?? '';
  const wantsAll = isTrue(query.get('all-projects'));
  if (wantsAll && named !== '') return denied(400, 'Cannot specify a project when requesting all projects');
  const project = named || 'default';
  if (version.filtersLists)
    return allowed((each) => each !== undefined && mayView(client, each) && (wantsAll || each === project));
  if (wantsAll) {
    // LXD 5.0 checks access to the default project even with `all-projects`.
    if (version.name === 'lxd-5.0' && !mayView(client, project)) return denied(403, version.restrictedError);
    if (version.refusesAllProjects !== undefined && client.trust === 'restricted')
      return denied(version.refusesAllProjects, version.restrictedError);
    return allowed((each) => each !== undefined && mayView(client, each));
  }
  if (mayView(client, project)) return allowed((each) => each === project);
  return version.product === 'incus'
    ? denied(500, `User does not have permissions for project "${project}"`)
    : { ok: false, response: denial(client, version) };
}

/**
 * Determines which operations are listed: those in the requested projects and those without a project. Except
 * on LXD 5.0, a restricted certificate sees only its own projects.
 */
export function operationScope(client: Client, query: URLSearchParams, version: SimulatedVersion): ListScope {
  const named = query.get('project') ?? '';
  const project = named || 'default';
  if (version.name === 'lxd-5.0') return allowed((each) => each === undefined || each === project);
  const wantsAll = isTrue(query.get('all-projects'));
  if (wantsAll && named !== '') return projectConflict(400);
  // LXD checks an operation without a project against the project with the empty name, which only admins pass.
  if (client.trust === 'viewer' && version.product === 'lxd')
    return allowed((each) => each !== undefined && (wantsAll || each === project));
  if (mayViewAll(client)) return allowed((each) => wantsAll || each === undefined || each === project);
  if (version.product === 'lxd' && !wantsAll && !mayView(client, project))
    return { ok: false, response: denial(client, version) };
  return allowed((each) => each !== undefined && mayView(client, each) && (wantsAll || each === project));
}

/** Returns the error response if the client cannot view the project. */
export function projectAccessError(
  client: Client,
  project: string,
  version: SimulatedVersion,
): SimResponse | undefined {
  if (mayView(client, project)) return undefined;
  return failure(
    403,
    version.namesDeniedProject
      ? `User does not have permission for project "${project}"`
      : version.restrictedError,
  );
}
