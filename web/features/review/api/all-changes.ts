/** Queries the changes in all clusters, newest first. */

import { queryOptions } from '@tanstack/react-query';
import type { AllChangesResponse } from '~wire/history.ts';
import { get } from '#web/core/api/client.ts';
import type { FleetFilter } from '#web/core/url/fleet.ts';
import { type TimeRange, historyApiPaths } from '#web/core/url/history-paths.ts';

/**
 * `newest` is the ID of the latest change. It is part of the query key, so a new change triggers a refetch.
 * It is null for a range in the past.
 */
type AllChangesParams = TimeRange & { newest: number | null; limit: number; filter: FleetFilter };

export const allChangesQuery = ({ newest, limit, filter, ...range }: AllChangesParams) =>
  queryOptions({
    queryKey: ['all-changes', range, limit, filter, newest],
    queryFn: ({ signal }) =>
      get<AllChangesResponse>(historyApiPaths.allChanges(range, limit, filter), signal),
    staleTime: Infinity,
    gcTime: 0,
  });
