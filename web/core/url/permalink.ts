import { withAt } from './at.tsx';

/** Returns a permalink to the current page at the given time. */
export function permalinkAt(atMs: number): string {
  const url = new URL(location.href);
  // Keep the milliseconds. Rounding down could select a time before the change that the link should show.
  url.search = withAt(url.searchParams, atMs).toString();
  return url.href;
}
