/** Support for serving Rollcall under a base path, such as `/rollcall`. */

/** The base path, without a trailing slash. The proxy writes it into the HTML. */
export const BASE_PATH =
  typeof document === 'undefined' ? '' : (document.documentElement.dataset['root'] ?? '');

/** Prepends the base path. Do not use it for router links, which add the base path themselves. */
export const withBasePath = (path: string): string => `${BASE_PATH}${path}`;

/** Returns the current path without the base path. */
export const pagePath = (): string => location.pathname.slice(BASE_PATH.length) || '/';

/**
 * Redirects to the base path. A user who bypasses the reverse proxy may arrive without it, and cookies are
 * scoped to it.
 */
export function redirectToBasePath(): void {
  const { pathname, search, hash } = location;
  if (!`${pathname}/`.startsWith(`${BASE_PATH}/`)) location.replace(withBasePath(pathname) + search + hash);
}
