/** Chooses how Rollcall authenticates at the provider's token endpoint. */

import {
  type ClientAuth,
  ClientSecretPost,
  None,
  ResponseBodyError,
  type ServerMetadata,
  WWWAuthenticateChallengeError,
} from 'openid-client';
import type { OidcSettings } from './settings.ts';

/** `fallback` is tried if the provider rejects the credentials sent with `first`. */
type ClientAuthChoice = { first: ClientAuth; fallback: ClientAuth | null };

/**
 * Prefers `client_secret_basic`, which is the default of OpenID Connect Discovery 1.0, 3. Some providers list
 * both methods but accept only the one that the client was registered with.
 */
export function chooseClientAuth(
  { token_endpoint_auth_methods_supported: supported = ['client_secret_basic'] }: ServerMetadata,
  { clientId, clientSecret, tokenEndpointAuthMethod: configured }: OidcSettings,
): ClientAuthChoice {
  if (clientSecret === null) return { first: None(), fallback: null };
  const [basic, post] = [clientSecretBasic(clientId, clientSecret), ClientSecretPost(clientSecret)];
  if (configured === 'client_secret_post') return { first: post, fallback: null };
  if (configured !== undefined || !supported.includes('client_secret_post'))
    return { first: basic, fallback: null };
  return supported.includes('client_secret_basic')
    ? { first: basic, fallback: post }
    : { first: post, fallback: null };
}

/**
 * RFC 6749, 2.3.1 requires URL-encoded credentials, but some providers do not decode them. Unlike the encoder
 * of openid-client, this one leaves `-`, `_`, `.` and `~` unchanged, so both kinds of provider accept the usual
 * client IDs and secrets.
 */
function clientSecretBasic(clientId: string, secret: string): ClientAuth {
  const credentials = btoa(`${encodeURIComponent(clientId)}:${encodeURIComponent(secret)}`);
  return (_server, _client, _body, headers) => headers.set('authorization', `Basic ${credentials}`);
}

/** A Bearer challenge comes from the UserInfo endpoint, after the authorization code has been used. */
export const isClientRejected = (error: unknown): boolean =>
  error instanceof WWWAuthenticateChallengeError
    ? error.cause.some(({ scheme }) => scheme === 'basic')
    : error instanceof ResponseBodyError && ['invalid_client', 'unauthorized_client'].includes(error.error);
