import {
  ClientError,
  ClientSecretBasic,
  ClientSecretPost,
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
import { type Result, err, ok } from '../../result.ts';
import { carefulFetch } from './limited-fetch.ts';
import { type PersonClaims, joined, tellsEnough } from './user.ts';
import type { OidcSettings } from './settings.ts';
import { OtherIssuer, type Trouble, troubleOf } from './errors.ts';

/** Random values that bind a callback to the login and browser that started it. */
export type Binding = { state: string; nonce: string; verifier: string };

export type Provider = {
  /**
   * Fetches the discovery document as a login would. Only its issuer is verified, so treat the rest as
   * untrusted.
   */
  describe(): Promise<Result<Readonly<Record<string, unknown>>, Trouble>>;
  /**
   * Returns the authorization URL. `forceLogin` makes the provider prompt a user who is already logged in.
   */
  urlFor(binding: Binding, anew: boolean): Promise<Result<string, Trouble>>;
  /** Exchanges the authorization code from the callback for the user's claims. */
  claimsOf(answer: URLSearchParams, binding: Binding): Promise<Result<PersonClaims, Trouble>>;
};

export type ProviderOptions = {
  settings: OidcSettings;
  /** Total timeout for the requests of one operation. */
  deadlineMs: number;
  now(): number;
};

const KNOWN_FOR_MS = 3_600_000;
/** Allowed clock skew between the provider and Rollcall. */
const TOLERANCE_S = 60;

export function createProvider({ settings, deadlineMs, now }: ProviderOptions): Provider {
  const { issuer, clientId, clientSecret, scopes, redirectUri } = settings;
  const isPlain = issuer.startsWith('http:');
  const client = { [clockTolerance]: TOLERANCE_S };
  let known: { metadata: Promise<ServerMetadata>; atMs: number } | null = null;

  const discover = async (): Promise<ServerMetadata> => {
    const config = await discovery(new URL(issuer), clientId, client, None(), {
      [customFetch]: carefulFetch(AbortSignal.timeout(deadlineMs)),
      execute: isPlain ? [allowInsecureRequests] : [],
    }).catch((error: unknown) => {
      throw isOtherIssuer(error) ? new OtherIssuer() : error;
    });
    const server = config.serverMetadata();
    // The library allows an issuer mismatch for some multi-tenant providers, which would admit users of any
    // tenant.
    if (new URL(server.issuer).href !== new URL(issuer).href) throw new OtherIssuer();
    return server;
  };
  /** Concurrent callers share one request. Failures are not cached. */
  const metadata = (): Promise<ServerMetadata> => {
    if (known !== null && Math.abs(now() - known.atMs) < KNOWN_FOR_MS) return known.metadata;
    const asked = { metadata: discover(), atMs: now() };
    known = asked;
    void asked.metadata.catch(() => {
      if (known === asked) known = null;
    });
    return asked.metadata;
  };
  /** Each login gets a new configuration and so refetches the signing keys, which makes key rotation safe. */
  const connect = async (deadline: AbortSignal): Promise<Configuration> => {
    const server = await metadata();
    const config = new Configuration(server, clientId, client, authentication(server, clientSecret));
    config[customFetch] = carefulFetch(deadline);
    if (isPlain) allowInsecureRequests(config);
    // Verify the ID token's signature instead of relying only on TLS.
    enableNonRepudiationChecks(config);
    return config;
  };
  const attempt = async <T>(what: (config: Configuration) => Promise<T>): Promise<Result<T, Trouble>> => {
    try {
      return ok(await what(await connect(AbortSignal.timeout(deadlineMs))));
    } catch (error) {
      const trouble = troubleOf(error);
      // Clear the cached metadata, because the provider's endpoints may have changed.
      if (trouble.problem !== 'cancelled') known = null;
      return err(trouble);
    }
  };

  return {
    describe: () => attempt(async (config) => config.serverMetadata()),
    urlFor: ({ state, nonce, verifier }, anew) =>
      attempt(async (config) => {
        const url = buildAuthorizationUrl(config, {
          redirect_uri: redirectUri,
          scope: scopes.join(' '),
          state,
          nonce,
          code_challenge: await calculatePKCECodeChallenge(verifier),
          code_challenge_method: 'S256',
          ...(anew && { prompt: 'login' }),
        });
        return url.href;
      }),
    claimsOf: (answer, { state, nonce, verifier }) =>
      attempt(async (config) => {
        const url = new URL(redirectUri);
        url.search = answer.toString();
        const tokens = await authorizationCodeGrant(config, url, {
          expectedState: state,
          expectedNonce: nonce,
          pkceCodeVerifier: verifier,
          idTokenExpected: true,
        });
        const claims = tokens.claims();
        if (claims === undefined) throw new Error('openid-client accepted a response without an ID token');
        if (tellsEnough(claims, settings) || config.serverMetadata().userinfo_endpoint === undefined)
          return claims;
        // Many providers omit claims from the ID token and return them only from the UserInfo endpoint.
        return joined(claims, await fetchUserInfo(config, tokens.access_token, claims.sub), settings);
      }),
  };
}

/** The issuer is the only attribute that the library compares during discovery. */
const isOtherIssuer = (error: unknown): boolean =>
  error instanceof ClientError && error.code === 'OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED';

/**
 * Selects the client authentication method. The default is `client_secret_basic` (OpenID Connect Discovery
 * 1.0, 3).
 */
function authentication(
  { token_endpoint_auth_methods_supported: methods = ['client_secret_basic'] }: ServerMetadata,
  secret: string | null,
) {
  if (secret === null) return None();
  return methods.includes('client_secret_basic') || !methods.includes('client_secret_post')
    ? ClientSecretBasic(secret)
    : ClientSecretPost(secret);
}
