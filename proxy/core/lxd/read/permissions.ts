/** Tests a certificate's read and write permissions on the cluster, using requests that change no data. */

import { randomBytes } from 'node:crypto';
import { SCRIPTLET_EXTENSION } from '#core/domain/access/grant.ts';
import { ok } from '#core/util/result.ts';
import type { Grant } from '#core/wire/grant.ts';
import type { LxdClient } from '../client.ts';
import { IDENTITIES_EXTENSION, type Permission, fetchPermissions } from './grant.ts';
import { fetchProjects } from './projects.ts';

/**
 * `unsupported` means that the server lacks the endpoint, and `unknown` that the response was inconclusive.
 */
export type PermissionResult = 'allowed' | 'refused' | 'unsupported' | 'unknown';

export type PermissionCheck = { what: string; right: PermissionResult };

export type PermissionReport = { reads: PermissionCheck[]; writes: PermissionCheck[] };

/** Returns the labels of the checks that had this result. */
export const labelsWithResult = (right: PermissionResult, checks: readonly PermissionCheck[]): string[] =>
  checks.filter((each) => each.right === right).map(({ what }) => what);

/** Write access to either of these allows evacuating members. */
const CLUSTER_WIDE: ReadonlySet<string> = new Set(['cluster members', 'the cluster']);
export const mayMaintain = ({ writes }: PermissionReport): boolean =>
  labelsWithResult('allowed', writes).some((what) => CLUSTER_WIDE.has(what));

/** The built-in authorizer never denies an unrestricted certificate. */
export const isDeniedByScriptlet = (
  { writes }: PermissionReport,
  grant: Grant | null,
  extensions: ReadonlySet<string>,
): boolean =>
  extensions.has(SCRIPTLET_EXTENSION) &&
  grant?.kind === 'unrestricted' &&
  writes.every(({ right }) => right === 'refused');

/**
 * The read checks. If the server has the API extension named by `listedByProject`, it filters that list by
 * accessible projects.
 */
const READS: readonly (readonly [what: string, path: string, listedByProject?: string])[] = [
  ['members', '/1.0/cluster/members'],
  ['groups', '/1.0/cluster/groups'],
  ['hardware', '/1.0/resources'],
  ['storage pools', '/1.0/storage-pools'],
  ['operations', '/1.0/operations?all-projects=true', 'operations_get_query_all_projects'],
  ['instances of all projects', '/1.0/instances?all-projects=true', 'instances'],
  ['warnings', '/1.0/warnings'],
];

/**
 * Each check deletes a nonexistent object. The server rejects an unauthorized certificate before the lookup,
 * and returns 404 to an authorized one. A certificate restricted to projects may modify their contents.
 */
const WRITES: readonly (readonly [what: string, path: (missingName: string) => string])[] = [
  ['instances', (missingName) => `/1.0/instances/${missingName}`],
  ['profiles', (missingName) => `/1.0/profiles/${missingName}`],
  ['storage pools', (missingName) => `/1.0/storage-pools/${missingName}`],
  ['cluster groups', (missingName) => `/1.0/cluster/groups/${missingName}`],
  ['cluster members', (missingName) => `/1.0/cluster/members/${missingName}`],
];

const TIMEOUT_MS = 30_000;

/** `extensions` are the server's API extensions. */
export async function checkPermissions(
  client: LxdClient,
  origin: string,
  extensions: ReadonlySet<string>,
): Promise<PermissionReport> {
  const options = { deadlineMs: TIMEOUT_MS };
  const [projects, permissions] = await Promise.all([
    fetchProjects(client, origin, options),
    extensions.has(IDENTITIES_EXTENSION) ? fetchPermissions(client, origin, options) : ok(null),
  ]);
  const seesNoProject = !projects.ok && projects.error.kind === 'forbidden';
  return {
    reads: await Promise.all(
      READS.map(async ([what, path, listedByProject]) => {
        // A certificate without projects gets an empty list instead of an error.
        const isHidden = seesNoProject && listedByProject !== undefined && extensions.has(listedByProject);
        return { what, right: isHidden ? 'refused' : await checkRequest(client, origin, 'GET', path) };
      }),
    ),
    writes: await writesOf(permissions),
  };

  async function writesOf(granted: typeof permissions): Promise<PermissionCheck[]> {
    if (granted.ok && granted.value !== null) return changesIn(granted.value);
    const missingName = `rollcall-tries-${randomBytes(6).toString('hex')}`;
    return Promise.all(
      WRITES.map(async ([what, path]) => ({
        what,
        right: granted.ok ? await checkRequest(client, origin, 'DELETE', path(missingName)) : 'unknown',
      })),
    );
  }
}

/** Matches read-only entitlements such as `viewer`, `can_view` and `can_view_warnings`. */
const ONLY_VIEWS = /^(?:can_view|viewer$)/;

/**
 * Derives write access from an identity's group permissions. Test deletions do not work for identities,
 * because the server returns 404 whether or not access is allowed.
 */
const changesIn = (permissions: readonly Permission[]): PermissionCheck[] =>
  [...new Set(permissions.filter(({ entitlement }) => !ONLY_VIEWS.test(entitlement)).map(entityLabel))].map(
    (what) => ({ what, right: 'allowed' }),
  );

/** Returns a label such as `the cluster`, `project web` or `instance web-1`. */
function entityLabel({ entity_type, url }: Permission): string {
  const [path = ''] = url.split('?', 1);
  return entity_type === 'server'
    ? 'the cluster'
    : `${entity_type.replaceAll('_', ' ')} ${path.slice(path.lastIndexOf('/') + 1)}`;
}

async function checkRequest(
  client: LxdClient,
  origin: string,
  method: 'GET' | 'DELETE',
  path: string,
): Promise<PermissionResult> {
  const response =
    method === 'GET'
      ? await client.get(origin, path, { deadlineMs: TIMEOUT_MS })
      : await client.send(origin, method, path);
  if (!response.ok) return 'unknown';
  const { status } = response.value;
  if (status === 401 || status === 403) return 'refused';
  if (status === 501) return 'unsupported';
  if (method === 'GET') return status === 200 ? 'allowed' : 'unknown';
  return status === 404 ? 'allowed' : 'unknown';
}
