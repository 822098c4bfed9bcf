/** Incident review URLs. Separate from `paths.ts` to keep them out of the initial bundle. */
import { formatRfc3339 } from '../lib/rfc3339.ts';
import { apiPaths } from './paths.ts';
import { type At, withAt } from './at.tsx';

/** Times are in ms since the epoch. */
type Ends = { fromMs: number; toMs: number };

const segment = encodeURIComponent;

const ends = ({ fromMs, toMs }: Ends): [string, string][] => [
  ['from', formatRfc3339(fromMs)],
  ['to', formatRfc3339(toMs)],
];

export const EXPORT_FORMATS = ['md', 'csv', 'json'] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

export const reviewApiPaths = {
  notes: (cluster: string): string => `${apiPaths.cluster(cluster)}/notes`,
  notesOf: (cluster: string, range: Ends, deleted: boolean): string => {
    const query = new URLSearchParams([...ends(range), ...(deleted ? [['deleted', 'true']] : [])]);
    return `${reviewApiPaths.notes(cluster)}?${query}`;
  },
  note: (cluster: string, id: number): string => `${reviewApiPaths.notes(cluster)}/${id}`,
  revisions: (cluster: string, id: number): string => `${reviewApiPaths.note(cluster, id)}/revisions`,
  /** Download URL. `zone` is an IANA time zone name. */
  export: (cluster: string, range: Ends, format: ExportFormat, zone: string): string => {
    const query = new URLSearchParams([...ends(range), ['format', format], ['zone', zone]]);
    return `${apiPaths.cluster(cluster)}/export?${query}`;
  },
};

const selected = ({ fromMs, toMs }: Ends): [string, string] => [
  'sel',
  `${formatRfc3339(fromMs)}..${formatRfc3339(toMs)}`,
];

const page = (cluster: string, place: string, own: [string, string][], at: At = 'live'): string =>
  `/clusters/${segment(cluster)}/${place}?${withAt(new URLSearchParams(own), at)}`;

export const reviewPaths = {
  /** If `fromMs` is null, the page prompts for it. A null `toMs` means now. */
  compare: (cluster: string, fromMs: number | null, toMs: number | null): string =>
    page(cluster, 'compare', [
      ...(fromMs === null ? [] : [['from', formatRfc3339(fromMs)] satisfies [string, string]]),
      ['to', toMs === null ? 'now' : formatRfc3339(toMs)],
    ]),
  timelineOf: (cluster: string, range: Ends, selection?: Ends): string =>
    page(cluster, 'timeline', [...ends(range), ...(selection === undefined ? [] : [selected(selection)])]),
  /** The timeline table with the member's complete history. */
  allOf: (cluster: string, member: string, at: At): string =>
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
  timelineAt: (cluster: string, range: Ends, pin: Ends): string =>
    pin.fromMs === pin.toMs
      ? page(cluster, 'timeline', ends(range), pin.fromMs)
      : page(cluster, 'timeline', [...ends(range), selected(pin)]),
};
