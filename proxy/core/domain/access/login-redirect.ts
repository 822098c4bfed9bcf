/** Validates the redirect target after login. */

/** Placeholder origin for parsing relative URLs. */
const BASE_URL = 'http://here.invalid';
/** The redirect URL is stored in a cookie, which limits its length. */
const MAX_LENGTH = 1000;

/** Returns the path, query and fragment of `next`, or `/` if it is not a Rollcall page. */
export function safeRedirectPath(next: unknown): string {
  // Browsers treat `//host` and `/\host` as another host, and ignore tabs and line breaks.
  const isPath = typeof next === 'string' && next.length <= MAX_LENGTH && /^\/(?![/\\])[^\s\\]*$/.test(next);
  const url = isPath ? URL.parse(next, BASE_URL) : null;
  if (url === null || url.origin !== BASE_URL || /^\/(?:login|api(?:\/.*)?)$/.test(url.pathname)) return '/';
  // Normalizing `.` and `..` segments can produce a path that starts with `//`, which would redirect to
  // another host.
  return url.pathname.startsWith('//') ? '/' : url.pathname + url.search + url.hash;
}
