/** A display link is a wall URL with a token in the fragment, which browsers do not send to servers. */

import { urlOf } from '#web/lib/url.ts';

const TOKEN_PREFIX = '#display=';

/** `path` must not have a fragment. `token` is base64url, so it needs no escaping. */
export const withDisplayToken = (path: string, token: string): string => `${path}${TOKEN_PREFIX}${token}`;

/** Tokens have 43 characters, and no wall setting has a word that is nearly as long. */
const TOKEN_LIKE = /[\w-]{32}/;

/** Returns the token, and the query with any settings that were appended to the link. */
export function parseDisplayLink({
  search,
  hash,
}: Pick<URL, 'search' | 'hash'>): { token: string; search: string } | null {
  if (!hash.startsWith(TOKEN_PREFIX)) return null;
  const [token = '', ...appended] = hash.slice(TOKEN_PREFIX.length).split(/[&?#]/);
  const params = new URLSearchParams(search);
  for (const [name, value] of new URLSearchParams(appended.join('&'))) {
    // The query is sent to servers, so it must not receive a token that was pasted twice.
    if (!TOKEN_LIKE.test(`${name}=${value}`)) params.set(name, value);
  }
  return { token, search: appended.length === 0 ? search : urlOf('', params) };
}
