/** Support for serving Rollcall under a base path, such as `/rollcall`. */

/** The base path, without a trailing slash. The proxy writes it into the HTML. */
export const ROOT = typeof document === 'undefined' ? '' : (document.documentElement.dataset['root'] ?? '');

/** Prepends the base path. Do not use it for router links, which add the base path themselves. */
export const onHost = (path: string): string => `${ROOT}${path}`;

/** Returns the current path without the base path. */
export const pagePath = (): string => location.pathname.slice(ROOT.length) || '/';

/**
 * Redirects to the base path. A user who bypasses the reverse proxy may arrive without it, and cookies are
 * scoped to it.
 */
export function goBelowRoot(): void {
  const { pathname, search, hash } = location;
  if (!`${pathname}/`.startsWith(`${ROOT}/`)) location.replace(onHost(pathname) + search + hash);
}
