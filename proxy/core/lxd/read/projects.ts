/** Lists the projects that the certificate can access, and reads lists project by project when necessary. */

import { z } from 'zod';
import { err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { mayBeCutShort } from './omissions.ts';
import { type ReadResult, read } from './read.ts';

/** Bounds the number of sequential per-project requests. */
const MAX_PROJECTS = 200;

const TOO_MANY_PROJECTS: Failure = {
  kind: 'forbidden',
  message: `the server did not list all projects at once, so only the first ${MAX_PROJECTS} were read`,
};

const NO_TIME: Failure = { kind: 'blocked', message: 'the server was too slow to list the projects' };

export const NO_PROJECTS: Failure = {
  kind: 'forbidden',
  message: 'the client certificate has no access to any project',
};

/** Returns the query parameter for one project, or for all projects if `project` is null. */
export const inProject = (project: string | null): string =>
  project === null ? 'all-projects=true' : `project=${encodeURIComponent(project)}`;

export const projectPath = ({ name }: { name: string }): string =>
  `/1.0/projects/${encodeURIComponent(name)}`;

const ProjectListSchema = z
  .array(z.string())
  .nullable()
  .transform((urls) => (urls ?? []).flatMap((url) => nameIn(url) ?? []));

function nameIn(url: string): string | null {
  try {
    return decodeURIComponent(url.slice(url.lastIndexOf('/') + 1));
  } catch {
    return null;
  }
}

/**
 * `GET /1.0/projects` (API extension `projects`). Every server has a project, so a prompt empty list fails with
 * kind `forbidden`. Incus returns empty lists to a restricted certificate without projects, which must not
 * look like a cluster without instances.
 */
export async function fetchProjects(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
): ReadResult<string[]> {
  const response = await read(client, origin, '/1.0/projects', ProjectListSchema, options);
  if (!response.ok || response.value.value.length > 0) return response;
  return err(mayBeCutShort(response.value) ? NO_TIME : NO_PROJECTS);
}

/** Incus returns 500 for a denied list, as it does for any other error. */
const POSSIBLE_DENIALS: ReadonlySet<Failure['kind']> = new Set(['forbidden', 'lxd-error']);

/**
 * Reads a list across all accessible projects, in one request if possible. LXD 5.21 and later and Incus 7
 * deny that to a restricted certificate, so the fallback queries the projects sequentially.
 */
export async function readAllProjects<T>(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
  fetchIn: (project: string | null) => ReadResult<T[]>,
): ReadResult<T[]> {
  const all = await fetchIn(null);
  const empty = all.ok && all.value.value.length === 0;
  if (all.ok ? !empty : !POSSIBLE_DENIALS.has(all.error.kind)) return all;
  const projects = await fetchProjects(client, origin, options);
  // If the fallback fails too, the server's original error is more useful.
  const failed = (failure: { ok: false; error: Failure }) =>
    !all.ok && all.error.kind === 'lxd-error' ? all : failure;
  if (!projects.ok && projects.error === NO_TIME)
    return all.ok ? ok({ ...all.value, leftOut: NO_TIME }) : all;
  // A certificate without projects is denied, whichever status the server used for the list.
  if (!projects.ok) return projects.error === NO_PROJECTS ? projects : failed(projects);
  if (empty) return all;
  const items: T[] = [];
  let { ms, leftOut } = projects.value;
  if (projects.value.value.length > MAX_PROJECTS) leftOut = TOO_MANY_PROJECTS;
  let gone: Failure | null = null;
  let anySucceeded = false;
  for (const project of projects.value.value.slice(0, MAX_PROJECTS)) {
    const response = await fetchIn(project);
    if (response.ok) {
      anySucceeded = true;
      items.push(...response.value.value);
      ms += response.value.ms;
      leftOut ??= response.value.leftOut;
    } else if (response.error.kind === 'not-found') gone = response.error;
    else return failed(response);
  }
  // A project that was deleted after it was listed counts as empty.
  return gone === null || anySucceeded ? ok({ value: items, origin, ms, leftOut }) : failed(err(gone));
}
