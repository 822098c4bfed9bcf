/** Detects a missing or expired session and redirects to the login page. */

import type { ClustersResponse } from '~wire/api.ts';
import { withBasePath, pagePath } from '../url/base-path.ts';
import { logInPath } from '../url/log-in.ts';
import { apiPaths } from '../url/paths.ts';
import { ProxyFailure, get } from './client.ts';
import { discardDrafts } from './drafts.ts';

/**
 * Besides a missing session, these codes cover trusted headers that identify no valid user, and display links
 * that are revoked, unknown or rate-limited.
 */
const UNAUTHENTICATED_CODES =
  /^(not-logged-in|no-role|(doubled|garbled)-header|display-revoked|unknown-display|too-many-attempts)$/;

export const isNotLoggedIn = (error: unknown): error is ProxyFailure =>
  error instanceof ProxyFailure && UNAUTHENTICATED_CODES.test(error.code ?? '');

const isWall = (): boolean => pagePath().startsWith('/wall');

/**
 * Goes to the login page with a full page load, which clears all cached data. The wall reloads instead,
 * because it is unattended.
 */
export function redirectToLogin(): void {
  if (isWall()) location.reload();
  else openLoginForm();
}

function openLoginForm(): void {
  discardDrafts();
  location.replace(withBasePath(logInPath(pagePath() + location.search)));
}

let isRedirectSuspended = false;

/** Keeps a page that handles a newly enabled login itself from being redirected. Returns the undo function. */
export function suspendLoginRedirect(): () => void {
  isRedirectSuspended = true;
  return () => {
    isRedirectSuspended = false;
  };
}

/**
 * Checks whether the stream failed because the session ended, and redirects if so. A wall that never
 * connected is skipped, because it already shows a login message and retries. A page that was connected without
 * a session goes to the login form even if it is a wall, because the login has just been enabled.
 * Resolves to true if a reverse proxy, and not Rollcall, demands the login.
 */
export async function leaveIfLoggedOut(everConnected: boolean, hadSession: boolean): Promise<boolean> {
  if (!everConnected && isWall()) return false;
  try {
    await get<ClustersResponse>(apiPaths.clusters(), new AbortController().signal);
  } catch (error) {
    // Other errors are ignored: the next stream failure calls this function again.
    if (!isNotLoggedIn(error)) return error instanceof ProxyFailure && error.kind === 'login';
    if (hadSession) redirectToLogin();
    else if (!isRedirectSuspended) openLoginForm();
  }
  return false;
}
