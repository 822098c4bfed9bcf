/** Redeems a trust token, so that the issuing server trusts the client certificate of this connection. */

import { z } from 'zod';
import type { LxdClient } from '#core/lxd/client.ts';
import { parseEnvelope } from '#core/lxd/envelope.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure } from '#core/wire/snapshot.ts';
import type { EnrollToken } from './token.ts';

/**
 * The API extensions to assume if the server returns null. Only Incus 7 hides its extensions from untrusted
 * clients.
 */
const INCUS = ['certificate_description'];
const Server = z.object({
  api_extensions: z
    .array(z.string())
    .nullable()
    .transform((extensions) => extensions ?? INCUS),
});

type Redemption = { path: string; body: object };

/**
 * Builds the request that redeems the token. LXD 5.21 and later (extension `explicit_trust_token`) and Incus
 * expect it in the `trust_token` field. Incus has no extension for this, so it is detected by
 * `certificate_description`. LXD 5.0 ignores that field and expects the token as the trust password.
 */
export function redemptionOf({ text, forIdentity }: EnrollToken, extensions: readonly string[]): Redemption {
  if (forIdentity && extensions.includes('access_management_tls')) {
    return { path: '/1.0/auth/identities/tls', body: { trust_token: text } };
  }
  const hasField = extensions.includes('explicit_trust_token') || isIncus(extensions);
  return {
    path: '/1.0/certificates',
    body: { type: 'client', [hasField ? 'trust_token' : 'password']: text },
  };
}

/** Incus lacks `explicit_trust_token`, and LXD lacks `certificate_description`. */
export const isIncus = (extensions: readonly string[]): boolean =>
  extensions.includes('certificate_description') && !extensions.includes('explicit_trust_token');

/** LXD 5.21 and later reject a token whose name a trusted certificate already has. */
export const NAME_TAKEN_HINT = 'create a new token with a name that the cluster does not trust yet';

const TIMEOUT_MS = 30_000;

/** A server whose certificate matches the token's fingerprint. */
export type TokenIssuer = { origin: string; extensions: string[] };

/** Connects to the member that issued the token, trying each address in order. Does not use up the token. */
export async function findIssuer(
  client: LxdClient,
  { origins }: EnrollToken,
): Promise<Result<TokenIssuer, Failure>> {
  let failure: Failure = { kind: 'unreachable', message: 'the token contains no address' };
  for (const origin of origins) {
    const response = await client.get(origin, '/1.0', { deadlineMs: TIMEOUT_MS });
    const server = response.ok
      ? parseEnvelope(response.value.body.toString(), response.value.status, Server, 'GET /1.0')
      : response;
    if (server.ok) return ok({ origin, extensions: server.value.api_extensions });
    failure = { ...server.error, message: `${origin}: ${server.error.message}` };
  }
  return err(failure);
}

/** If `responded` is false, the server may or may not have accepted the token. */
export type RedeemFailure = Failure & { responded: boolean; isNameTaken?: boolean };

/**
 * Redeems the token at the issuing member. On LXD 5.0, any other member rejects the token and invalidates it.
 */
export async function redeem(
  client: LxdClient,
  token: EnrollToken,
  { origin, extensions }: TokenIssuer,
): Promise<Result<null, RedeemFailure>> {
  const { path, body } = redemptionOf(token, extensions);
  const response = await client.send(origin, 'POST', path, body);
  if (!response.ok) {
    return err({ ...response.error, message: `${origin}: ${response.error.message}`, responded: false });
  }
  const accepted = parseEnvelope(
    response.value.body.toString(),
    response.value.status,
    z.unknown(),
    `POST ${path}`,
  );
  if (accepted.ok) return ok(null);
  // Redact the token in case the server echoes it.
  const message = accepted.error.message.replaceAll(token.text, '(token)');
  return err({ ...accepted.error, message, responded: true, isNameTaken: response.value.status === 409 });
}
