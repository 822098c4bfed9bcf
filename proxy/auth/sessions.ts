/**
 * Sessions, which nothing is kept of here: a cookie says whose it is and since when. What is kept is which of them have
 * been ended before their time.
 */
import { randomUUID } from 'node:crypto';
import type { Ending } from '../history/store.ts';
import type { Way } from '../wire/session.ts';
import { Claims, type Identity, type Standing, type SessionLimits } from './session.ts';
import { open, seal } from './seal.ts';
import type { SessionKeys } from './session-keys.ts';
import type { Viewer } from './viewer.ts';

/** For each way to log in; null: such a session holds no longer. What has no entry is never known. */
export type Standings = Partial<Record<Claims['by'], (claims: Claims) => Standing | null>>;

export type SessionsDeps = {
  keys: SessionKeys;
  standings: Standings;
  /** Those of before that have not been forgotten. */
  endings: readonly Ending[];
  /** Keeps one over a restart. */
  keep(ending: Ending): void;
  now(): number;
  /** By which sessions end and are renewed, where that is not the same. */
  endsBy?: (() => number) | undefined;
};

export type Sessions = {
  /** A new session, and the sealed text that stands for it. */
  begin(identity: Identity): { viewer: Viewer; sealed: string };
  /** Of somebody who proves who they are with each request, and therefore has no session; null: they are nobody who is known. */
  viewerOf(identity: Identity): Viewer | null;
  /** Null: the text stands for no session that holds. */
  find(sealed: string): Viewer | null;
  /** What the text says, whether or not that still holds; null: it is none of ours. */
  read(sealed: string): Claims | null;
  /** The text that has it hold on from now; null: there is no need yet, or it is no session of ours. */
  renew(viewer: Viewer): { sealed: string; forMs: number } | null;
  end(viewer: Viewer): void;
  /** All sessions of the same person. */
  endAll(viewer: Viewer): void;
  /** Others have ended these. */
  learn(endings: readonly Ending[]): void;
  /** Tells once when the session holds no longer. Returns the way to stop listening. */
  whenEnded(viewer: Viewer, listener: () => void): () => void;
  /** Looks whether any has ended that is listened for; to be called from time to time. */
  look(): void;
};

/** Of the time without use, the part after which a cookie is renewed. */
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
  /** What of a viewer was sealed, and of sessions that are listened for, when they were last used. */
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
      // Also within the same ms, or where the clock was put back, a new session is none of those that were ended.
      const startedAtMs = Math.max(now(), (everywhere?.atMs ?? -1) + 1);
      const claims: Claims = { ...identity, id: randomUUID(), startedAtMs, usedAtMs: startedAtMs };
      const standing = standingOf(claims);
      if (standing === null) throw new Error(`nobody is known by ${identity.by}`);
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
      // A stream that was opened before goes on for as long as the session does.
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

/** The same name may mean somebody else elsewhere. */
const personOf = (by: Way, name: string): string => `${by} ${name}`;

const keyOf = ({ kind, subject }: Pick<Ending, 'kind' | 'subject'>): string => `${kind} ${subject}`;
