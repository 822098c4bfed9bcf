/** Queries the entries of a range for the timeline. */

import { queryOptions } from '@tanstack/react-query';
import type { ActivityResponse } from '~wire/activity.ts';
import { get } from '#web/core/api/client.ts';
import { PAGE_SIZE, type QueryRange, fetchAllPages } from '#web/core/api/history-queries.ts';
import { activityApiPath } from '#web/core/url/activity.ts';
import { rangeParams } from '#web/lib/url.ts';

/** Routine work stays folded, except for a search. */
export const rangeEntriesQuery = (cluster: string, { tail, ...range }: QueryRange, text: string) =>
  queryOptions({
    queryKey: ['cluster', cluster, 'entries', range.fromMs, range.toMs, tail, text],
    queryFn: ({ signal }) =>
      fetchAllPages(async (cursor) => {
        const query = {
          ...rangeParams(range),
          unfold: text === '' ? 'groups' : 'all',
          limit: PAGE_SIZE,
          cursor,
        };
        const { rows, ...page } = await get<ActivityResponse>(
          activityApiPath({ cluster, text }, query),
          signal,
        );
        return { ...page, items: rows };
      }),
    staleTime: Infinity,
    gcTime: 0,
  });
