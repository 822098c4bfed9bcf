import { MINUTE_MS } from '~domain/time.ts';
import type { Incident } from '~wire/incident.ts';

const KEPT_MS = 30 * MINUTE_MS;

/**
 * A reviewer follows a link and goes back. The page must then have its full height at once, or it loses its scroll
 * position. The data of an open incident is never reused.
 */
export const cachingOf = ({ endedAtMs }: Incident): { gcTime: number; refetchOnMount: 'always' } => ({
  gcTime: endedAtMs === null ? 0 : KEPT_MS,
  refetchOnMount: 'always',
});
