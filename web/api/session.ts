/** Detects a missing or expired session and redirects to the login page. */
import { ClustersAnswer } from '~wire/api.ts';
import { logInPath } from '../url/log-in.ts';
import { apiPaths } from '../url/paths.ts';
import { ProxyFailure, get } from './client.ts';
import { onHost, pagePath } from '../url/root.ts';

/**
 * Besides a missing session, these codes cover trusted headers that identify no valid user, and display links
 * that are revoked, unknown or rate-limited.
 */
const NOBODY =
  /^(not-logged-in|no-role|(doubled|garbled)-header|display-revoked|unknown-display|too-many-attempts)$/;

export const isNotLoggedIn = (error: unknown): error is ProxyFailure =>
  error instanceof ProxyFailure && NOBODY.test(error.code ?? '');

const isWall = (): boolean => pagePath().startsWith('/wall');

/**
 * Goes to the login page with a full page load, which clears all cached data. The wall reloads instead,
 * because it is unattended.
 */
export function askToLogIn(): void {
  if (isWall()) location.reload();
  else location.replace(onHost(logInPath(pagePath() + location.search)));
}

/**
 * Checks whether the stream failed because the session ended, and redirects if so. A wall that never
 * connected is skipped, because it already shows a login message and retries.
 */
export async function leaveIfLoggedOut(begun: boolean): Promise<void> {
  if (!begun && isWall()) return;
  try {
    await get(ClustersAnswer, apiPaths.clusters(), new AbortController().signal);
  } catch (error) {
    // Other errors are ignored: the next stream failure calls this function again.
    if (isNotLoggedIn(error)) askToLogIn();
  }
}
