/** The cookies that a session, and the beginning of one, are in. */
import type { IncomingHttpHeaders } from 'node:http';

export type Cookie = { name: string; sameSite: 'Strict' | 'Lax' };
const SESSION_COOKIE: Cookie = { name: 'rollcall', sameSite: 'Strict' };
/** Of a log-in by a provider: that sends the browser back from another site, and the cookie has to come with it. */
export const PENDING_COOKIE: Cookie = { name: 'rollcall-log-in', sameSite: 'Lax' };

/** `secure`: the browser speaks https. `root`: the path of its host below which it finds us. */
export type Place = { secure: boolean; root: string };

/**
 * Over https the name has a browser take it from us alone, and send it nowhere else. Below a path it is for that path, as others have
 * theirs on the same host, and the name vouches for https alone. Source: RFC 6265bis, 4.1.3.
 */
function nameOf({ name }: Cookie, { secure, root }: Place): string {
  if (!secure) return name;
  return `${root === '' ? '__Host' : '__Secure'}-${name}`;
}

export function readCookie(
  { cookie }: IncomingHttpHeaders,
  place: Place,
  kind = SESSION_COOKIE,
): string | null {
  const prefix = `${nameOf(kind, place)}=`;
  const pair = cookie
    ?.split(';')
    .map((each) => each.trim())
    .find((each) => each.startsWith(prefix));
  return pair?.slice(prefix.length) ?? null;
}

const attributes = ({ sameSite }: Cookie, { secure, root }: Place): string =>
  `Path=${root || '/'}; HttpOnly; SameSite=${sameSite}${secure ? '; Secure' : ''}`;

/** The value of a header `Set-Cookie`. */
export const writeCookie = (value: string, forMs: number, place: Place, kind = SESSION_COOKIE): string =>
  `${nameOf(kind, place)}=${value}; Max-Age=${Math.max(1, Math.ceil(forMs / 1000))}; ${attributes(kind, place)}`;

export const clearCookie = (place: Place, kind = SESSION_COOKIE): string =>
  `${nameOf(kind, place)}=; Max-Age=0; ${attributes(kind, place)}`;
