/** Prefetches a tab's data in parallel with its code, so that the tab renders with its content. */

import type { QueryClient } from '@tanstack/react-query';
import type { LoaderFunction } from 'react-router';
import { type At, parseAt } from '../url/at.tsx';

type PrefetchContext = {
  queryClient: QueryClient;
  cluster: string;
  member: string;
  project: string;
  instance: string;
  run: string;
  at: At;
  params: URLSearchParams;
};

/** After this delay, the tab renders with a loading state. */
const MAX_WAIT_MS = 400;

/** Creates a route loader from prefetch calls. The tab itself displays any errors. */
export const prefetchLoader =
  (fetches: (context: PrefetchContext) => Promise<void>[]) =>
  (queryClient: QueryClient): LoaderFunction =>
  async ({ params: { cluster = '', member = '', project = '', instance = '', run = '' }, request }) => {
    const params = new URL(request.url).searchParams;
    const timeout = new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS));
    await Promise.race([
      Promise.all(
        fetches({ queryClient, cluster, member, project, instance, run, at: parseAt(params), params }),
      ),
      timeout,
    ]);
    return null;
  };
