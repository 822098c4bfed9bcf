/** Where on its host Rollcall is found: at its very beginning, or below a path that it shares the host by. */

/** The path of a public URL, without a slash at its end: `/rollcall`, and mostly nothing. */
export const rootOf = (publicUrl: string | null): string =>
  publicUrl === null ? '' : new URL(publicUrl).pathname.replace(/\/$/, '');

/** What a request asks for, as the routes have it: some reverse proxies leave the path before it, others take it away. */
export function belowRoot(root: string, url: string): string {
  const rest = url.slice(root.length);
  if (root === '' || !url.startsWith(root) || !/^(?:[/?]|$)/.test(rest)) return url;
  return rest.startsWith('/') ? rest : `/${rest}`;
}
