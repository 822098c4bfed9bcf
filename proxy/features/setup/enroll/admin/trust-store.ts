/** Reads and changes a server's trust store through the administrator's client. */

import { X509Certificate } from 'node:crypto';
import { z } from 'zod';
import { type Result, ok } from '#core/util/result.ts';
import { fingerprintOf } from '../client-pair.ts';
import type { EnrollFailure } from '../failure.ts';
import { freeName } from '../free-name.ts';
import { type AdminClient, listOf, query } from './client.ts';

type TrustStoreResult<T> = Promise<Result<T, EnrollFailure>>;

/** `revokePath` is set while the client has a token that it has not used. */
export type TrustEntry = { name: string; revokePath: string | null };

const TokenFields = z.looseObject({
  secret: z.string(),
  fingerprint: z.string(),
  addresses: listOf(z.string()),
});
type TokenFields = z.infer<typeof TokenFields>;

/** A kind of client that the server can issue tokens for. */
export type TrustMethod = {
  list(client: AdminClient): TrustStoreResult<TrustEntry[]>;
  issue(client: AdminClient, name: string): TrustStoreResult<TokenFields>;
  /** The client arguments that revoke a pending token. `remote` is empty or ends with a colon. */
  revokeArguments(remote: string, name: string): string;
};

export const get = <T>(client: AdminClient, path: string, schema: z.ZodType<T>): TrustStoreResult<T> =>
  query(client, { method: 'GET', path: `${path}?recursion=1` }, schema);

const Named = z.object({ name: z.string() });
const Operation = z.object({ id: z.string(), class: z.string(), metadata: z.unknown() });
const Operations = z.object({ running: listOf(Operation) }).nullable();
const TokenMetadata = z.object({ request: Named });

const certificateMethod = (restricted: boolean): TrustMethod => ({
  async list(client) {
    const certificates = await get(client, '/1.0/certificates', listOf(Named));
    if (!certificates.ok) return certificates;
    const operations = await get(client, '/1.0/operations', Operations);
    if (!operations.ok) return operations;
    const pending = (operations.value?.running ?? []).flatMap((operation) => {
      const name = TokenMetadata.safeParse(operation.metadata).data?.request.name;
      if (operation.class !== 'token' || name === undefined) return [];
      return [{ name, revokePath: `/1.0/operations/${encodeURIComponent(operation.id)}` }];
    });
    return ok([...certificates.value.map(({ name }) => ({ name, revokePath: null })), ...pending]);
  },
  async issue(client, name) {
    const body = { name, type: 'client', token: true, restricted, projects: [] };
    const request = { method: 'POST', path: '/1.0/certificates', body } as const;
    const operation = await query(client, request, z.object({ metadata: TokenFields }));
    if (!operation.ok) return operation;
    const { secret, fingerprint, addresses } = operation.value.metadata;
    return ok({ client_name: name, secret, fingerprint, addresses });
  },
  revokeArguments: (remote, name) => `config trust revoke-token ${remote}${name}`,
});

/** It has no projects. */
export const restrictedCertificate = certificateMethod(true);
export const unrestrictedCertificate = certificateMethod(false);

export const IDENTITIES = '/1.0/auth/identities/tls';
export const PENDING_IDENTITY = 'Client certificate (pending)';
export const Identity = Named.extend({ id: z.string(), type: z.string() });

/** A TLS identity in a group that can only view the server. */
export const viewerIdentity: TrustMethod = {
  async list(client) {
    const identities = await get(client, IDENTITIES, listOf(Identity));
    if (!identities.ok) return identities;
    return ok(
      identities.value.map(({ name, id, type }) => ({
        name,
        revokePath: type === PENDING_IDENTITY ? `${IDENTITIES}/${encodeURIComponent(id)}` : null,
      })),
    );
  },
  async issue(client, name) {
    const group = await ensureViewerGroup(client);
    if (!group.ok) return group;
    const body = { name, token: true, groups: [group.value] };
    return query(client, { method: 'POST', path: IDENTITIES, body }, TokenFields);
  },
  revokeArguments: (remote, name) => `auth identity delete ${remote}tls/${name}`,
};

export const GROUPS = '/1.0/auth/groups';
/** Identifies the groups that `unenroll` may remove. */
export const GROUP_DESCRIPTION = 'Read-only access, created by Rollcall';
const VIEWER = { entity_type: 'server', url: '/1.0', entitlement: 'viewer' };
export const Group = Named.extend({
  permissions: listOf(z.object({ entity_type: z.string(), entitlement: z.string() })),
});
const OWN_GROUP_NAME = /^(?:viewers|rollcall-viewers(?:-\d+)?)$/;

export const isViewerOnly = ({ permissions }: z.infer<typeof Group>): boolean =>
  permissions.length > 0 &&
  permissions.every(
    (each) => each.entity_type === VIEWER.entity_type && each.entitlement === VIEWER.entitlement,
  );

/** Existing groups are never edited, because that would change the access of their other members. */
async function ensureViewerGroup(client: AdminClient): TrustStoreResult<string> {
  const groups = await get(client, GROUPS, listOf(Group));
  if (!groups.ok) return groups;
  const usable = groups.value.find((group) => OWN_GROUP_NAME.test(group.name) && isViewerOnly(group));
  if (usable !== undefined) return ok(usable.name);
  const taken = groups.value.map(({ name }) => name);
  const name = taken.includes('viewers') ? freeName('rollcall-viewers', taken) : 'viewers';
  const body = { name, description: GROUP_DESCRIPTION, permissions: [VIEWER] };
  const created = await query(client, { method: 'POST', path: GROUPS, body }, z.unknown());
  return created.ok ? ok(name) : created;
}

const Certificate = Named.extend({ fingerprint: z.string().optional() });

/** Succeeds if the certificate is already trusted. */
export async function trustMetricsCertificate(
  client: AdminClient,
  certPem: string,
): TrustStoreResult<unknown> {
  const list = () => get(client, '/1.0/certificates', listOf(Certificate));
  const isOwn = ({ fingerprint }: z.infer<typeof Certificate>): boolean =>
    fingerprint === fingerprintOf(certPem);
  const certificates = await list();
  if (!certificates.ok || certificates.value.some(isOwn)) return certificates;
  const taken = certificates.value.map(({ name }) => name);
  const certificate = new X509Certificate(certPem).raw.toString('base64');
  const body = { name: freeName('rollcall-metrics', taken), type: 'metrics', certificate };
  const added = await query(client, { method: 'POST', path: '/1.0/certificates', body }, z.unknown());
  if (added.ok) return added;
  // Ctrl-C also ends the client, possibly after the server has accepted its request.
  const after = await list();
  return after.ok && after.value.some(isOwn) ? after : added;
}
