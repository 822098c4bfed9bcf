/**
 * Manages display links and API tokens. A display link grants read access to the wall dashboard of its
 * clusters, and an API token has a role. Tokens are long and random, so storing only their SHA-256 digests is
 * safe and guessing is impractical.
 */

import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { DAY_MS, MINUTE_MS } from '../domain/time.ts';
import type { StoredToken, StoreFailure, StoreResult } from '../history/store.ts';
import { type Result, err, ok } from '../util/result.ts';
import type { DisplayClusters } from '../wire/display.ts';
import type { Role } from '../wire/session.ts';
import { API_TOKEN_PREFIX } from './authenticator.ts';
import { clientNetworkOf } from './client-address.ts';
import type { SessionLimits } from './session.ts';
import type { SessionClaims, Identity, SessionGrant } from './session.ts';
import { type Throttle, createThrottle } from './throttle.ts';
import { CREATOR_LOGINS, type Rights, type TokenCreator, commonRights } from './token-rights.ts';
import type { Viewer } from './viewer.ts';

/**
 * The longest cookie lifetime that browsers allow. The cookie is renewed on use. Source: RFC 6265bis, 5.5.
 */
const IDLE_MS = 400 * DAY_MS;
/** A display session ends only when its link is revoked or it reaches the idle timeout. */
export const DISPLAY_LIMITS: SessionLimits = { idleMs: IDLE_MS, longestMs: 1000 * IDLE_MS };
/** Revoked tokens are retained for as long as browsers may still send their cookies. */
const REVOKED_RETENTION_MS = IDLE_MS;
const TOKEN_BYTES = 32;
/** Maximum number of valid display links and API tokens combined. */
export const MAX_TOKENS = 500;
/** The last-used time is saved at most this often. */
const LAST_USED_INTERVAL_MS = MINUTE_MS;

/** `unreadable` means that the tokens could not be loaded from the store. */
export type DisplayLoginError =
  | { kind: 'unknown' }
  | { kind: 'revoked' }
  | { kind: 'unreadable' }
  | { kind: 'throttled'; waitMs: number };

export type CreateTokenError =
  | { kind: 'too-many' }
  /** A valid API token already has this name. */
  | { kind: 'name-taken' }
  | { kind: 'unreadable' }
  | { kind: 'not-kept'; failure: StoreFailure };

/** Token metadata, with the rights that its creator's leave it. `role` is null for a display link. */
export type IssuedToken = Omit<StoredToken, 'tokenSha256'> & {
  /** Set while no rights are left. `role` and `clusters` are then those that it was created with. */
  isSuspended?: true;
};

export type Tokens = {
  /** Lists the tokens, newest first. Returns null if they could not be loaded. */
  list(): readonly IssuedToken[] | null;
  /** Resolves once the token is stored. This is the only time that the secret is available. */
  create(
    draft: { name: string; clusters: DisplayClusters; role: Role | null; expiresAtMs: number | null },
    by: Pick<Viewer, 'name' | 'by'> | null,
    /** The API token that makes the request. The new token is valid only as long as that one. */
    parentId?: string,
  ): Promise<Result<{ issued: IssuedToken; secret: string }, CreateTokenError>>;
  /**
   * Revokes a token immediately. Idempotent. An error means that the revocation was not saved and will be
   * lost on restart.
   */
  revoke(issued: IssuedToken): Promise<Result<IssuedToken, { message: string }>>;
  /** Returns null if the API token is not valid. */
  identifyApiToken(secret: string): Identity | null;
  /** Whether the API token is unknown only because the store cannot be read, so that it may be valid. */
  isUnverifiable(secret: string): boolean;
  /** Authenticates a display link. `first` is true on its first use. */
  authenticateDisplay(
    token: string,
    address: string,
  ): Result<{ identity: Identity; first: boolean }, DisplayLoginError>;
  /** Returns the token's current permissions, or null if it is invalid. Also updates its last-used time. */
  standing(claims: SessionClaims): SessionGrant | null;
  /** Why a display link's session ended. Null if the link itself is still valid. */
  whyEnded(claims: SessionClaims): 'revoked' | 'unreadable' | null;
  /** Reloads the tokens, because CLI commands can also create and revoke them. */
  reload(): void;
};

export type TokensDeps = {
  store: {
    tokens(): StoreResult<StoredToken[]>;
    putToken(token: StoredToken, forgetBeforeMs: number): StoreResult<void>;
  };
  /** Returns null if the creator has no access. Omitted if login is disabled, so that nobody is limited. */
  creatorRights?: ((creator: TokenCreator) => Rights | null) | undefined;
  onError(message: string, failure: StoreFailure): void;
  now(): number;
};

/** Resolves after the first attempt to load the tokens, even if it fails. */
export async function openTokens(deps: TokensDeps): Promise<Tokens> {
  const { store, creatorRights, onError, now } = deps;
  const throttle: Throttle = createThrottle(now);
  let tokensById: Map<string, StoredToken> | null = null;
  let reading = false;
  let errorReported = false;
  /** While false, a token that is not cached may exist, because other processes also create tokens. */
  let isReadable = false;

  const read = async (): Promise<void> => {
    if (reading) return;
    reading = true;
    const found = await store.tokens();
    reading = false;
    isReadable = found.ok;
    if (found.ok) {
      tokensById ??= new Map();
      for (const token of found.value) {
        const cached = tokensById.get(token.id);
        if (cached === undefined) tokensById.set(token.id, token);
        else {
          cached.revokedAtMs ??= token.revokedAtMs;
          // Another process may have served the token since.
          cached.firstUsedAtMs ??= token.firstUsedAtMs;
          if ((token.lastSeenAtMs ?? 0) > (cached.lastSeenAtMs ?? 0))
            cached.lastSeenAtMs = token.lastSeenAtMs;
        }
      }
    } else if (tokensById === null && !errorReported) {
      errorReported = true;
      onError(
        'could not load the display links and tokens; requests that use them get status 503',
        found.error,
      );
    }
  };
  const put = (token: StoredToken): StoreResult<void> => store.putToken(token, now() - REVOKED_RETENTION_MS);
  const change = (token: StoredToken, patch: Partial<StoredToken>): StoredToken => {
    const changed = { ...token, ...patch };
    tokensById?.set(token.id, changed);
    return changed;
  };
  /** Saves the last-used time in the background, so that the request is not delayed. */
  const recordUse = (token: StoredToken): void => {
    const seen = change(token, { firstUsedAtMs: token.firstUsedAtMs ?? now(), lastSeenAtMs: now() });
    void put(seen).then((written) => {
      if (!written.ok) onError('could not save the last-used time of a token', written.error);
    });
  };
  /** A token counts as revoked from the time when the API token that created it was revoked or expired. */
  const revokedAt = (token: StoredToken): number | null => {
    const parentId = parentIdOf(token.id);
    if (token.revokedAtMs !== null || parentId === null) return token.revokedAtMs;
    const parent = tokensById?.get(parentId);
    if (parent === undefined) return token.madeAtMs;
    return isValid(parent) ? null : (parent.revokedAtMs ?? parent.expiresAtMs);
  };
  const isValid = (token: StoredToken): boolean =>
    revokedAt(token) === null && (token.expiresAtMs === null || now() < token.expiresAtMs);
  /** A display link is limited by the creator of the API token that created it. */
  const currentRights = (token: StoredToken): Rights | null => {
    const own: Rights = { role: token.role ?? 'viewer', clusters: token.clusters };
    const creator = creatorOf(tokensById?.get(parentIdOf(token.id) ?? token.id) ?? token);
    if (creator === null || creatorRights === undefined) return own;
    const limit = creatorRights(creator);
    return limit && commonRights(own, limit);
  };
  const isUsable = (token: StoredToken): boolean => isValid(token) && currentRights(token) !== null;
  const toIssued = (token: StoredToken): IssuedToken => {
    const issued = withoutDigest({ ...token, revokedAtMs: revokedAt(token) });
    const rights = currentRights(token);
    if (rights === null) return { ...issued, isSuspended: true };
    const clusters = rights.clusters === 'all' ? 'all' : [...rights.clusters];
    return { ...issued, role: token.role && rights.role, clusters };
  };
  const find = (secret: string): StoredToken | undefined => {
    const digest = digestOf(secret);
    return [...(tokensById?.values() ?? [])].find(({ tokenSha256 }) => tokenSha256 === digest);
  };
  await read();

  return {
    list: () => tokensById && [...tokensById.values()].map(toIssued).toReversed(),
    async create(draft, by, parentId) {
      if (tokensById === null) return err({ kind: 'unreadable' });
      const validTokens = [...tokensById.values()].filter(isValid);
      if (validTokens.length >= MAX_TOKENS) return err({ kind: 'too-many' });
      if (draft.role !== null && validTokens.some(({ role, name }) => role !== null && name === draft.name))
        return err({ kind: 'name-taken' });
      const secret =
        (draft.role === null ? '' : API_TOKEN_PREFIX) + randomBytes(TOKEN_BYTES).toString('base64url');
      const id = (draft.role === null || by === null ? '' : loginPrefix(by.by)) + randomUUID();
      const token: StoredToken = {
        ...draft,
        id: parentId === undefined ? id : id + PARENT_SEPARATOR + parentId,
        tokenSha256: digestOf(secret),
        madeAtMs: now(),
        madeBy: by?.name ?? null,
        firstUsedAtMs: null,
        lastSeenAtMs: null,
        revokedAtMs: null,
      };
      // Cache it before the write, so that a concurrent request finds the name taken.
      tokensById.set(token.id, token);
      const written = await put(token);
      if (!written.ok) {
        tokensById.delete(token.id);
        return err({ kind: 'not-kept', failure: written.error });
      }
      return ok({ issued: withoutDigest(token), secret });
    },
    async revoke({ id }) {
      const token = tokensById?.get(id);
      if (token === undefined) return err({ message: 'the token no longer exists' });
      // Save even if the token is already revoked, because the earlier write may have failed.
      const revoked = change(token, { revokedAtMs: token.revokedAtMs ?? now() });
      const written = await put(revoked);
      return written.ok ? ok(withoutDigest(revoked)) : written;
    },
    identifyApiToken(secret) {
      const token = find(secret);
      if (token === undefined || token.role === null || !isUsable(token)) return null;
      return { by: 'token', name: token.name, role: token.role, clusters: [], mark: token.id };
    },
    isUnverifiable: (secret) => !isReadable && find(secret) === undefined,
    authenticateDisplay(secret, address) {
      const display = find(secret);
      if (display === undefined && !isReadable) return err({ kind: 'unreadable' });
      if (display === undefined || display.role !== null) {
        // Throttle only invalid tokens, so that a valid one is not delayed by other clients at the same
        // address.
        const admitted = throttle.admit(clientNetworkOf(address), address);
        return err(admitted.ok ? { kind: 'unknown' } : { kind: 'throttled', waitMs: admitted.error });
      }
      const { id, name, firstUsedAtMs } = display;
      if (!isUsable(display)) return err({ kind: 'revoked' });
      recordUse(display);
      // Clusters are looked up on each request, because the full list may not fit in a cookie.
      const identity: Identity = { by: 'display', name, role: 'viewer', clusters: [], mark: id };
      return ok({ identity, first: firstUsedAtMs === null });
    },
    standing({ mark }) {
      const token = mark === null ? undefined : tokensById?.get(mark);
      if (token === undefined || !isValid(token)) return null;
      const rights = currentRights(token);
      if (rights === null) return null;
      if (now() - (token.lastSeenAtMs ?? 0) >= LAST_USED_INTERVAL_MS) recordUse(token);
      return { ...rights, limits: DISPLAY_LIMITS };
    },
    whyEnded({ mark }) {
      const display = mark === null ? undefined : tokensById?.get(mark);
      if (display === undefined && !isReadable) return 'unreadable';
      return display === undefined || !isUsable(display) ? 'revoked' : null;
    },
    reload: () => void read(),
  };
}

/**
 * The ID of a token that an API token created ends with the ID of that API token. As part of the ID, the
 * relation survives every export, import and move of the history.
 */
const PARENT_SEPARATOR = '_';
export const parentIdOf = (id: string): string | null => id.split(PARENT_SEPARATOR)[1] ?? null;

/** Returns the valid display links that end with an API token. Call it before revoking the token. */
export const dependentLinks = (tokens: Tokens, parent: IssuedToken): IssuedToken[] =>
  (tokens.list() ?? []).filter(({ id, revokedAtMs }) => revokedAtMs === null && parentIdOf(id) === parent.id);

/** The ID of an API token starts with its creator's login method, because users of two methods can have one name. */
const loginPrefix = (by: Viewer['by']): string => `${by}-`;

/** Null for the command line. A display link has no creator either, so that no wall goes dark unexpectedly. */
export const creatorOf = ({ id, role, madeBy }: IssuedToken): TokenCreator | null =>
  role === null || madeBy === null
    ? null
    : { name: madeBy, by: CREATOR_LOGINS.find((by) => id.startsWith(loginPrefix(by))) ?? null };

const digestOf = (token: string): string => createHash('sha256').update(token).digest('hex');

const withoutDigest = ({ tokenSha256: _digest, ...issued }: StoredToken): IssuedToken => issued;
