/** A display link is a wall URL with a token in the fragment, which browsers do not send to servers. */

const BEFORE_TOKEN = '#display=';

/** `path` must not have a fragment. `token` is base64url, so it needs no escaping. */
export const withDisplayToken = (path: string, token: string): string => `${path}${BEFORE_TOKEN}${token}`;

export function displayTokenIn(fragment: string): string | null {
  if (!fragment.startsWith(BEFORE_TOKEN)) return null;
  return fragment.slice(BEFORE_TOKEN.length);
}
