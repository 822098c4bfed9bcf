/** Reads rows of activity, one page after another. */

import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { SECOND_MS } from '~domain/time.ts';
import type { ActivityResponse, ActivityRow } from '~wire/activity.ts';
import { type Query, rangeParams, timeParam } from '#web/lib/url.ts';
import { type ActivityFilter, activityApiPath } from '../url/activity.ts';
import { useAt } from '../url/at.tsx';
import { useZone } from '../url/display.tsx';
import { zoneParam } from '../url/review-paths.ts';
import { get } from './client.ts';
import { useConnection, useReadClock } from './live-context.tsx';
import { keyOf } from './queries.ts';

/** With the time for which the proxy shares a digest, a new entry shows within 15 s. */
export const ACTIVITY_REFRESH_MS = 8 * SECOND_MS;
const PAGE_SIZE = 100;

/** A range with `lengthMs` ends at the viewed time. */
export type ActivityRange = { lengthMs: number } | { fromMs: number; toMs: number };

export type ActivityScope = {
  range: ActivityRange;
  filter: Partial<ActivityFilter>;
  unfold?: 'all';
  /** The ID of the row whose entries are listed. */
  row?: string;
};

/** `failure` says why the rows are missing or no longer current, and can be empty. */
export type ActivityState = {
  /** The first page has the counts. */
  first: ActivityResponse | undefined;
  rows: ActivityRow[];
  /** Whether the rows are still those of an earlier scope. */
  isOutdated: boolean;
  failure: string | undefined;
  /** Null if there are no more rows. */
  loadMore: (() => void) | null;
};

/** While `isHeld`, a refresh waits, so that no row moves under the pointer. Another scope applies at once. */
export function useActivity(scope: ActivityScope, isHeld = false): ActivityState {
  const { range, filter, unfold, row } = scope;
  const [at, zone, readClock] = [useAt(), zoneParam(useZone()), useReadClock()];
  const isRolling = at === 'live' && 'lengthMs' in range;
  const isProxyLost = useConnection().state === 'lost' && isRolling;
  const key = JSON.stringify([scope, zone]);
  const firstPage = (): Query =>
    rangeParams(
      'lengthMs' in range
        ? { fromMs: (at === 'live' ? readClock() : at) - range.lengthMs, toMs: null }
        : range,
    );
  const query = useInfiniteQuery({
    queryKey: keyOf(at, 'activity', key),
    initialPageParam: null as Query | null,
    queryFn: ({ pageParam, signal }) => {
      const params = {
        ...(pageParam ?? firstPage()),
        unfold,
        row,
        zone,
        at: timeParam(at),
        limit: PAGE_SIZE,
      };
      return get<ActivityResponse>(activityApiPath(filter, params), signal);
    },
    getNextPageParam: (page) => (page.next === null ? null : { ...rangeParams(page), cursor: page.next }),
    placeholderData: keepPreviousData,
    // Enabling the query again fetches it as soon as the proxy is back.
    enabled: !isProxyLost,
    refetchOnMount: true,
    refetchInterval: isRolling && ACTIVITY_REFRESH_MS,
  });
  const { data, error, isPlaceholderData, hasNextPage, fetchNextPage } = query;
  const [shown, setShown] = useState({ data, key });
  const isRefresh = shown.key === key && shown.data?.pages.length === data?.pages.length;
  if (data !== shown.data && !isPlaceholderData && !(isHeld && isRefresh)) setShown({ data, key });
  const pages = shown.data?.pages ?? [];
  return {
    first: pages[0],
    rows: pages.flatMap(({ rows }) => rows),
    isOutdated: shown.key !== key,
    // The header already says that the proxy is lost.
    failure: isProxyLost ? '' : error?.message,
    loadMore: hasNextPage ? () => void fetchNextPage({ cancelRefetch: false }) : null,
  };
}
