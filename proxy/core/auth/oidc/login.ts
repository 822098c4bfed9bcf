import { createHash } from 'node:crypto';
import { randomNonce, randomPKCECodeVerifier, randomState } from 'openid-client';
import * as z from 'zod/mini';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Role } from '#core/wire/session.ts';
import { unseal, seal } from '../seal.ts';
import type { SessionKeys } from '../session-keys.ts';
import type { SessionLimits } from '../session.ts';
import type { SessionClaims, Identity, SessionGrant } from '../session.ts';
import type { OidcFailure } from './errors.ts';
import { createProvider } from './provider.ts';
import { OIDC_CALLBACK_PATH, type OidcSettings, PENDING_MS } from './settings.ts';
import { userFromClaims } from './user.ts';

/** `name` is the user who was denied access, or null if the provider did not identify a user. */
export type OidcRejection = OidcFailure & { name: string | null };

export type Oidc = {
  label: string;
  /** Rollcall's public URL, including any base path. The provider redirects back to it. */
  home: string;
  /**
   * Returns the authorization URL and the encrypted login state, which is valid for `PENDING_MS`. `next` is
   * the page to open after login. `forceLogin` makes the provider prompt even if the user is already logged
   * in there.
   */
  begin(next: string, forceLogin: boolean): Promise<Result<{ url: string; sealed: string }, OidcFailure>>;
  /** Returns the page to open after login, or null if the login state is missing or expired. */
  nextOf(sealed: string | null): string | null;
  /** Completes a login from the state cookie and the query parameters of the provider's callback. */
  finish(sealed: string | null, callbackParams: URLSearchParams): Promise<Result<Identity, OidcRejection>>;
  /**
   * Returns the session's current permissions, or null if the configuration that granted its role has
   * changed.
   */
  standing(claims: SessionClaims): SessionGrant | null;
};

export type OidcDeps = {
  settings: OidcSettings;
  limits: SessionLimits;
  keys: SessionKeys;
  /** Total timeout for the requests of one login step. */
  deadlineMs?: number;
  now(): number;
};

const DEADLINE_MS = 10_000;
/** Maximum number of callbacks processed concurrently. */
const MAX_CONCURRENT = 16;
/**
 * The size limit of the cache that detects replayed callbacks. Only callbacks with a state that Rollcall
 * issued add an entry.
 */
const MAX_USED_STATES = 10_000;

/**
 * The contents of the OIDC state cookie. It is encrypted with the same keys as session cookies, but the
 * schemas differ, so one cannot be used as the other.
 */
const Pending = z.object({
  kind: z.literal('log-in'),
  state: z.string(),
  nonce: z.string(),
  verifier: z.string(),
  next: z.string(),
  untilMs: z.int(),
});
type Pending = z.infer<typeof Pending>;

export function createOidc({ settings, limits, keys, deadlineMs = DEADLINE_MS, now }: OidcDeps): Oidc {
  const provider = createProvider({ settings, deadlineMs, now });
  const used = boundedMap<true>(MAX_USED_STATES);
  let inFlight = 0;

  const readPending = (sealed: string | null): Pending | null => {
    const parsed = Pending.safeParse(sealed === null ? undefined : unseal(sealed, keys.all()));
    return parsed.success && now() < parsed.data.untilMs ? parsed.data : null;
  };
  /** Marks the state as used. Returns false on a replay. */
  const markUsed = ({ state }: Pending): boolean => {
    if (used.has(state)) return false;
    used.set(state, true);
    return true;
  };
  const reject = (failure: OidcFailure, name: string | null = null) => err({ ...failure, name });

  return {
    label: settings.label,
    home: settings.redirectUri.slice(0, -OIDC_CALLBACK_PATH.length),
    async begin(next, forceLogin) {
      const binding = { state: randomState(), nonce: randomNonce(), verifier: randomPKCECodeVerifier() };
      const url = await provider.urlFor(binding, forceLogin);
      if (!url.ok) return url;
      const pending: Pending = { kind: 'log-in', ...binding, next, untilMs: now() + PENDING_MS };
      return ok({ url: url.value, sealed: seal(pending, keys.current(now())) });
    },
    nextOf: (sealed) => readPending(sealed)?.next ?? null,
    async finish(sealed, callbackParams) {
      const pending = readPending(sealed);
      if (pending === null) return reject({ problem: 'expired', reason: 'no login is in progress' });
      // Check the state before contacting the provider.
      if (callbackParams.getAll('state').join() !== pending.state)
        return reject({ problem: 'expired', reason: 'the state belongs to a different login' });
      if (inFlight >= MAX_CONCURRENT)
        return reject({ problem: 'busy', reason: 'too many concurrent logins' });
      if (!markUsed(pending)) return reject({ problem: 'expired', reason: 'the callback was already used' });
      inFlight += 1;
      const claims = await provider.claimsOf(callbackParams, pending).finally(() => (inFlight -= 1));
      if (!claims.ok) return reject(claims.error);
      const person = userFromClaims(claims.value, settings);
      if (!person.ok) {
        const { name, ...failure } = person.error;
        return reject(failure, name);
      }
      const { name, role } = person.value;
      return ok({ by: 'oidc', name, role, clusters: 'all', mark: markOf(settings, role) });
    },
    standing: ({ role, mark }) =>
      markOf(settings, role) === mark ? { role, clusters: 'all', limits } : null,
  };
}

/** Hashes the configuration that grants a role, so that changing it invalidates existing sessions. */
function markOf({ issuer, clientId, nameClaim, rolesClaim, roles }: OidcSettings, role: Role): string {
  // Only a verified address grants a role. Renaming the source would end the current sessions.
  const source = rolesClaim === 'email' ? 'verified email' : rolesClaim;
  const text = JSON.stringify([issuer, clientId, nameClaim, source, role, roles[role].toSorted()]);
  return createHash('sha256').update(text).digest('base64url').slice(0, 16);
}
