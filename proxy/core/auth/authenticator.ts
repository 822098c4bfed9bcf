/** Identifies the user behind a request and manages session cookies. Login routes are in `features/auth`. */

import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import type { LoginMethod, HeaderAuthRejection } from '../wire/login.ts';
import { basePathOf, originOf } from './base-path.ts';
import { type ClientOf, createClientOf } from './client-address.ts';
import type { Identity } from './session.ts';
import { OPEN_VIEWER, type Viewer } from './viewer.ts';

export type Authenticator = {
  /** The available login methods. Empty if login is not required. */
  loginMethods: readonly LoginMethod[];
  clientOf: ClientOf;
  /** The base path of the public URL, usually empty. */
  root: string;
  /** The origin of the public URL, or null if none is configured. */
  publicOrigin: string | null;
  /**
   * Returns null for an unauthenticated request. Synchronous, because it runs on every request and WebSocket
   * upgrade.
   */
  viewerOf(request: IncomingMessage): Viewer | null;
  /**
   * Why the user named in a trusted header was rejected. Null if there is no such header or the user was
   * accepted.
   */
  headerAuthError(request: IncomingMessage): HeaderAuthRejection | null;
  /** Returns the `Set-Cookie` values that extend the session. Empty if renewal is not due yet. */
  renewal(request: IncomingMessage, viewer: Viewer): string[];
  /**
   * Calls the listener once when the viewer's session or token becomes invalid. Returns an unsubscribe
   * function.
   */
  onSessionEnd(viewer: Viewer, listener: () => void): () => void;
  /**
   * For an unauthenticated request: `unreadable` if its API token or display link cannot be checked,
   * `revoked` if its display link has ended, otherwise null.
   */
  tokenError(request: IncomingMessage): 'revoked' | 'unreadable' | null;
  /** Display name of the OIDC provider, or null if none is configured. */
  provider: string | null;
  /** Starts a session. `cookies` has the `Set-Cookie` values. */
  startSession(request: IncomingMessage, identity: Identity): { viewer: Viewer; cookies: string[] };
  /** Ends this session or all of the user's sessions. Returns the `Set-Cookie` values that clear it. */
  endSession(request: IncomingMessage, viewer: Viewer | null, which: 'this' | 'all'): string[];
  /** Checks for ended sessions now, without waiting for the periodic check. */
  checkSessions(): void;
  close(): void;
};

/** Distinguishes API tokens from other Bearer tokens, such as those forwarded by a reverse proxy. */
export const API_TOKEN_PREFIX = 'rollcall_';

export const readApiToken = ({ authorization = '' }: IncomingHttpHeaders): string | null =>
  new RegExp(`^Bearer +(${API_TOKEN_PREFIX}.*)$`, 'i').exec(authorization)?.[1] ?? null;

/** The authenticator used when login is disabled. */
export const createOpenAuthenticator = (
  trustedProxies: readonly string[] = [],
  publicUrl: string | null = null,
): Authenticator => {
  const clientOf = createClientOf(trustedProxies, null);
  const root = basePathOf(publicUrl);
  return {
    loginMethods: [],
    clientOf,
    root,
    publicOrigin: originOf(publicUrl),
    viewerOf: () => OPEN_VIEWER,
    headerAuthError: () => null,
    renewal: () => [],
    onSessionEnd: () => () => {},
    tokenError: () => null,
    provider: null,
    startSession() {
      throw new Error('cannot start a session: login is disabled');
    },
    endSession: () => [],
    checkSessions: () => {},
    close: () => {},
  };
};
