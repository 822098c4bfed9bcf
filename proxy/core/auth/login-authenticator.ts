/**
 * The authenticator used when login is enabled. It accepts API tokens, trusted headers and session cookies.
 */

import type { IncomingMessage } from 'node:http';
import type { SessionRevocation } from '../history/store.ts';
import type { Account } from './account.ts';
import { type Authenticator, readApiToken } from './authenticator.ts';
import { basePathOf, originOf } from './base-path.ts';
import { createClientOf } from './client-address.ts';
import type { Oidc } from './oidc/login.ts';
import { type Passwords, createPasswords } from './password-login.ts';
import { createSessionCookies } from './session-cookies.ts';
import type { SessionKeys } from './session-keys.ts';
import type { SessionLimits } from './session.ts';
import type { SessionClaims, Identity, SessionGrant } from './session.ts';
import { type GrantResolvers, createSessions } from './sessions.ts';
import type { HeaderAuth } from './trusted-header.ts';
import { type Viewer } from './viewer.ts';

export type TokenLookup = {
  /** Returns null if the API token is not valid. */
  identifyApiToken(secret: string): Identity | null;
  isUnverifiable(secret: string): boolean;
  standing(claims: SessionClaims): SessionGrant | null;
  /** Why a display link's session ended. Null if the link itself is still valid. */
  whyEnded(claims: SessionClaims): 'revoked' | 'unreadable' | null;
  /** Reloads the tokens. Called periodically. */
  reload(): void;
};

/** The authenticator and the login methods. A method is null unless it is configured. */
export type LoginServices = {
  access: Authenticator;
  passwords: Passwords | null;
  oidc: Oidc | null;
  /** Applies session revocations made by other Rollcall processes. */
  applyRevocations(endings: readonly SessionRevocation[]): void;
};

export type AuthenticatorDeps = {
  limits: SessionLimits;
  accounts: readonly Account[];
  tokens: TokenLookup;
  /** Null if trusted header authentication is disabled. */
  headerAuth: HeaderAuth | null;
  oidc: Oidc | null;
  publicUrl: string | null;
  trustedProxies: readonly string[];
  keys: SessionKeys;
  /**
   * Revoked sessions. Null if they could not be read, which invalidates all sessions from before this start.
   */
  endings: readonly SessionRevocation[] | null;
  /** Persists a revocation so that it survives a restart. */
  saveRevocation(ending: SessionRevocation): void;
  checkIntervalMs: number;
  now(): number;
  /**
   * The clock for session expiry, if it differs from `now`. It lets sessions survive a temporarily wrong
   * system clock.
   */
  sessionsEndBy?: (() => number) | undefined;
};

export function startAuthenticator(deps: AuthenticatorDeps): LoginServices {
  const { accounts, tokens, headerAuth, oidc, limits, keys, saveRevocation, now } = deps;
  const clientOf = createClientOf(deps.trustedProxies, deps.publicUrl);
  const root = basePathOf(deps.publicUrl);
  const publicOrigin = originOf(deps.publicUrl);
  const passwords = accounts.length === 0 ? null : createPasswords(accounts, limits, now);
  const startedAtMs = now();
  /** If the revocations could not be read, reject every session that predates this start. */
  const requireRevocationList =
    (standing: (claims: SessionClaims) => SessionGrant | null) =>
    (claims: SessionClaims): SessionGrant | null =>
      deps.endings === null && claims.startedAtMs < startedAtMs ? null : standing(claims);
  const standings: GrantResolvers = {
    ...(passwords !== null && { account: requireRevocationList(passwords.standing) }),
    ...(oidc !== null && { oidc: requireRevocationList(oidc.standing) }),
    // Display links and API tokens do not need the revocation list, because each token stores its own
    // revocation.
    display: tokens.standing,
    token: tokens.standing,
  };
  const sessions = createSessions({
    keys,
    standings,
    endings: deps.endings ?? [],
    saveRevocation,
    now,
    endsBy: deps.sessionsEndBy,
  });
  const checkTimer = setInterval(() => {
    tokens.reload();
    sessions.check();
  }, deps.checkIntervalMs);
  const cookies = createSessionCookies({
    sessions,
    clientOf,
    root,
    publicOrigin,
    currentKeyId: () => keys.current(now()).id,
  });
  const sessionIn = (request: IncomingMessage): Viewer | null => {
    const cookie = cookies.find(request);
    return cookie && sessions.find(cookie.sealed);
  };
  const access: Authenticator = {
    loginMethods: [
      ...(passwords === null ? [] : ['password' as const]),
      ...(oidc === null ? [] : ['oidc' as const]),
    ],
    clientOf,
    root,
    publicOrigin,
    viewerOf(request) {
      const secret = readApiToken(request.headers);
      if (secret !== null) {
        const program = tokens.identifyApiToken(secret);
        return program && sessions.viewerOf(program);
      }
      const headerResult = headerAuth?.(request) ?? null;
      if (headerResult === null) return sessionIn(request);
      if (headerResult.ok) return headerResult.value;
      // If the trusted header names a user without a role, fall back to the session cookie. A malformed
      // header is always rejected.
      return headerResult.error === 'no-role' ? sessionIn(request) : null;
    },
    headerAuthError(request) {
      const headerResult = headerAuth?.(request) ?? null;
      return headerResult === null || headerResult.ok ? null : headerResult.error;
    },
    renewal: (request, viewer) => cookies.renew(request, viewer, sessions.renew(viewer)),
    onSessionEnd: sessions.onSessionEnd,
    tokenError(request) {
      const secret = readApiToken(request.headers);
      if (secret !== null) return tokens.isUnverifiable(secret) ? 'unreadable' : null;
      const claims = cookies.find(request)?.claims;
      return claims?.by === 'display' ? tokens.whyEnded(claims) : null;
    },
    provider: oidc?.label ?? null,
    startSession(request, identity) {
      const { viewer, sealed } = sessions.begin(identity);
      const forMs = (viewer.session?.endsAtMs ?? 0) - now();
      return { viewer, cookies: cookies.start(request, identity, { sealed, forMs }) };
    },
    endSession(request, viewer, which) {
      if (viewer !== null) sessions[which === 'this' ? 'end' : 'endAll'](viewer);
      return cookies.clear(request);
    },
    checkSessions: sessions.check,
    close: () => clearInterval(checkTimer),
  };
  return { access, passwords, oidc, applyRevocations: sessions.applyRevocations };
}
