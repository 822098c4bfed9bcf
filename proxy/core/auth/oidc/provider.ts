import {
  type ClientAuth,
  ClientError,
  Configuration,
  None,
  type ServerMetadata,
  allowInsecureRequests,
  authorizationCodeGrant,
  buildAuthorizationUrl,
  calculatePKCECodeChallenge,
  clockTolerance,
  customFetch,
  discovery,
  enableNonRepudiationChecks,
  fetchUserInfo,
} from 'openid-client';
import { type Result, err, ok } from '#core/util/result.ts';
import type { UserClaims } from './claim.ts';
import { chooseClientAuth, isClientRejected } from './client-auth.ts';
import { IssuerMismatchError, type OidcFailure, toOidcFailure } from './errors.ts';
import { createLimitedFetch } from './limited-fetch.ts';
import type { OidcSettings } from './settings.ts';
import { mergeClaims, hasRequiredClaims } from './user.ts';

/** Random values that bind a callback to the login and browser that started it. */
export type LoginBinding = { state: string; nonce: string; verifier: string };

export type Provider = {
  /**
   * Fetches the discovery document as a login would. Only its issuer is verified, so treat the rest as
   * untrusted.
   */
  describe(): Promise<Result<Readonly<Record<string, unknown>>, OidcFailure>>;
  /**
   * Returns the authorization URL. `forceLogin` makes the provider prompt a user who is already logged in.
   */
  urlFor(binding: LoginBinding, forceLogin: boolean): Promise<Result<string, OidcFailure>>;
  /** Exchanges the authorization code from the callback for the user's claims. */
  claimsOf(callbackParams: URLSearchParams, binding: LoginBinding): Promise<Result<UserClaims, OidcFailure>>;
};

export type ProviderOptions = {
  settings: OidcSettings;
  /** Total timeout for the requests of one operation. */
  deadlineMs: number;
  now(): number;
};

const METADATA_TTL_MS = 3_600_000;
/** Allowed clock skew between the provider and Rollcall. */
const CLOCK_TOLERANCE_S = 60;

export function createProvider({ settings, deadlineMs, now }: ProviderOptions): Provider {
  const { issuer, clientId, scopes, redirectUri } = settings;
  const isPlain = issuer.startsWith('http:');
  const client = { [clockTolerance]: CLOCK_TOLERANCE_S };
  let cached: { metadata: Promise<ServerMetadata>; atMs: number } | null = null;

  const discover = async (): Promise<ServerMetadata> => {
    const config = await discovery(new URL(issuer), clientId, client, None(), {
      [customFetch]: createLimitedFetch(AbortSignal.timeout(deadlineMs)),
      execute: isPlain ? [allowInsecureRequests] : [],
    }).catch((error: unknown) => {
      throw isIssuerMismatch(error) ? new IssuerMismatchError() : error;
    });
    const server = config.serverMetadata();
    // Check the issuer again. openid-client allows a mismatch for some multi-tenant providers, which would
    // admit users of any tenant.
    if (new URL(server.issuer).href !== new URL(issuer).href) throw new IssuerMismatchError();
    return server;
  };
  /**
   * Returns the provider's cached discovery document. Concurrent callers share one request, and failures are
   * not cached.
   */
  const metadata = (): Promise<ServerMetadata> => {
    if (cached !== null && Math.abs(now() - cached.atMs) < METADATA_TTL_MS) return cached.metadata;
    const entry = { metadata: discover(), atMs: now() };
    cached = entry;
    void entry.metadata.catch(() => {
      if (cached === entry) cached = null;
    });
    return entry.metadata;
  };
  /**
   * Create a new configuration for each login. This refetches the provider's signing keys, so key rotation
   * does not break logins.
   */
  const connect = (server: ServerMetadata, clientAuth: ClientAuth, deadline: AbortSignal): Configuration => {
    const config = new Configuration(server, clientId, client, clientAuth);
    config[customFetch] = createLimitedFetch(deadline);
    if (isPlain) allowInsecureRequests(config);
    // Verify the ID token's signature instead of relying only on TLS.
    enableNonRepudiationChecks(config);
    return config;
  };
  const attempt = async <T>(
    operation: (config: Configuration) => Promise<T>,
  ): Promise<Result<T, OidcFailure>> => {
    try {
      const deadline = AbortSignal.timeout(deadlineMs);
      const server = await metadata();
      const { first, fallback } = chooseClientAuth(server, settings);
      const result = await operation(connect(server, first, deadline)).catch((error: unknown) => {
        if (fallback === null || !isClientRejected(error)) throw error;
        return operation(connect(server, fallback, deadline));
      });
      return ok(result);
    } catch (error) {
      const failure = toOidcFailure(error);
      // Clear the cached metadata, because the provider's endpoints may have changed.
      if (failure.problem !== 'cancelled') cached = null;
      return err(failure);
    }
  };

  return {
    describe: () => attempt(async (config) => config.serverMetadata()),
    urlFor: ({ state, nonce, verifier }, forceLogin) =>
      attempt(async (config) => {
        const url = buildAuthorizationUrl(config, {
          redirect_uri: redirectUri,
          scope: scopes.join(' '),
          state,
          nonce,
          code_challenge: await calculatePKCECodeChallenge(verifier),
          code_challenge_method: 'S256',
          ...(forceLogin && { prompt: 'login' }),
        });
        return url.href;
      }),
    claimsOf: (callbackParams, { state, nonce, verifier }) =>
      attempt(async (config) => {
        const url = new URL(redirectUri);
        url.search = callbackParams.toString();
        const tokens = await authorizationCodeGrant(config, url, {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier,
          idTokenExpected: true,
        });
        const claims = tokens.claims();
        if (claims === undefined) throw new Error('openid-client accepted a response without an ID token');
        if (hasRequiredClaims(claims, settings) || config.serverMetadata().userinfo_endpoint === undefined)
          return claims;
        // Many providers omit claims from the ID token and return them only from the UserInfo endpoint.
        return mergeClaims(claims, await fetchUserInfo(config, tokens.access_token, claims.sub), settings);
      }),
  };
}

/**
 * The issuer is the only attribute that openid-client compares during discovery, so this error code implies
 * an issuer mismatch.
 */
const isIssuerMismatch = (error: unknown): boolean =>
  error instanceof ClientError && error.code === 'OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED';
