/** The two times to compare: `?from=2026-11-20T03:10:00Z&to=2026-11-20T03:20:00Z`, or `&to=now`. */

import { formatRfc3339, parseRfc3339 } from '~domain/text/rfc3339.ts';
import type { At } from '#web/core/url/at.tsx';
import type { Param } from '#web/core/url/param.ts';

/** In chronological order. `before` is null if the URL contains no valid time. */
export type ComparedTimes = { before: number | null; after: At };

export const COMPARED: Param<ComparedTimes> = {
  /** If only one time is valid, it is compared with live data. */
  read(params) {
    const [from, to] = [parseRfc3339(params.get('from')), parseRfc3339(params.get('to'))];
    if (from === null || to === null) return { before: from ?? to, after: 'live' };
    return { before: Math.min(from, to), after: Math.max(from, to) };
  },
  write: ({ before, after }) => ({
    from: before === null ? '' : formatRfc3339(before),
    to: after === 'live' ? 'now' : formatRfc3339(after),
  }),
};
