/**
 * Tokens: whoever has that of a display link reads the walls of its clusters, and a program with one of its own does what its role allows,
 * for as long as it is not revoked. Tokens are random and long, so that only their digests need to be known here, and nothing is gained by guessing.
 */
import { createHash, randomBytes, randomUUID } from 'node:crypto';
import type { KeptToken, StoreFailure, Stored } from '../history/store.ts';
import { type Result, err, ok } from '../result.ts';
import type { DisplayClusters } from '../wire/display.ts';
import type { Role } from '../wire/session.ts';
import type { SessionLimits } from './session.ts';
import { PROGRAM_PREFIX } from './authenticator.ts';
import { netOf } from './client-address.ts';
import type { Claims, Identity, Standing } from './session.ts';
import { type Throttle, createThrottle } from './throttle.ts';
import { DAY_MS } from '../domain/time.ts';

/** As long as browsers keep a cookie at most; it is renewed while it is used. Source: RFC 6265bis, 5.5. */
const IDLE_MS = 400 * DAY_MS;
/** A wall never logs out: what ends it is that it is revoked, or that nobody looks for all of that time. */
export const DISPLAY_LIMITS: SessionLimits = { idleMs: IDLE_MS, longestMs: 1000 * IDLE_MS };
/** For how long a cookie of one that was revoked may turn up. */
const REMEMBERED_MS = IDLE_MS;
const TOKEN_BYTES = 32;
/** That hold, of display links and of programs' tokens. */
export const MOST_TOKENS = 500;
/** What is written of when a token was last used is as coarse as this. */
const SEEN_EVERY_MS = 3_600_000;

/** `unreadable`: it cannot be known now which links there are. */
export type EntryRefusal =
  | { kind: 'unknown' }
  | { kind: 'revoked' }
  | { kind: 'unreadable' }
  | { kind: 'throttled'; waitMs: number };

export type MakeRefusal =
  | { kind: 'too-many' }
  /** Another program's token has that name, and holds. */
  | { kind: 'name-taken' }
  | { kind: 'unreadable' }
  | { kind: 'not-kept'; message: string };

/** What is known of a token. `role`: of the program that has it; null: it is that of a display link. */
export type Issued = Omit<KeptToken, 'tokenSha256'>;

export type Tokens = {
  /** The newest first; null: that cannot be known now. */
  list(): readonly Issued[] | null;
  /** Resolves once it is kept. `secret`: the token itself, which is told here and nowhere else. */
  make(
    draft: { name: string; clusters: DisplayClusters; role: Role | null; expiresAtMs: number | null },
    by: string | null,
  ): Promise<Result<{ issued: Issued; secret: string }, MakeRefusal>>;
  /** Holds at once. One that was revoked before is left as it is. The error: that could not be kept, so it holds again after the next start. */
  revoke(issued: Issued): Promise<Result<Issued, { message: string }>>;
  /** Whose token a program sends; null: it is none that holds. */
  programOf(secret: string): Identity | null;
  /** `first`: nobody did so before. */
  enter(token: string, address: string): Result<{ identity: Identity; first: boolean }, EntryRefusal>;
  /** What a session by a link is worth now. Whoever has one is seen by that. */
  standing(claims: Claims): Standing | null;
  /** Why such a session holds no longer; null: not because of the link. */
  whyEnded(claims: Claims): 'revoked' | 'unreadable' | null;
  /** Reads again which there are: commands make and revoke them, too. */
  look(): void;
};

export type TokensDeps = {
  store: {
    tokens(): Stored<KeptToken[]>;
    putToken(token: KeptToken, forgetBeforeMs: number): Stored<void>;
  };
  /** Is told that something could not be read, or not be kept. */
  onTrouble(what: string, failure: StoreFailure): void;
  now(): number;
};

/** Resolves once it is known which there are, or that this cannot be read. */
export async function openTokens(deps: TokensDeps): Promise<Tokens> {
  const { store, onTrouble, now } = deps;
  const throttle: Throttle = createThrottle(now);
  let kept: Map<string, KeptToken> | null = null;
  let reading = false;
  let told = false;

  const read = async (): Promise<void> => {
    if (reading) return;
    reading = true;
    const found = await store.tokens();
    reading = false;
    if (found.ok) {
      kept ??= new Map();
      for (const token of found.value) {
        const known = kept.get(token.id);
        if (known === undefined) kept.set(token.id, token);
        else known.revokedAtMs ??= token.revokedAtMs;
      }
    } else if (kept === null && !told) {
      told = true;
      onTrouble(
        'which display links and tokens there are could not be read, so that none holds',
        found.error,
      );
    }
  };
  const put = (token: KeptToken): Stored<void> => store.putToken(token, now() - REMEMBERED_MS);
  const change = (token: KeptToken, differs: Partial<KeptToken>): KeptToken => {
    const changed = { ...token, ...differs };
    kept?.set(token.id, changed);
    return changed;
  };
  /** That somebody is there is not worth holding them up. */
  const see = (token: KeptToken): void => {
    const seen = change(token, { firstUsedAtMs: token.firstUsedAtMs ?? now(), lastSeenAtMs: now() });
    void put(seen).then((written) => {
      if (!written.ok) onTrouble('when a token was last used could not be kept', written.error);
    });
  };
  const holds = ({ revokedAtMs, expiresAtMs }: KeptToken): boolean =>
    revokedAtMs === null && (expiresAtMs === null || now() < expiresAtMs);
  const find = (secret: string): KeptToken | undefined => {
    const digest = digestOf(secret);
    return [...(kept?.values() ?? [])].find(({ tokenSha256 }) => tokenSha256 === digest);
  };
  await read();

  return {
    list: () => (kept === null ? null : [...kept.values()].map(shown).toReversed()),
    async make(draft, by) {
      if (kept === null) return err({ kind: 'unreadable' });
      const holding = [...kept.values()].filter(holds);
      if (holding.length >= MOST_TOKENS) return err({ kind: 'too-many' });
      if (draft.role !== null && holding.some(({ role, name }) => role !== null && name === draft.name))
        return err({ kind: 'name-taken' });
      const secret =
        (draft.role === null ? '' : PROGRAM_PREFIX) + randomBytes(TOKEN_BYTES).toString('base64url');
      const token: KeptToken = {
        ...draft,
        id: randomUUID(),
        tokenSha256: digestOf(secret),
        madeAtMs: now(),
        madeBy: by,
        firstUsedAtMs: null,
        lastSeenAtMs: null,
        revokedAtMs: null,
      };
      const written = await put(token);
      if (!written.ok) return err({ kind: 'not-kept', message: written.error.message });
      kept.set(token.id, token);
      return ok({ issued: shown(token), secret });
    },
    async revoke({ id }) {
      const token = kept?.get(id);
      if (token === undefined) return err({ message: 'it is no longer there' });
      // Also one that is revoked already: that may not have been kept.
      const revoked = change(token, { revokedAtMs: token.revokedAtMs ?? now() });
      const written = await put(revoked);
      return written.ok ? ok(shown(revoked)) : written;
    },
    programOf(secret) {
      const token = find(secret);
      if (token === undefined || token.role === null || !holds(token)) return null;
      return { by: 'token', name: token.name, role: token.role, clusters: [], mark: token.id };
    },
    enter(secret, address) {
      if (kept === null) return err({ kind: 'unreadable' });
      const display = find(secret);
      if (display === undefined || display.role !== null) {
        // Only tokens that are none are slowed: a right one is not to wait for what its neighbours try.
        const admitted = throttle.admit(netOf(address), address);
        return err(admitted.ok ? { kind: 'unknown' } : { kind: 'throttled', waitMs: admitted.error });
      }
      const { id, name, firstUsedAtMs } = display;
      if (!holds(display)) return err({ kind: 'revoked' });
      see(display);
      // Which clusters is looked up each time: all of their names would be too much for a cookie.
      const identity: Identity = { by: 'display', name, role: 'viewer', clusters: [], mark: id };
      return ok({ identity, first: firstUsedAtMs === null });
    },
    standing({ mark }) {
      const token = mark === null ? undefined : kept?.get(mark);
      if (token === undefined || !holds(token)) return null;
      if (now() - (token.lastSeenAtMs ?? 0) >= SEEN_EVERY_MS) see(token);
      return { role: token.role ?? 'viewer', clusters: token.clusters, limits: DISPLAY_LIMITS };
    },
    whyEnded({ mark }) {
      if (kept === null) return 'unreadable';
      const display = mark === null ? undefined : kept.get(mark);
      return display === undefined || !holds(display) ? 'revoked' : null;
    },
    look: () => void read(),
  };
}

const digestOf = (token: string): string => createHash('sha256').update(token).digest('hex');

const shown = ({ tokenSha256: _digest, ...issued }: KeptToken): Issued => issued;
