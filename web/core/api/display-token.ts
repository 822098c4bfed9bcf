import { parseDisplayLink } from '../url/display-link.ts';

/** The token is stored until the proxy accepts it, because the wall may reload before then. */
export const TOKEN_STORAGE_KEY = 'rollcall display';

/** Moves the token from the URL to session storage. Returns whether the URL had one. */
export function captureDisplayToken(): boolean {
  const link = parseDisplayLink(location);
  if (link === null) return false;
  history.replaceState(history.state, '', location.pathname + link.search);
  try {
    sessionStorage.setItem(TOKEN_STORAGE_KEY, link.token);
  } catch {
    // A browser that blocks storage also blocks the session cookie, and the page reports that.
  }
  return true;
}
