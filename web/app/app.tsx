/** The root component and setup code shared by server rendering and the browser. */

import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import { type ComponentProps, useEffect } from 'react';
import { flushSync } from 'react-dom';
import { type HydrationState, type RouteObject, RouterProvider, matchRoutes } from 'react-router';
import type { FirstPage } from '~wire/first-page.ts';
import { installationQuery } from '../core/api/installation.ts';
import { LiveContext, type LiveSources } from '../core/api/live-context.tsx';
import { clusterQuery, clustersQuery } from '../core/api/queries.ts';
import { SlotsContext } from '../core/components/slots.tsx';
import { parseAt } from '../core/url/at.tsx';
import { type Appearance, DisplayOverride } from '../core/url/display.tsx';
import { setLocalZone } from '../lib/time/instant.ts';
import { WaitingNotice } from './frame/WaitingNotice.tsx';
import { SLOTS } from './slots.tsx';

type AppProps = {
  queryClient: QueryClient;
  sources: LiveSources;
  /** The appearance used for server rendering. */
  display: Appearance;
  router: ComponentProps<typeof RouterProvider>['router'];
  /** Called when the app is interactive. */
  onReady?(): void;
};

export function App({ queryClient, sources, display, router, onReady }: AppProps) {
  useEffect(() => {
    // After hydration, use the browser's time zone. Components that show a time render again after this
    // effect.
    setLocalZone(undefined);
    onReady?.();
  }, [onReady]);
  return (
    <QueryClientProvider client={queryClient}>
      <LiveContext value={sources}>
        <DisplayOverride display={display}>
          <SlotsContext value={SLOTS}>
            <RouterProvider flushSync={flushSync} router={router} />
          </SlotsContext>
          <WaitingNotice />
        </DisplayOverride>
      </LiveContext>
    </QueryClientProvider>
  );
}

export const createQueryClient = (): QueryClient =>
  new QueryClient({
    defaultOptions: {
      queries: {
        // Automatic refetching is unnecessary, because the event stream delivers updates and reports its own
        // failures.
        refetchOnMount: false,
        refetchOnWindowFocus: false,
        refetchOnReconnect: false,
        retry: false,
        networkMode: 'always',
        // Stream updates already reuse unchanged objects, and a deep comparison of 1,000 members would make
        // the page stutter.
        structuralSharing: false,
      },
    },
  });

/** Seeds the query cache with the data used for server rendering. */
export function seedQueryCache(
  queryClient: QueryClient,
  { url, clusters, cluster, views = [], installation }: FirstPage,
  options: { gcTime?: number } = {},
): void {
  queryClient.setQueryData(clustersQuery().queryKey, clusters);
  queryClient.setQueryData(installationQuery().queryKey, installation);
  const at = parseAt(new URLSearchParams(url.split('?')[1]));
  for (const view of cluster === null ? views : [cluster]) {
    // Unlike setQueryData, this applies the query's options, so the entry is garbage-collected as usual.
    void queryClient.ensureQueryData({
      ...clusterQuery(view.snapshot.cluster.key, at),
      ...options,
      initialData: view,
    });
  }
}

/**
 * Loads the lazy routes that match a path, and returns hydration data that makes the router skip their
 * loaders.
 */
export async function loadPage(routes: RouteObject[], path: string): Promise<HydrationState> {
  const loaderData: Record<string, null> = {};
  const matched = (matchRoutes(routes, path) ?? []).map(({ route }) => route);
  const loaded = await Promise.all(
    matched.map(async ({ lazy }) => (typeof lazy === 'function' ? lazy() : {})),
  );
  for (const [index, route] of matched.entries()) {
    const id = `rendered ${index}`;
    Object.assign(route, loaded[index], { id, lazy: undefined });
    loaderData[id] = null;
  }
  return { loaderData };
}
