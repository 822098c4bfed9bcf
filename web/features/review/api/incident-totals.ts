/** Queries the totals of the incidents in a range. */

import { queryOptions } from '@tanstack/react-query';
import { MINUTE_MS, SECOND_MS } from '~domain/time.ts';
import type { IncidentTotals, RepeatedSubjects } from '~wire/incident-totals.ts';
import { get } from '#web/core/api/client.ts';
import { INCIDENTS_KEY } from '#web/core/api/queries.ts';
import { withBasePath } from '#web/core/url/base-path.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { rangeParams, urlOf } from '#web/lib/url.ts';

export type TotalsScope = {
  /** Null for all clusters. */
  cluster: string | null;
  bounds: Bounds;
  /** Whether the range ends at the present and moves with it. */
  isRolling: boolean;
  /** A new value reloads the totals. */
  revision?: string;
};

const REFETCH_MS = 30 * SECOND_MS;

function totalsQuery<T extends Bounds>(
  path: string,
  { cluster, bounds, isRolling, revision }: TotalsScope,
  hasOpenIncident: (data: T) => boolean = () => false,
) {
  // Whole minutes keep the key from changing every second.
  const range = isRolling
    ? { fromMs: Math.floor(bounds.fromMs / MINUTE_MS) * MINUTE_MS, toMs: null }
    : bounds;
  const url = urlOf(withBasePath(path), { cluster, ...rangeParams(range) });
  const series = `${path} ${cluster} ${range.toMs}`;
  // A response ends at the present, so it is incomplete if the range ends later. An open incident keeps growing.
  const isIncomplete = (data: T): boolean => data.toMs < bounds.toMs || hasOpenIncident(data);
  return queryOptions({
    queryKey: [...INCIDENTS_KEY, series, range.fromMs, revision],
    queryFn: ({ signal }) => get<T>(url, signal),
    // The totals of another range must not appear under this one's heading.
    placeholderData: (previous, query) =>
      previous !== undefined &&
      query?.queryKey.includes(series) &&
      Math.abs(previous.fromMs - range.fromMs) <= MINUTE_MS
        ? previous
        : undefined,
    refetchInterval: ({ state: { status, data } }) =>
      (isRolling || status === 'error' || (data !== undefined && isIncomplete(data))) && REFETCH_MS,
    staleTime: 0,
    gcTime: 0,
  });
}

export const incidentTotalsQuery = (scope: TotalsScope) =>
  totalsQuery<IncidentTotals>('/api/incident-totals', scope, ({ clusters }) =>
    clusters.some(({ open }) => open > 0),
  );

export const repeatedSubjectsQuery = (scope: TotalsScope) =>
  totalsQuery<RepeatedSubjects>('/api/incident-subjects', scope);
