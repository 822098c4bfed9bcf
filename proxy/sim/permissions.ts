import { failure } from './envelope.ts';
import type { Answer } from './envelope.ts';
import type { Guise } from './guise.ts';
import type { Client } from './trust.ts';

/** Parses a boolean as the servers do. */
export const isTrue = (value: string | null): boolean => /^(true|1|yes|on)$/i.test(value ?? '');

/**
 * A project filter for a list, or an error response. The project is undefined for items that belong to none.
 */
export type Sight = { ok: true; sees: (project?: string) => boolean } | { ok: false; answer: Answer };

/** The permission error. Fine-grained identities get 404 instead of 403. */
export const denial = ({ trust }: Client, { restrictedError }: Guise): Answer =>
  trust === 'viewer' || trust === 'powerless' ? failure(404, 'Not Found') : failure(403, restrictedError);

const seeing = (sees: (project?: string) => boolean): Sight => ({ ok: true, sees });
const refused = (code: number, error: string): Sight => ({ ok: false, answer: failure(code, error) });

export const mayView = (client: Client, project: string): boolean =>
  maySeeAll(client) || client.projects.includes(project);

/** Whether the client can view all resources. Reading configuration still requires an admin. */
export const maySeeAll = ({ trust }: Client): boolean => trust === 'admin' || trust === 'viewer';

const contradiction = (code: number): Sight =>
  refused(code, 'Cannot specify a project when requesting all projects');

/** Scope of an instance list: one project, or with `all-projects` every project that the client can view. */
export function instancesSeen(client: Client, query: URLSearchParams, guise: Guise): Sight {
  const named = query.get('project') ?? '';
  const wantsAll = isTrue(query.get('all-projects'));
  if (wantsAll && named !== '') return refused(400, 'Cannot specify a project when requesting all projects');
  const project = named || 'default';
  if (wantsAll) {
    // LXD 5.0 checks access to the default project even with `all-projects`.
    if (guise.name === 'lxd-5.0' && !mayView(client, project)) return refused(403, guise.restrictedError);
    if (guise.refusesAllProjects !== undefined && client.trust === 'restricted')
      return refused(guise.refusesAllProjects, guise.restrictedError);
    return seeing((each) => each !== undefined && mayView(client, each));
  }
  if (mayView(client, project)) return seeing((each) => each === project);
  return guise.product === 'incus'
    ? refused(500, `User does not have permissions for project "${project}"`)
    : { ok: false, answer: denial(client, guise) };
}

/**
 * Scope of an operation list: the requested projects, plus operations without a project. Except on LXD 5.0, a
 * restricted certificate sees only its own projects.
 */
export function operationsSeen(client: Client, query: URLSearchParams, guise: Guise): Sight {
  const named = query.get('project') ?? '';
  const project = named || 'default';
  if (guise.name === 'lxd-5.0') return seeing((each) => each === undefined || each === project);
  const wantsAll = isTrue(query.get('all-projects'));
  if (wantsAll && named !== '') return contradiction(400);
  if (maySeeAll(client)) return seeing((each) => wantsAll || each === undefined || each === project);
  if (guise.product === 'lxd' && !wantsAll && !mayView(client, project))
    return { ok: false, answer: denial(client, guise) };
  return seeing((each) => each !== undefined && mayView(client, each) && (wantsAll || each === project));
}

/** Returns the error response if the client cannot view the project. */
export function refusalOf(client: Client, project: string, guise: Guise): Answer | undefined {
  if (mayView(client, project)) return undefined;
  return failure(
    403,
    guise.name === 'lxd-5.0'
      ? guise.restrictedError
      : `User does not have permission for project "${project}"`,
  );
}
