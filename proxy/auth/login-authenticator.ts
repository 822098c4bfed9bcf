/** Knows people by what they logged in with. */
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

/** What is to be known of display links and of programs' tokens here. */
export type KnownTokens = {
  /** Whose token a program sends; null: it is none that holds. */
  programOf(secret: string): Identity | null;
  standing(claims: Claims): Standing | null;
  /** Why a session by a link holds no longer; null: not because of the link. */
  whyEnded(claims: Claims): 'revoked' | 'unreadable' | null;
  /** Called from time to time. */
  look(): void;
};

/** Who is known, and the ways to become so; null: there is no such way. */
export type LogIns = {
  access: Access;
  passwords: Passwords | null;
  oidc: Oidc | null;
  /** Others have ended these sessions. */
  learn(endings: readonly Ending[]): void;
};

export type AccessDeps = {
  limits: SessionLimits;
  accounts: readonly Account[];
  tokens: KnownTokens;
  /** Null: nobody's word is taken for who somebody is. */
  vouching: Vouching | null;
  /** Null: nobody logs in by a provider. */
  oidc: Oidc | null;
  publicUrl: string | null;
  trustedProxies: readonly string[];
  keys: SessionKeys;
  /** Sessions that were ended before their time; null: that could not be read, so what began before now holds no longer. */
  endings: readonly Ending[] | null;
  /** Keeps one over a restart. */
  keep(ending: Ending): void;
  /** How often it is looked whether a session has ended by itself, ms. */
  lookEveryMs: number;
  now(): number;
  /** By which sessions end, where that is not the same: they outlast a clock that is wrong for a while. */
  sessionsEndBy?: (() => number) | undefined;
};

export function startAccess(deps: AccessDeps): LogIns {
  const { accounts, tokens, vouching, oidc, limits, keys, keep, now } = deps;
  const clientOf = createClientOf(deps.trustedProxies, deps.publicUrl);
  const root = rootOf(deps.publicUrl);
  const placeOf = (request: IncomingMessage): Place => ({ secure: clientOf(request).secure, root });
  const passwords = accounts.length === 0 ? null : createPasswords(accounts, limits, now);
  const startedAtMs = now();
  /** Where it could not be read what was ended, what began before counts for nothing. */
  const unlessUnread =
    (standing: (claims: Claims) => Standing | null) =>
    (claims: Claims): Standing | null =>
      deps.endings === null && claims.startedAtMs < startedAtMs ? null : standing(claims);
  const standings: Standings = {
    ...(passwords !== null && { account: unlessUnread(passwords.standing) }),
    ...(oidc !== null && { oidc: unlessUnread(oidc.standing) }),
    // What was ended of these is in no other place than which of them there are.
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
      // Whoever may nothing by that may have logged in otherwise; what nobody can make sense of is nobody's.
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
