import type { IncomingHttpHeaders } from 'node:http';

export type Cookie = { name: string; sameSite: 'Strict' | 'Lax' };
const SESSION_COOKIE: Cookie = { name: 'rollcall', sameSite: 'Strict' };
/**
 * Stores the state of an OIDC login in progress. It must be `Lax` because the provider's redirect is
 * cross-site.
 */
export const PENDING_COOKIE: Cookie = { name: 'rollcall-log-in', sameSite: 'Lax' };

/** `secure` is true if the browser uses HTTPS, and `root` is the base path. */
export type CookieScope = { secure: boolean; root: string };

/**
 * Over HTTPS, the `__Host-` prefix binds the cookie to this host. That prefix requires `Path=/`, so under a
 * base path, where other apps share the host, we use `__Secure-`, which only guarantees HTTPS. Source: RFC
 * 6265bis, 4.1.3.
 */
function nameOf({ name }: Cookie, { secure, root }: CookieScope): string {
  if (!secure) return name;
  return `${root === '' ? '__Host' : '__Secure'}-${name}`;
}

export function readCookie(
  { cookie }: IncomingHttpHeaders,
  scope: CookieScope,
  kind = SESSION_COOKIE,
): string | null {
  const prefix = `${nameOf(kind, scope)}=`;
  const pair = cookie
    ?.split(';')
    .map((each) => each.trim())
    .find((each) => each.startsWith(prefix));
  return pair?.slice(prefix.length) ?? null;
}

const attributes = ({ sameSite }: Cookie, { secure, root }: CookieScope): string =>
  `Path=${root || '/'}; HttpOnly; SameSite=${sameSite}${secure ? '; Secure' : ''}`;

/** Returns a `Set-Cookie` value. */
export const writeCookie = (
  value: string,
  maxAgeMs: number,
  scope: CookieScope,
  kind = SESSION_COOKIE,
): string =>
  `${nameOf(kind, scope)}=${value}; Max-Age=${Math.max(1, Math.ceil(maxAgeMs / 1000))}; ${attributes(kind, scope)}`;

export const clearCookie = (scope: CookieScope, kind = SESSION_COOKIE): string =>
  `${nameOf(kind, scope)}=; Max-Age=0; ${attributes(kind, scope)}`;
