import type { IncomingHttpHeaders } from 'node:http';

export type Cookie = { name: string; sameSite: 'Strict' | 'Lax' };
const SESSION_COOKIE: Cookie = { name: 'rollcall', sameSite: 'Strict' };
/**
 * Stores the state of an OIDC login in progress. It must be `Lax` because the provider's redirect is
 * cross-site.
 */
export const PENDING_COOKIE: Cookie = { name: 'rollcall-log-in', sameSite: 'Lax' };

/** `secure` is true if the browser uses HTTPS, and `root` is the base path. */
export type Place = { secure: boolean; root: string };

/**
 * Over HTTPS, the `__Host-` prefix binds the cookie to this host. That prefix requires `Path=/`, so under a
 * base path, where other apps share the host, we use `__Secure-`, which only guarantees HTTPS. Source: RFC
 * 6265bis, 4.1.3.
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

/** Returns a `Set-Cookie` value. */
export const writeCookie = (value: string, forMs: number, place: Place, kind = SESSION_COOKIE): string =>
  `${nameOf(kind, place)}=${value}; Max-Age=${Math.max(1, Math.ceil(forMs / 1000))}; ${attributes(kind, place)}`;

export const clearCookie = (place: Place, kind = SESSION_COOKIE): string =>
  `${nameOf(kind, place)}=; Max-Age=0; ${attributes(kind, place)}`;
