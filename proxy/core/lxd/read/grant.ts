/** Reads the permissions that the cluster grants to the client's own certificate. */

import { z } from 'zod';
import { SCRIPTLET_EXTENSION, SCRIPTLET_MARKER } from '#core/domain/access/grant.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Grant } from '#core/wire/grant.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { fetchProjects } from './projects.ts';
import { type ReadResult, listOf, read, strings } from './read.ts';

/**
 * The identity type for fine-grained authorization. Legacy certificate types have a suffix in parentheses.
 */
const FINE_GRAINED = 'Client certificate';

/** One entitlement on one entity, such as `viewer` on the server (`/1.0`). */
const Permission = z.object({ entity_type: z.string(), url: z.string(), entitlement: z.string() });
export type Permission = z.infer<typeof Permission>;
const Identity = z.object({
  type: z.string(),
  name: z.string().catch(''),
  groups: strings,
  effective_groups: strings,
  effective_permissions: listOf(Permission),
});
const Certificate = z.object({ restricted: z.boolean(), projects: strings });

/**
 * LXD accepts any text as a name. Quoting protects it from the shell, but not from a terminal or from the
 * client's syntax for remotes, so commands use the fingerprint for other names.
 */
const PLAIN_NAME = /^[\w@.-]{1,64}$/;

/** Servers with this extension distinguish identities from legacy certificates. */
export const IDENTITIES_EXTENSION = 'access_management_tls';

const fetchIdentity = (client: Pick<LxdClient, 'get'>, origin: string, options: GetOptions) =>
  read(client, origin, '/1.0/auth/identities/current', Identity, options);

/**
 * Returns the permissions that an identity gets from its groups. Null for a legacy certificate, which has no
 * groups.
 */
export async function fetchPermissions(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  options: GetOptions,
): Promise<Result<Permission[] | null, Failure>> {
  const identity = await fetchIdentity(client, origin, options);
  if (!identity.ok) return identity;
  const { type, effective_permissions } = identity.value.value;
  return ok(type === FINE_GRAINED ? effective_permissions : null);
}

/** On Incus and LXD 5.0, a restricted client may read the entries of other certificates too. */
export const fetchTrustEntry = (
  client: Pick<LxdClient, 'get'>,
  origin: string,
  fingerprint: string,
  options: GetOptions,
): ReadResult<z.infer<typeof Certificate>> =>
  read(client, origin, `/1.0/certificates/${fingerprint}`, Certificate, options);

/** Returns the HTTP status for a project that does not exist. */
async function probeProject(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  name: string,
  options: GetOptions,
): Promise<Result<number, Failure>> {
  const probe = await client.get(origin, `/1.0/projects/${name}`, options);
  if (!probe.ok) return probe;
  const { status } = probe.value;
  // A temporary failure must not be remembered as a missing or outdated scriptlet.
  return status > 500
    ? err({ kind: 'lxd-error', message: `GET /1.0/projects/NAME: HTTP ${status}` })
    : ok(status);
}

/** What only the current scriptlet shows, on a server with this API extension. */
const SCRIPTLET_EXTRAS = [
  { extra: 'volumes', extension: 'authorization_scriptlet_request' },
  { extra: 'operations', extension: 'events_target' },
  { extra: 'user-keys', extension: 'authorization_view_sensitive' },
] as const;

async function fetchScriptletExtras(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  extensions: ReadonlySet<string>,
  options: GetOptions,
): Promise<Result<Pick<Grant, 'viewsVolumes' | 'scriptletLacks'>, Failure>> {
  const extras = SCRIPTLET_EXTRAS.flatMap(({ extra, extension }) =>
    extensions.has(extension) ? [extra] : [],
  );
  if (extras.length === 0) return ok({});
  const probe = await probeProject(client, origin, SCRIPTLET_MARKER, options);
  if (!probe.ok) return probe;
  if (probe.value !== 403) return ok({ scriptletLacks: extras });
  return ok(extras.includes('volumes') ? { viewsVolumes: true } : {});
}

/**
 * `fingerprint` is the SHA-256 of the client's certificate, in lowercase hex. On both LXD and Incus, a
 * restricted certificate may read its own entry.
 */
export async function fetchGrant(
  client: Pick<LxdClient, 'get'>,
  origin: string,
  { fingerprint, extensions }: { fingerprint: string; extensions: ReadonlySet<string> },
  options: GetOptions,
): ReadResult<Grant> {
  let named: Pick<Grant, 'identity'> = {};
  if (extensions.has(IDENTITIES_EXTENSION)) {
    const identity = await fetchIdentity(client, origin, options);
    if (!identity.ok) return identity;
    const { type, name, groups, effective_groups } = identity.value.value;
    named = { identity: PLAIN_NAME.test(name) ? name : fingerprint };
    if (type === FINE_GRAINED) {
      const all = [...new Set([...groups, ...effective_groups])];
      return ok({ ...identity.value, value: { kind: 'identity', projects: [], groups: all, ...named } });
    }
  }
  const certificate = await fetchTrustEntry(client, origin, fingerprint, options);
  if (!certificate.ok) return certificate;
  const { restricted, projects } = certificate.value.value;
  if (restricted && extensions.has(SCRIPTLET_EXTENSION)) {
    // The TLS authorizer denies a project that the certificate does not list, whether or not it exists.
    const probe = await probeProject(client, origin, `rollcall-${fingerprint.slice(0, 12)}`, options);
    if (!probe.ok) return probe;
    const visible = probe.value === 404 ? await fetchProjects(client, origin, options) : null;
    if (visible?.ok === false && visible.error.kind !== 'forbidden') return visible;
    if (visible?.ok === true && visible.value.value.some((name) => !projects.includes(name))) {
      const extras = await fetchScriptletExtras(client, origin, extensions, options);
      if (!extras.ok) return extras;
      return ok({
        ...certificate.value,
        value: { kind: 'restricted', projects, groups: [], scriptlet: true, ...extras.value },
      });
    }
  }
  return ok({
    ...certificate.value,
    value: restricted
      ? { kind: 'restricted', projects, groups: [], ...named }
      : { kind: 'unrestricted', projects: [], groups: [], ...named },
  });
}
