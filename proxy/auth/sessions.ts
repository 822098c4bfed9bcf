/**
 * Sessions are stateless: the cookie contains the user and the start time. The server stores only
 * revocations.
 */
import { randomUUID } from 'node:crypto';
import type { Ending } from '../history/store.ts';
import type { Way } from '../wire/session.ts';
import { Claims, type Identity, type Standing, type SessionLimits } from './session.ts';
import { open, seal } from './seal.ts';
import type { SessionKeys } from './session-keys.ts';
import type { Viewer } from './viewer.ts';

/**
 * One validator per login method. A session is invalid if its method has no validator or the validator
 * returns null.
 */
export type Standings = Partial<Record<Claims['by'], (claims: Claims) => Standing | null>>;

export type SessionsDeps = {
  keys: SessionKeys;
  standings: Standings;
  /** Stored revocations that have not expired yet. */
  endings: readonly Ending[];
  /** Persists a revocation so that it survives a restart. */
  keep(ending: Ending): void;
  now(): number;
  /** The clock for expiry and renewal. Defaults to `now`. */
  endsBy?: (() => number) | undefined;
};

export type Sessions = {
  /** Starts a session. `sealed` is the encrypted cookie value. */
  begin(identity: Identity): { viewer: Viewer; sealed: string };
  /**
   * For clients that authenticate on every request and have no session. Returns null if the identity is not
   * valid.
   */
  viewerOf(identity: Identity): Viewer | null;
  /** Returns null unless the cookie belongs to a valid session. */
  find(sealed: string): Viewer | null;
  /** Decrypts a cookie without checking that the session is still valid. Returns null if decryption fails. */
  read(sealed: string): Claims | null;
  /**
   * Returns a cookie that extends the session, or null if renewal is not due or the viewer has no valid
   * session.
   */
  renew(viewer: Viewer): { sealed: string; forMs: number } | null;
  end(viewer: Viewer): void;
  /** Ends all sessions of the same user. */
  endAll(viewer: Viewer): void;
  /** Applies revocations made by other Rollcall processes. */
  learn(endings: readonly Ending[]): void;
  /** Calls the listener once when the session becomes invalid. Returns an unsubscribe function. */
  whenEnded(viewer: Viewer, listener: () => void): () => void;
  /** Notifies the listeners of sessions that have ended. Call it periodically. */
  look(): void;
};

/** The fraction of the idle timeout after which a cookie is renewed. */
const RENEWED_AFTER = 0.1;

export function createSessions({
  keys,
  standings,
  endings,
  keep,
  now,
  endsBy = now,
}: SessionsDeps): Sessions {
  const ended = new Map(endings.map((ending) => [keyOf(ending), ending]));
  const listeners = new Set<{ claims: Claims; listener: () => void }>();
  const claimsOf = new WeakMap<Viewer, Claims>();

  const wasEnded = ({ id, by, name, startedAtMs }: Claims): boolean => {
    if (ended.has(keyOf({ kind: 'session', subject: id }))) return true;
    const everywhere = ended.get(keyOf({ kind: 'everywhere', subject: personOf(by, name) }));
    return everywhere !== undefined && startedAtMs <= everywhere.atMs;
  };
  const endOf = ({ startedAtMs, usedAtMs }: Claims, { idleMs, longestMs }: SessionLimits): number =>
    Math.min(startedAtMs + longestMs, usedAtMs + idleMs);

  const standingOf = (claims: Claims): Standing | null => {
    if (wasEnded(claims)) return null;
    const standing = standings[claims.by]?.(claims) ?? null;
    return standing === null || endsBy() >= endOf(claims, standing.limits) ? null : standing;
  };
  const read = (sealed: string): Claims | null => {
    const parsed = Claims.safeParse(open(sealed, keys.all()));
    return parsed.success ? parsed.data : null;
  };
  const viewerOf = (claims: Claims, { role, clusters, limits }: Standing): Viewer => {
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
  const look = (): void => {
    for (const entry of [...listeners]) {
      if (standingOf(entry.claims) !== null || !listeners.delete(entry)) continue;
      entry.listener();
    }
  };
  const endEarly = (viewer: Viewer, kind: Ending['kind'], subjectOf: (claims: Claims) => string): void => {
    const claims = claimsOf.get(viewer);
    const standing = claims === undefined ? null : standingOf(claims);
    if (claims === undefined || standing === null || viewer.session === null) return;
    const atMs = Math.max(now(), claims.startedAtMs);
    const ending = { kind, subject: subjectOf(claims), atMs, untilMs: atMs + standing.limits.longestMs };
    for (const [key, { untilMs }] of ended) if (untilMs < atMs) ended.delete(key);
    ended.set(keyOf(ending), ending);
    keep(ending);
    look();
  };

  return {
    begin(identity) {
      const everywhere = ended.get(
        keyOf({ kind: 'everywhere', subject: personOf(identity.by, identity.name) }),
      );
      // Start after the user's last "log out everywhere", even within the same millisecond or if the clock
      // was set back.
      const startedAtMs = Math.max(now(), (everywhere?.atMs ?? -1) + 1);
      const claims: Claims = { ...identity, id: randomUUID(), startedAtMs, usedAtMs: startedAtMs };
      const standing = standingOf(claims);
      if (standing === null)
        throw new Error(`cannot start a session: the ${identity.by} identity is not valid`);
      return { viewer: viewerOf(claims, standing), sealed: seal(claims, keys.current(now())) };
    },
    viewerOf(identity) {
      const claims = { ...identity, id: randomUUID(), startedAtMs: now(), usedAtMs: endsBy() };
      const standing = standingOf(claims);
      return standing && viewerOf(claims, standing);
    },
    find(sealed) {
      const claims = read(sealed);
      const standing = claims === null ? null : standingOf(claims);
      return claims === null || standing === null ? null : viewerOf(claims, standing);
    },
    read,
    renew(viewer) {
      const claims = claimsOf.get(viewer);
      const standing = claims === undefined ? null : standingOf(claims);
      if (claims === undefined || standing === null || viewer.session === null) return null;
      const nowMs = endsBy();
      if (nowMs - claims.usedAtMs < standing.limits.idleMs * RENEWED_AFTER) return null;
      const used = { ...claims, usedAtMs: nowMs };
      // Update the listeners too, so that open streams last as long as the renewed session.
      for (const entry of listeners) if (entry.claims.id === used.id) entry.claims = used;
      return { sealed: seal(used, keys.current(now())), forMs: endOf(used, standing.limits) - nowMs };
    },
    end(viewer) {
      endEarly(viewer, 'session', ({ id }) => id);
    },
    endAll(viewer) {
      endEarly(viewer, 'everywhere', ({ by, name }) => personOf(by, name));
    },
    learn(others) {
      for (const ending of others) {
        const known = ended.get(keyOf(ending));
        if (known === undefined || known.atMs < ending.atMs) ended.set(keyOf(ending), ending);
      }
      look();
    },
    whenEnded(viewer, listener) {
      const claims = claimsOf.get(viewer);
      if (claims === undefined) return () => {};
      const entry = { claims, listener };
      listeners.add(entry);
      return () => listeners.delete(entry);
    },
    look,
  };
}

/** The same name can refer to different users under different login methods. */
const personOf = (by: Way, name: string): string => `${by} ${name}`;

const keyOf = ({ kind, subject }: Pick<Ending, 'kind' | 'subject'>): string => `${kind} ${subject}`;
