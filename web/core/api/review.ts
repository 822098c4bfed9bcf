import { queryOptions } from '@tanstack/react-query';
import type { ReviewResponse } from '~wire/review.ts';
import type { Zone } from '#web/lib/time/instant.ts';
import { type ReviewScope, reviewApiPaths } from '../url/review-paths.ts';
import { get } from './client.ts';

/** `revision` is the cache key. It must change whenever the scope or its history does. */
export const reviewQuery = (cluster: string, scope: ReviewScope, zone: Zone, revision: readonly unknown[]) =>
  queryOptions({
    queryKey: ['review', cluster, zone, ...revision],
    queryFn: ({ signal }) => get<ReviewResponse>(reviewApiPaths.review(cluster, scope, zone), signal),
    staleTime: Infinity,
    gcTime: 0,
  });
