/** Returns the path of the public URL without a trailing slash, such as `/rollcall`. Usually empty. */
export const basePathOf = (publicUrl: string | null): string =>
  publicUrl === null ? '' : new URL(publicUrl).pathname.replace(/\/$/, '');

/** Removes the base path from a URL if it is present. Some reverse proxies strip it and others do not. */
export function stripBasePath(root: string, url: string): string {
  const rest = url.slice(root.length);
  if (root === '' || !url.startsWith(root) || !/^(?:[/?]|$)/.test(rest)) return url;
  return rest.startsWith('/') ? rest : `/${rest}`;
}

export const originOf = (publicUrl: string | null): string | null =>
  publicUrl === null ? null : new URL(publicUrl).origin;
