import { createContext, use } from 'react';
import { formatRfc3339 } from '~domain/text/rfc3339.ts';

/** The selected time, which links pass on even from a page that does not depend on it. */
export const KeptAtContext = createContext<'live' | number>('live');

/** Adds the time to a path that has none. The path can have a query and a fragment. */
export const pathAt = (path: string, at: 'live' | number): string =>
  at === 'live'
    ? path
    : path.replace(/#|$/, `${path.includes('?') ? '&' : '?'}at=${encodeURIComponent(formatRfc3339(at))}$&`);

/** Returns a function that adds the selected time to a path. The paths of `usePaths` already have it. */
export function useKeepAt(): (path: string) => string {
  const at = use(KeptAtContext);
  return (path) => pathAt(path, at);
}
