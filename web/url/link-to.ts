import { withAt } from './at.tsx';

/** The address of the page in sight that shows it as it was at a moment, for good. */
export function linkTo(atMs: number): string {
  const url = new URL(location.href);
  // To the millisecond: the beginning of its second may be before the change that the link is meant to show.
  url.search = withAt(url.searchParams, atMs).toString();
  return url.href;
}
