/** Incident review URLs. Separate from `paths.ts` to keep them out of the initial bundle. */

import { formatRfc3339 } from '~domain/text/rfc3339.ts';
import type { Zone } from '../../lib/time/instant.ts';
import { type At, withAt } from './at.tsx';
import { apiPaths } from './paths.ts';

/** Times are in ms since the epoch. */
type ClosedRange = { fromMs: number; toMs: number };

const segment = encodeURIComponent;

const rangeParams = ({ fromMs, toMs }: ClosedRange): [string, string][] => [
  ['from', formatRfc3339(fromMs)],
  ['to', formatRfc3339(toMs)],
];

/** A time range, or the ID of an incident. */
export type ReviewScope = ClosedRange | { incident: string };

const scopeParams = (scope: ReviewScope): [string, string][] =>
  'incident' in scope ? [['incident', scope.incident]] : rangeParams(scope);

/** The proxy takes IANA names only. */
const zoneParam = (zone: Zone): [string, string] => [
  'zone',
  zone === 'local' ? Intl.DateTimeFormat().resolvedOptions().timeZone : zone === 'utc' ? 'UTC' : zone,
];

export const EXPORT_FORMATS = ['md', 'csv', 'json'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

export const reviewApiPaths = {
  notes: (cluster: string): string => `${apiPaths.cluster(cluster)}/notes`,
  notesOf: (cluster: string, range: ClosedRange, deleted: boolean): string => {
    const query = new URLSearchParams([...rangeParams(range), ...(deleted ? [['deleted', 'true']] : [])]);
    return `${reviewApiPaths.notes(cluster)}?${query}`;
  },
  note: (cluster: string, id: number): string => `${reviewApiPaths.notes(cluster)}/${id}`,
  revisions: (cluster: string, id: number): string => `${reviewApiPaths.note(cluster, id)}/revisions`,
  /** The summary shows its times in `zone`. */
  review: (cluster: string, scope: ReviewScope, zone: Zone): string =>
    `${apiPaths.cluster(cluster)}/review?${new URLSearchParams([...scopeParams(scope), zoneParam(zone)])}`,
  /** The download URL. The Markdown report shows the times in `zone` as well as in UTC. */
  export: (cluster: string, scope: ReviewScope, format: ExportFormat, zone: Zone): string => {
    const query = new URLSearchParams([...scopeParams(scope), ['format', format], zoneParam(zone)]);
    return `${apiPaths.cluster(cluster)}/export?${query}`;
  },
};

const selected = ({ fromMs, toMs }: ClosedRange): [string, string] => [
  'sel',
  `${formatRfc3339(fromMs)}..${formatRfc3339(toMs)}`,
];

const page = (cluster: string, pageName: string, params: [string, string][], at: At = 'live'): string =>
  `/clusters/${segment(cluster)}/${pageName}?${withAt(new URLSearchParams(params), at)}`;

export const reviewPaths = {
  /**
   * The URL of the comparison page. If `fromMs` is null, the page prompts for it. A null `toMs` means now.
   */
  compare: (cluster: string, fromMs: number | null, toMs: number | null): string =>
    page(cluster, 'compare', [
      ...(fromMs === null ? [] : [['from', formatRfc3339(fromMs)] satisfies [string, string]]),
      ['to', toMs === null ? 'now' : formatRfc3339(toMs)],
    ]),
  timelineOf: (cluster: string, range: ClosedRange, selection?: ClosedRange): string =>
    page(cluster, 'timeline', [
      ...rangeParams(range),
      ...(selection === undefined ? [] : [selected(selection)]),
    ]),
  /** The timeline table with the member's complete history. */
  memberHistory: (cluster: string, member: string, at: At): string =>
    page(
      cluster,
      'timeline',
      [
        ['range', 'all'],
        ['as', 'table'],
        ['member', member],
      ],
      at,
    ),
  /** The timeline for `range`, with `pin` as the selection, or as the selected time if it has zero length. */
  timelineAt: (cluster: string, range: ClosedRange, pin: ClosedRange, at?: At): string =>
    pin.fromMs === pin.toMs
      ? page(cluster, 'timeline', rangeParams(range), pin.fromMs)
      : page(cluster, 'timeline', [...rangeParams(range), selected(pin)], at),
};
