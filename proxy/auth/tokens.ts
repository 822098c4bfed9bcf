/**
 * Manages display links and API tokens. A display link can read the walls of its clusters, and an API token
 * has a role. Tokens are long and random, so storing only their SHA-256 digests is safe and guessing is
 * impractical.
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

/**
 * The longest cookie lifetime that browsers allow. The cookie is renewed on use. Source: RFC 6265bis, 5.5.
 */
const IDLE_MS = 400 * DAY_MS;
/** A display session ends only when its link is revoked or it reaches the idle timeout. */
export const DISPLAY_LIMITS: SessionLimits = { idleMs: IDLE_MS, longestMs: 1000 * IDLE_MS };
/** Revoked tokens are retained for as long as their cookies can still appear. */
const REMEMBERED_MS = IDLE_MS;
const TOKEN_BYTES = 32;
/** Maximum number of valid display links and API tokens combined. */
export const MOST_TOKENS = 500;
/** The last-used time is saved at most this often. */
const SEEN_EVERY_MS = 3_600_000;

/** `unreadable` means that the tokens could not be loaded from the store. */
export type EntryRefusal =
  | { kind: 'unknown' }
  | { kind: 'revoked' }
  | { kind: 'unreadable' }
  | { kind: 'throttled'; waitMs: number };

export type MakeRefusal =
  | { kind: 'too-many' }
  /** A valid API token already has this name. */
  | { kind: 'name-taken' }
  | { kind: 'unreadable' }
  | { kind: 'not-kept'; message: string };

/** Token metadata. `role` is null for a display link. */
export type Issued = Omit<KeptToken, 'tokenSha256'>;

export type Tokens = {
  /** Newest first. Null if the tokens could not be loaded. */
  list(): readonly Issued[] | null;
  /** Resolves once the token is stored. This is the only time that the secret is available. */
  make(
    draft: { name: string; clusters: DisplayClusters; role: Role | null; expiresAtMs: number | null },
    by: string | null,
  ): Promise<Result<{ issued: Issued; secret: string }, MakeRefusal>>;
  /**
   * Takes effect immediately and is idempotent. On an error the revocation was not saved, so it is lost on
   * restart.
   */
  revoke(issued: Issued): Promise<Result<Issued, { message: string }>>;
  /** Returns null if the API token is not valid. */
  programOf(secret: string): Identity | null;
  /** Authenticates a display link. `first` is true on its first use. */
  enter(token: string, address: string): Result<{ identity: Identity; first: boolean }, EntryRefusal>;
  /** Returns the token's current permissions, or null if it is invalid. Also updates its last-used time. */
  standing(claims: Claims): Standing | null;
  /** Why a display link's session ended. Null if the link itself is still valid. */
  whyEnded(claims: Claims): 'revoked' | 'unreadable' | null;
  /** Reloads the tokens, because CLI commands can also create and revoke them. */
  look(): void;
};

export type TokensDeps = {
  store: {
    tokens(): Stored<KeptToken[]>;
    putToken(token: KeptToken, forgetBeforeMs: number): Stored<void>;
  };
  onTrouble(what: string, failure: StoreFailure): void;
  now(): number;
};

/** Resolves after the first attempt to load the tokens, even if it fails. */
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
      onTrouble('could not load the display links and tokens; all of them will be rejected', found.error);
    }
  };
  const put = (token: KeptToken): Stored<void> => store.putToken(token, now() - REMEMBERED_MS);
  const change = (token: KeptToken, differs: Partial<KeptToken>): KeptToken => {
    const changed = { ...token, ...differs };
    kept?.set(token.id, changed);
    return changed;
  };
  /** Saves the last-used time in the background, so that the request is not delayed. */
  const see = (token: KeptToken): void => {
    const seen = change(token, { firstUsedAtMs: token.firstUsedAtMs ?? now(), lastSeenAtMs: now() });
    void put(seen).then((written) => {
      if (!written.ok) onTrouble('could not save the last-used time of a token', written.error);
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
      if (token === undefined) return err({ message: 'the token no longer exists' });
      // Save even if the token is already revoked, because the earlier write may have failed.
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
        // Throttle only invalid tokens, so that a valid one is not delayed by other clients at the same
        // address.
        const admitted = throttle.admit(netOf(address), address);
        return err(admitted.ok ? { kind: 'unknown' } : { kind: 'throttled', waitMs: admitted.error });
      }
      const { id, name, firstUsedAtMs } = display;
      if (!holds(display)) return err({ kind: 'revoked' });
      see(display);
      // Clusters are looked up on each request, because the full list may not fit in a cookie.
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
