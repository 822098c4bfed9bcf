/**
 * Sessions are stateless: the cookie contains the user and the start time. The server stores only
 * revocations.
 */

import { randomUUID } from 'node:crypto';
import type { SessionRevocation } from '../history/store.ts';
import type { AuthMethod } from '../wire/session.ts';
import { unseal, seal } from './seal.ts';
import type { SessionKeys } from './session-keys.ts';
import { SessionClaims, type Identity, type SessionGrant, type SessionLimits } from './session.ts';
import type { Viewer } from './viewer.ts';

/**
 * One validator per login method. A session is invalid if its method has no validator or the validator
 * returns null.
 */
export type GrantResolvers = Partial<
  Record<SessionClaims['by'], (claims: SessionClaims) => SessionGrant | null>
>;

export type SessionsDeps = {
  keys: SessionKeys;
  standings: GrantResolvers;
  /** Stored revocations that have not expired yet. */
  endings: readonly SessionRevocation[];
  /** Persists a revocation so that it survives a restart. */
  saveRevocation(ending: SessionRevocation): void;
  now(): number;
  /** The clock for expiry and renewal. Defaults to `now`. */
  endsBy?: (() => number) | undefined;
};

export type Sessions = {
  /** Starts a session. `sealed` is the encrypted cookie value. */
  begin(identity: Identity): { viewer: Viewer; sealed: string };
  /**
   * Returns the viewer for a client that authenticates on every request and has no session. Returns null if
   * the identity is not valid.
   */
  viewerOf(identity: Identity): Viewer | null;
  /** Returns null unless the cookie belongs to a valid session. */
  find(sealed: string): Viewer | null;
  /** Decrypts a cookie without checking that the session is still valid. Returns null if decryption fails. */
  read(sealed: string): SessionClaims | null;
  /**
   * Returns a cookie that extends the session, or null if renewal is not due or the viewer has no valid
   * session.
   */
  renew(viewer: Viewer): { sealed: string; forMs: number } | null;
  end(viewer: Viewer): void;
  /** Ends all sessions of the same user. */
  endAll(viewer: Viewer): void;
  /** Applies revocations made by other Rollcall processes. */
  applyRevocations(endings: readonly SessionRevocation[]): void;
  /** Calls the listener once when the session becomes invalid. Returns an unsubscribe function. */
  onSessionEnd(viewer: Viewer, listener: () => void): () => void;
  /** Notifies the listeners of sessions that have ended. Call it periodically. */
  check(): void;
};

/** The fraction of the idle timeout after which a cookie is renewed. */
const RENEWED_AFTER = 0.1;

export function createSessions({
  keys,
  standings,
  endings,
  saveRevocation,
  now,
  endsBy = now,
}: SessionsDeps): Sessions {
  const ended = new Map(endings.map((ending) => [keyOf(ending), ending]));
  const listeners = new Set<{ claims: SessionClaims; listener: () => void }>();
  const claimsOf = new WeakMap<Viewer, SessionClaims>();

  const wasEnded = ({ id, by, name, startedAtMs }: SessionClaims): boolean => {
    if (ended.has(keyOf({ kind: 'session', subject: id }))) return true;
    const everywhere = ended.get(keyOf({ kind: 'everywhere', subject: userKeyOf(by, name) }));
    return everywhere !== undefined && startedAtMs <= everywhere.atMs;
  };
  const endOf = ({ startedAtMs, usedAtMs }: SessionClaims, { idleMs, longestMs }: SessionLimits): number =>
    Math.min(startedAtMs + longestMs, usedAtMs + idleMs);

  const grantOf = (claims: SessionClaims): SessionGrant | null => {
    if (wasEnded(claims)) return null;
    const standing = standings[claims.by]?.(claims) ?? null;
    return standing === null || endsBy() >= endOf(claims, standing.limits) ? null : standing;
  };
  const read = (sealed: string): SessionClaims | null => {
    const parsed = SessionClaims.safeParse(unseal(sealed, keys.all()));
    return parsed.success ? parsed.data : null;
  };
  const viewerOf = (claims: SessionClaims, { role, clusters, limits }: SessionGrant): Viewer => {
    const { id, by, name } = claims;
    const viewer: Viewer = {
      name,
      role,
      by,
      clusters,
      session: by === 'token' ? null : { id, endsAtMs: endOf(claims, limits) },
    };
    claimsOf.set(viewer, claims);
    return viewer;
  };
  const check = (): void => {
    for (const entry of [...listeners]) {
      if (grantOf(entry.claims) !== null || !listeners.delete(entry)) continue;
      entry.listener();
    }
  };
  const revoke = (
    viewer: Viewer,
    kind: SessionRevocation['kind'],
    subjectOf: (claims: SessionClaims) => string,
  ): void => {
    const claims = claimsOf.get(viewer);
    const standing = claims === undefined ? null : grantOf(claims);
    if (claims === undefined || standing === null || viewer.session === null) return;
    const atMs = Math.max(now(), claims.startedAtMs);
    const ending = { kind, subject: subjectOf(claims), atMs, untilMs: atMs + standing.limits.longestMs };
    for (const [key, { untilMs }] of ended) if (untilMs < atMs) ended.delete(key);
    ended.set(keyOf(ending), ending);
    saveRevocation(ending);
    check();
  };

  return {
    begin(identity) {
      const everywhere = ended.get(
        keyOf({ kind: 'everywhere', subject: userKeyOf(identity.by, identity.name) }),
      );
      // The start time must be later than the user's last "log out everywhere", even if that was in the same
      // millisecond or the clock was set back.
      const startedAtMs = Math.max(now(), (everywhere?.atMs ?? -1) + 1);
      const claims: SessionClaims = { ...identity, id: randomUUID(), startedAtMs, usedAtMs: startedAtMs };
      const standing = grantOf(claims);
      if (standing === null)
        throw new Error(`cannot start a session: the ${identity.by} identity is not valid`);
      return { viewer: viewerOf(claims, standing), sealed: seal(claims, keys.current(now())) };
    },
    viewerOf(identity) {
      const claims = { ...identity, id: randomUUID(), startedAtMs: now(), usedAtMs: endsBy() };
      const standing = grantOf(claims);
      return standing && viewerOf(claims, standing);
    },
    find(sealed) {
      const claims = read(sealed);
      const standing = claims === null ? null : grantOf(claims);
      return claims === null || standing === null ? null : viewerOf(claims, standing);
    },
    read,
    renew(viewer) {
      const claims = claimsOf.get(viewer);
      const standing = claims === undefined ? null : grantOf(claims);
      if (claims === undefined || standing === null || viewer.session === null) return null;
      const nowMs = endsBy();
      if (nowMs - claims.usedAtMs < standing.limits.idleMs * RENEWED_AFTER) return null;
      const used = { ...claims, usedAtMs: nowMs };
      // Update the listeners too, so that open streams last as long as the renewed session.
      for (const entry of listeners) if (entry.claims.id === used.id) entry.claims = used;
      return { sealed: seal(used, keys.current(now())), forMs: endOf(used, standing.limits) - nowMs };
    },
    end(viewer) {
      revoke(viewer, 'session', ({ id }) => id);
    },
    endAll(viewer) {
      revoke(viewer, 'everywhere', ({ by, name }) => userKeyOf(by, name));
    },
    applyRevocations(others) {
      for (const ending of others) {
        const existing = ended.get(keyOf(ending));
        if (existing === undefined || existing.atMs < ending.atMs) ended.set(keyOf(ending), ending);
      }
      check();
    },
    onSessionEnd(viewer, listener) {
      const claims = claimsOf.get(viewer);
      if (claims === undefined) return () => {};
      const entry = { claims, listener };
      listeners.add(entry);
      return () => listeners.delete(entry);
    },
    check,
  };
}

/** Includes the login method, because the same name can refer to different users under different methods. */
const userKeyOf = (by: AuthMethod, name: string): string => `${by} ${name}`;

const keyOf = ({ kind, subject }: Pick<SessionRevocation, 'kind' | 'subject'>): string =>
  `${kind} ${subject}`;
