/** Timeline filters: `?member=`, `?kind=` and `?q=`. */

import { formatList, parseList } from '#web/core/url/lists.ts';
import type { Param } from '#web/core/url/param.ts';

/** `answers` covers probe results. `config` covers member and cluster configuration changes. */
export const TIMELINE_KINDS = [
  'status',
  'answers',
  'verdict',
  'leader',
  'members',
  'roles',
  'config',
  'events',
  'operations',
  'warnings',
  'alerts',
] as const;
export type TimelineKind = (typeof TIMELINE_KINDS)[number];

/** All terms in `member` and `text` must match. An empty `kinds` list matches every kind. */
export type TimelineFilter = { member: string; text: string; kinds: readonly TimelineKind[] };

export const TIMELINE_FILTER: Param<TimelineFilter> = {
  read(params) {
    const kinds = parseList(params.get('kind') ?? '');
    return {
      member: params.get('member') ?? '',
      text: params.get('q') ?? '',
      kinds: TIMELINE_KINDS.filter((kind) => kinds.includes(kind)),
    };
  },
  write: ({ member, text, kinds }) => ({ member, q: text, kind: formatList(kinds) }),
};

export const includesKind = ({ kinds }: TimelineFilter, kind: TimelineKind): boolean =>
  kinds.length === 0 || kinds.includes(kind);

/** Shows or hides a kind. Hiding the last visible kind shows all of them again. */
export function toggleKind(filter: TimelineFilter, kind: TimelineKind): TimelineFilter {
  const kinds = TIMELINE_KINDS.filter(
    (candidate) => includesKind(filter, candidate) !== (candidate === kind),
  );
  return { ...filter, kinds: kinds.length === TIMELINE_KINDS.length ? [] : kinds };
}
