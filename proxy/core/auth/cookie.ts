import { createHash } from 'node:crypto';
import type { IncomingHttpHeaders } from 'node:http';

export type Cookie = { name: string; sameSite: 'Strict' | 'Lax' };

/**
 * Stores the state of an OIDC login in progress. It must be `Lax` because the provider's redirect is
 * cross-site. Browsers share cookies between ports, so the name depends on the public URL.
 */
export const pendingCookieOf = (publicUrl: string): Cookie => ({
  name: `rollcall-log-in_${createHash('sha256').update(publicUrl).digest('hex').slice(0, 8)}`,
  sameSite: 'Lax',
});

/** `secure` is true if the browser uses HTTPS, and `root` is the base path. */
export type CookieScope = { secure: boolean; root: string };

/**
 * Over HTTPS, the `__Host-` prefix binds the cookie to this host. That prefix requires `Path=/`, so under a
 * base path, where other apps share the host, we use `__Secure-`, which only guarantees HTTPS. Source: RFC
 * 6265bis, 4.1.3.
 */
export function prefixOf({ secure, root }: CookieScope): string {
  if (!secure) return '';
  return root === '' ? '__Host-' : '__Secure-';
}

const nameOf = ({ name }: Cookie, scope: CookieScope): string => prefixOf(scope) + name;

/** Returns the cookies whose name starts with `start`, in the order of the header. */
export const listCookies = (
  { cookie = '' }: IncomingHttpHeaders,
  start: string,
): { name: string; value: string }[] =>
  cookie
    .split(';')
    .map((pair) => pair.trim())
    .filter((pair) => pair.startsWith(start) && pair.includes('='))
    .map((pair) => ({ name: pair.slice(0, pair.indexOf('=')), value: pair.slice(pair.indexOf('=') + 1) }));

export const readCookie = (headers: IncomingHttpHeaders, scope: CookieScope, kind: Cookie): string | null =>
  listCookies(headers, `${nameOf(kind, scope)}=`)[0]?.value ?? null;

const attributes = ({ sameSite }: Cookie, { secure, root }: CookieScope): string =>
  `Path=${root || '/'}; HttpOnly; SameSite=${sameSite}${secure ? '; Secure' : ''}`;

/** Returns a `Set-Cookie` value. */
export const writeCookie = (value: string, maxAgeMs: number, scope: CookieScope, kind: Cookie): string =>
  `${nameOf(kind, scope)}=${value}; Max-Age=${Math.max(1, Math.ceil(maxAgeMs / 1000))}; ${attributes(kind, scope)}`;

export const clearCookie = (scope: CookieScope, kind: Cookie): string =>
  `${nameOf(kind, scope)}=; Max-Age=0; ${attributes(kind, scope)}`;
