/** A display link is a wall URL with a token in the fragment, which browsers do not send to servers. */

const TOKEN_PREFIX = '#display=';

/** `path` must not have a fragment. `token` is base64url, so it needs no escaping. */
export const withDisplayToken = (path: string, token: string): string => `${path}${TOKEN_PREFIX}${token}`;

export function parseDisplayToken(fragment: string): string | null {
  if (!fragment.startsWith(TOKEN_PREFIX)) return null;
  return fragment.slice(TOKEN_PREFIX.length);
}
