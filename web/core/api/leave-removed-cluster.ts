/**
 * Handles a page whose cluster no longer exists, because the demo ended or the cluster was removed from the
 * configuration.
 */

import type { QueryClient } from '@tanstack/react-query';
import type { ClustersResponse } from '~wire/api.ts';
import { withBasePath, pagePath } from '../url/base-path.ts';
import { apiPaths } from '../url/paths.ts';
import { get } from './client.ts';
import { clustersQuery } from './queries.ts';
import { redirectToLogin, isNotLoggedIn } from './session.ts';

/**
 * A proxy restart takes less time than this. The delay avoids an extra request from every open page during a
 * restart.
 */
const CHECK_AFTER_MS = 30_000;

/** Returns the keys of the clusters whose live data the page currently shows. */
const keysOnPage = (queryClient: QueryClient): unknown[] =>
  queryClient
    .getQueryCache()
    .findAll({ queryKey: ['cluster'], type: 'active' })
    .map(({ queryKey }) => queryKey[1]);

/**
 * Navigates away if the page's cluster was removed: to the start page if the demo ended, otherwise to the
 * not-found page. Call this when the stream fails, because the proxy rejects streams for removed clusters.
 * The home page only drops the cluster, and the enrollment page handles its own navigation.
 */
export async function leaveRemovedCluster(queryClient: QueryClient, lostForMs: number): Promise<void> {
  const cached = queryClient.getQueryData(clustersQuery().queryKey)?.clusters ?? [];
  const onPage = keysOnPage(queryClient);
  const wasDemo = cached.some(({ demo }) => demo);
  // The home page still has other clusters to show, so it must not wait.
  const isHome = pagePath() === '/';
  const mayBeRemoved = onPage.length > 0 && (isHome || lostForMs >= CHECK_AFTER_MS);
  if (pagePath() === '/enrol' || (!wasDemo && !mayBeRemoved)) return;
  try {
    const list = await get<ClustersResponse>(apiPaths.clusters(), new AbortController().signal);
    const { clusters } = list;
    if (wasDemo && !clusters.some(({ demo }) => demo))
      location.replace(withBasePath(pagePath().startsWith('/wall') ? '/wall' : '/'));
    else if (onPage.some((key) => !clusters.some((each) => each.key === key))) {
      if (isHome) queryClient.setQueryData(clustersQuery().queryKey, list);
      else location.reload();
    }
  } catch (error) {
    // Other errors are ignored: the next stream failure calls this function again.
    if (isNotLoggedIn(error)) redirectToLogin();
  }
}
