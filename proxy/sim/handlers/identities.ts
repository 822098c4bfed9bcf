/**
 * TLS identities of LXD's fine-grained authorization. Based on the LXD 6 source (lxd/identities.go@ac48e86)
 * and not verified against a real server.
 */

import { z } from 'zod';
import { created, failure, success } from '../envelope.ts';
import type { SimResponse } from '../envelope.ts';
import type { SimRequest } from '../request.ts';
import { tokenContext, identityToken, secretIn } from '../tokens.ts';
import type { Client, TrustedCertificate } from '../trust.ts';
import { viewers } from '../trust.ts';
import { replaceCertificate } from './certificates.ts';

const pathOf = (fingerprint: string): string => `/1.0/auth/identities/tls/${fingerprint}`;

const IdentityRequest = z.object({
  name: z.string().catch(''),
  token: z.boolean().catch(false),
  groups: z.array(z.string()).catch([]),
  trust_token: z.string().catch(''),
});

/**
 * `POST /1.0/auth/identities/tls` creates a pending identity, or activates one if the client is untrusted.
 */
export function postIdentities(request: SimRequest): SimResponse {
  const { cluster, client } = request;
  const body = IdentityRequest.safeParse(request.body).data ?? {
    name: '',
    token: false,
    groups: [],
    trust_token: '',
  };
  if (client.trust === 'untrusted') return activate(body, request);
  if (client.trust !== 'admin') return failure(403, cluster.world.version.restrictedError);
  if (body.name === '') return failure(400, 'Identity name must be provided');
  if (body.trust_token !== '') return failure(409, 'Client already trusted');
  if (!body.token) return failure(501, 'not implemented');
  return created(identityToken(body.name, body.groups, tokenContext(request)), pathOf(body.name));
}

function activate(
  { name, token, groups, trust_token }: z.infer<typeof IdentityRequest>,
  { cluster, client }: SimRequest,
): SimResponse {
  if (trust_token === '') return failure(403, 'Trust token required');
  if (token || name !== '' || groups.length > 0) return failure(403, 'Only trust token must be provided');
  if (client.fingerprint === undefined || client.certPem === undefined)
    return failure(400, 'No client certificate provided');
  const secret = secretIn(trust_token);
  if (secret === undefined) return failure(403, 'Forbidden');
  const expected = cluster.trust.pendingIdentities.get(secret);
  cluster.trust.pendingIdentities.delete(secret);
  if (expected === undefined) {
    return failure(
      500,
      'Failed during search for pending TLS identity: Failed to find a matching pending identity',
    );
  }
  cluster.trust.trusted.set(client.fingerprint, {
    name: expected.name,
    certPem: client.certPem,
    grant: { trust: 'identity', groups: expected.groups },
  });
  return created(null, pathOf(client.fingerprint));
}

export function getOwnIdentity({ cluster, client }: SimRequest): SimResponse {
  const trusted = cluster.trust.trusted.get(client.fingerprint ?? '');
  if (trusted === undefined) return failure(404, 'Identity not found');
  const { name, certPem, grant } = trusted;
  const groups = grant.trust === 'identity' ? grant.groups : [];
  return success({
    authentication_method: 'tls',
    type: typeOf(grant),
    id: client.fingerprint,
    name,
    groups,
    tls_certificate: certPem,
    effective_groups: groups,
    effective_permissions: groups.includes(viewers)
      ? [{ entity_type: 'server', url: '/1.0', entitlement: 'viewer' }]
      : [],
    fine_grained: grant.trust === 'identity',
  });
}

/** A restricted certificate sees only itself. */
function listVisible({ cluster, client }: SimRequest) {
  const own = cluster.trust.trusted.get(client.fingerprint ?? '')?.grant;
  const mayView = own?.trust === 'admin' || (own?.trust === 'identity' && own.groups.includes(viewers));
  return [...cluster.trust.trusted]
    .filter(([id]) => mayView || id === client.fingerprint)
    .map(([id, { name, certPem, grant }]) => ({
      authentication_method: 'tls',
      type: typeOf(grant),
      id,
      name,
      groups: grant.trust === 'identity' ? grant.groups : [],
      tls_certificate: certPem,
    }));
}

/** `GET /1.0/auth/identities?recursion=1`. */
export const getIdentities = (request: SimRequest): SimResponse => success(listVisible(request));

/** `GET /1.0/auth/identities/tls/{fingerprint}`. */
export function getIdentity(request: SimRequest): SimResponse {
  const identity = listVisible(request).find(({ id }) => id === request.params[0]);
  return identity === undefined ? failure(404, 'Not Found') : success(identity);
}

function typeOf(grant: TrustedCertificate['grant']): string {
  if (grant.trust === 'identity') return 'Client certificate';
  return `Client certificate (${grant.trust === 'admin' ? 'unrestricted' : 'restricted'})`;
}

const Change = z.object({
  groups: z.array(z.string()).default([]),
  tls_certificate: z.string().default(''),
});

/**
 * `PATCH /1.0/auth/identities/tls/{fingerprint}` with `{"tls_certificate": PEM}`. A client can change only
 * its own certificate.
 */
export function patchIdentity(request: SimRequest): SimResponse {
  const { cluster, client, params } = request;
  const trusted = cluster.trust.trusted.get(params[0] ?? '');
  if (trusted === undefined) return failure(404, 'Identity not found');
  if (trusted.grant.trust !== 'identity')
    return failure(501, `Identities of type "${typeOf(trusted.grant)}" cannot be modified via this API`);
  if (!isOwn(client, params[0] ?? '')) return failure(403, 'Forbidden');
  const change = Change.safeParse(request.body);
  if (!change.success) return failure(400, 'Failed to unmarshal request body');
  if (change.data.groups.length > 0) return failure(403, 'Only the certificate may be changed');
  return replaceCertificate(request, params[0] ?? '', change.data.tls_certificate);
}

const isOwn = ({ fingerprint }: Client, id: string): boolean => fingerprint === id;
