/** The API URLs of incident reviews. Separate from `paths.ts` to keep them out of the initial bundle. */

import type { Zone } from '#web/lib/time/instant.ts';
import { urlOf, rangeParams, type Query } from '#web/lib/url.ts';
import { apiPaths } from './paths.ts';

/** Times are in ms since the epoch. */
type ClosedRange = { fromMs: number; toMs: number };

/** A time range, or the ID of an incident. */
export type ReviewScope = ClosedRange | { incident: string };

const scopeParams = (scope: ReviewScope): Query =>
  'incident' in scope ? { incident: scope.incident } : rangeParams(scope);

/** The proxy takes IANA names only. */
export const zoneParam = (zone: Zone): string =>
  zone === 'local' ? Intl.DateTimeFormat().resolvedOptions().timeZone : zone === 'utc' ? 'UTC' : zone;

export const EXPORT_FORMATS = ['md', 'csv', 'json'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

export const reviewApiPaths = {
  notes: (cluster: string): string => `${apiPaths.cluster(cluster)}/notes`,
  notesOf: (cluster: string, range: ClosedRange, deleted: boolean, incident?: string): string =>
    urlOf(reviewApiPaths.notes(cluster), {
      ...rangeParams(range),
      deleted: deleted ? 'true' : null,
      incident,
    }),
  note: (cluster: string, id: number): string => `${reviewApiPaths.notes(cluster)}/${id}`,
  revisions: (cluster: string, id: number): string => `${reviewApiPaths.note(cluster, id)}/revisions`,
  /** The summary shows its times in `zone`. */
  review: (cluster: string, scope: ReviewScope, zone: Zone): string =>
    apiPaths.inCluster(cluster, '/review', { ...scopeParams(scope), zone: zoneParam(zone) }),
  /** The download URL. The Markdown report shows the times in `zone` as well as in UTC. */
  export: (cluster: string, scope: ReviewScope, format: ExportFormat, zone: Zone): string =>
    apiPaths.inCluster(cluster, '/export', { ...scopeParams(scope), format, zone: zoneParam(zone) }),
};
