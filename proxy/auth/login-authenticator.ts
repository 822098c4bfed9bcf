/**
 * The authenticator used when login is enabled. It accepts API tokens, trusted headers and session cookies.
 */
import type { IncomingMessage } from 'node:http';
import type { Ending } from '../history/store.ts';
import type { Account } from './account.ts';
import type { SessionLimits } from './session.ts';
import { createClientOf } from './client-address.ts';
import { type Place, clearCookie, readCookie, writeCookie } from './cookie.ts';
import { rootOf } from './base-path.ts';
import type { Oidc } from './oidc/login.ts';
import { type Passwords, createPasswords } from './password-login.ts';
import type { SessionKeys } from './session-keys.ts';
import { type Standings, createSessions } from './sessions.ts';
import type { Claims, Identity, Standing } from './session.ts';
import { type Viewer } from './viewer.ts';
import type { Vouching } from './trusted-header.ts';
import { type Access, programTokenIn } from './authenticator.ts';

export type KnownTokens = {
  /** Returns null if the API token is not valid. */
  programOf(secret: string): Identity | null;
  standing(claims: Claims): Standing | null;
  /** Why a display link's session ended. Null if the link itself is still valid. */
  whyEnded(claims: Claims): 'revoked' | 'unreadable' | null;
  /** Reloads the tokens. Called periodically. */
  look(): void;
};

/** The authenticator and the login methods. A method is null unless it is configured. */
export type LogIns = {
  access: Access;
  passwords: Passwords | null;
  oidc: Oidc | null;
  /** Applies session revocations made by other Rollcall processes. */
  learn(endings: readonly Ending[]): void;
};

export type AccessDeps = {
  limits: SessionLimits;
  accounts: readonly Account[];
  tokens: KnownTokens;
  /** Null if trusted header authentication is disabled. */
  vouching: Vouching | null;
  oidc: Oidc | null;
  publicUrl: string | null;
  trustedProxies: readonly string[];
  keys: SessionKeys;
  /**
   * Revoked sessions. Null if they could not be read, which invalidates all sessions from before this start.
   */
  endings: readonly Ending[] | null;
  /** Persists a revocation so that it survives a restart. */
  keep(ending: Ending): void;
  lookEveryMs: number;
  now(): number;
  /**
   * The clock for session expiry, if it differs from `now`. It lets sessions survive a temporarily wrong
   * system clock.
   */
  sessionsEndBy?: (() => number) | undefined;
};

export function startAccess(deps: AccessDeps): LogIns {
  const { accounts, tokens, vouching, oidc, limits, keys, keep, now } = deps;
  const clientOf = createClientOf(deps.trustedProxies, deps.publicUrl);
  const root = rootOf(deps.publicUrl);
  const placeOf = (request: IncomingMessage): Place => ({ secure: clientOf(request).secure, root });
  const passwords = accounts.length === 0 ? null : createPasswords(accounts, limits, now);
  const startedAtMs = now();
  /** If the revocations could not be read, reject every session that predates this start. */
  const unlessUnread =
    (standing: (claims: Claims) => Standing | null) =>
    (claims: Claims): Standing | null =>
      deps.endings === null && claims.startedAtMs < startedAtMs ? null : standing(claims);
  const standings: Standings = {
    ...(passwords !== null && { account: unlessUnread(passwords.standing) }),
    ...(oidc !== null && { oidc: unlessUnread(oidc.standing) }),
    // These need no such guard, because a token's revocation is stored with the token itself.
    display: tokens.standing,
    token: tokens.standing,
  };
  const sessions = createSessions({
    keys,
    standings,
    endings: deps.endings ?? [],
    keep,
    now,
    endsBy: deps.sessionsEndBy,
  });
  const looking = setInterval(() => {
    tokens.look();
    sessions.look();
  }, deps.lookEveryMs);
  const sealedIn = (request: IncomingMessage): string | null => readCookie(request.headers, placeOf(request));
  const sessionIn = (request: IncomingMessage): Viewer | null => {
    const sealed = sealedIn(request);
    return sealed === null ? null : sessions.find(sealed);
  };
  const access: Access = {
    ways: [...(passwords === null ? [] : ['password' as const]), ...(oidc === null ? [] : ['oidc' as const])],
    clientOf,
    root,
    viewerOf(request) {
      const secret = programTokenIn(request.headers);
      if (secret !== null) {
        const program = tokens.programOf(secret);
        return program && sessions.viewerOf(program);
      }
      const vouched = vouching?.(request) ?? null;
      if (vouched === null) return sessionIn(request);
      if (vouched.ok) return vouched.value;
      // A user with no role may still have a session from another login method. A malformed header is always
      // rejected.
      return vouched.error === 'no-role' ? sessionIn(request) : null;
    },
    refusalOf(request) {
      const vouched = vouching?.(request) ?? null;
      return vouched === null || vouched.ok ? null : vouched.error;
    },
    renewal(request, viewer) {
      const renewed = sessions.renew(viewer);
      return renewed && writeCookie(renewed.sealed, renewed.forMs, placeOf(request));
    },
    whenEnded: sessions.whenEnded,
    lapsedDisplay(request) {
      const sealed = sealedIn(request);
      const claims = sealed === null ? null : sessions.read(sealed);
      return claims?.by === 'display' ? tokens.whyEnded(claims) : null;
    },
    provider: oidc?.label ?? null,
    begin(request, identity) {
      const { viewer, sealed } = sessions.begin(identity);
      const forMs = (viewer.session?.endsAtMs ?? 0) - now();
      return { viewer, cookie: writeCookie(sealed, forMs, placeOf(request)) };
    },
    end(request, viewer, which) {
      if (viewer !== null) sessions[which === 'this' ? 'end' : 'endAll'](viewer);
      return clearCookie(placeOf(request));
    },
    look: sessions.look,
    close: () => clearInterval(looking),
  };
  return { access, passwords, oidc, learn: sessions.learn };
}
