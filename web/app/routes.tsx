/** The route table. The overview is in the entry chunk, and all other pages are loaded lazily. */

import type { QueryClient } from '@tanstack/react-query';
import type { ComponentType } from 'react';
import {
  type LoaderFunction,
  type LoaderFunctionArgs,
  type NonIndexRouteObject,
  type RouteObject,
  type ShouldRevalidateFunctionArgs,
  redirect,
} from 'react-router';
import { hasServerRows } from '~domain/verdict/server-rows.ts';
import { enterDisplay } from '../core/api/enter-display.ts';
import { clusterQuery, clustersQuery } from '../core/api/queries.ts';
import { ErrorPage } from '../core/pages/ErrorPage.tsx';
import { NotLoadedPage } from '../core/pages/NotLoadedPage.tsx';
import { OverviewPage } from '../core/pages/overview/OverviewPage.tsx';
import { parseAt } from '../core/url/at.tsx';
import { SETTINGS_SECTIONS } from '../core/url/settings-paths.ts';
import { urlOf } from '../lib/url.ts';
import { ClusterFrame } from './frame/ClusterFrame.tsx';
import { RootFrame } from './frame/RootFrame.tsx';
import { preloadMemberSlots } from './slots.tsx';

type LazyPage = [Page: ComponentType, load?: (queryClient: QueryClient) => LoaderFunction];

/**
 * `syncClock` receives the proxy's time from the cluster list. Without it, pages would use the browser's
 * clock until the stream connects.
 */
export function appRoutes(queryClient: QueryClient, syncClock: (proxyMs: number) => void): RouteObject[] {
  async function ensureClusterList() {
    const cached = queryClient.getQueryData(clustersQuery().queryKey);
    if (cached !== undefined) return cached;
    const list = await queryClient.ensureQueryData(clustersQuery());
    syncClock(list.nowMs);
    return list;
  }

  /** Redirects to the cluster if there is only one. */
  async function loadHome({ request }: LoaderFunctionArgs) {
    const { clusters } = await ensureClusterList();
    const params = new URL(request.url).searchParams;
    const at = parseAt(params);
    const [only] = clusters;
    if (only !== undefined && clusters.length === 1) {
      return redirect(urlOf(`/clusters/${encodeURIComponent(only.key)}`, params));
    }
    const { clusters: shown } = await queryClient.ensureQueryData(clustersQuery(at));
    // A prefetch does not throw, so a cluster whose servers cannot be loaded still gets its own row.
    if (hasServerRows(shown))
      await Promise.all(shown.map(({ key }) => queryClient.prefetchQuery(clusterQuery(key, at))));
    return null;
  }

  async function loadCluster({ params, request }: LoaderFunctionArgs) {
    const at = parseAt(new URL(request.url).searchParams);
    await queryClient.ensureQueryData(clusterQuery(params['cluster'] ?? '', at));
    return null;
  }

  /** A display link must authenticate before any API request. The wall is always live, so it ignores `at`. */
  async function loadWall({ params }: LoaderFunctionArgs) {
    await enterDisplay();
    await Promise.all([queryClient.ensureQueryData(clusterQuery(params['cluster'] ?? '')), loadClusters()]);
    return null;
  }

  async function loadWalls() {
    await enterDisplay();
    return loadClusters();
  }

  /** Also synchronizes the clock, because only the cluster list contains the proxy's time. */
  async function loadClusters() {
    await ensureClusterList();
    return null;
  }

  const page = (path: string, importPage: () => Promise<LazyPage>): NonIndexRouteObject => ({
    path,
    async lazy() {
      const [Component, load] = await importPage();
      return load === undefined ? { Component } : { Component, loader: load(queryClient) };
    },
  });

  const withRange = (children: RouteObject[]): RouteObject => ({
    lazy: async () => ({ Component: (await import('../features/review/RangeFrame.tsx')).RangeFrame }),
    children,
  });

  const notFound = page('*', async () => [(await import('../core/pages/NotFoundPage.tsx')).NotFoundPage]);

  const memberTabs = [
    page('', async () => {
      const { OverviewTab, loadOverview } = await import('../core/pages/member/overview/OverviewTab.tsx');
      return [OverviewTab, loadOverview];
    }),
    page('usage', async () => [(await import('../core/pages/member/UsageTab.tsx')).UsageTab]),
    page('hardware', async () => {
      const { HardwareTab, loadHardware } = await import('../core/pages/member/hardware/HardwareTab.tsx');
      return [HardwareTab, loadHardware];
    }),
    page('instances', async () => {
      const { InstancesTab, loadInstances } = await import('../core/pages/member/instances/InstancesTab.tsx');
      return [InstancesTab, loadInstances];
    }),
    page('storage', async () => {
      const { StorageTab, loadStorage } = await import('../core/pages/member/storage/StorageTab.tsx');
      return [StorageTab, loadStorage];
    }),
    page('events', async () => [(await import('../core/pages/member/events/EventsTab.tsx')).EventsTab]),
    page('raw', async () => {
      const { RawTab, loadRaw } = await import('../core/pages/member/raw/RawTab.tsx');
      return [RawTab, loadRaw];
    }),
  ];

  return [
    {
      element: <RootFrame />,
      errorElement: <NotLoadedPage />,
      hydrateFallbackElement: <></>,
      children: [
        {
          errorElement: <ErrorPage />,
          children: [
            {
              index: true,
              loader: loadHome,
              lazy: async () => ({ Component: (await import('../core/pages/HomePage.tsx')).HomePage }),
            },
            {
              path: 'clusters/:cluster',
              loader: loadCluster,
              shouldRevalidate: shouldReloadCluster,
              element: <ClusterFrame />,
              children: [
                {
                  errorElement: <ErrorPage />,
                  children: [
                    { index: true, element: <OverviewPage /> },
                    {
                      path: 'members/:member',
                      async lazy() {
                        preloadMemberSlots();
                        return {
                          Component: (await import('../core/pages/member/MemberPage.tsx')).MemberPage,
                        };
                      },
                      children: memberTabs,
                    },
                    withRange([
                      page('timeline', async () => {
                        const { TimelinePage, loadTimeline } =
                          await import('../features/review/timeline/TimelinePage.tsx');
                        return [TimelinePage, loadTimeline];
                      }),
                      page('report', async () => [
                        (await import('../features/review/report/ReportPage.tsx')).ReportPage,
                      ]),
                      page('activity', async () => [
                        (await import('../features/activity/ActivityPage.tsx')).ClusterActivityPage,
                      ]),
                    ]),
                    page('instances', async () => {
                      const { InstancesPage, loadClusterInstances } =
                        await import('../core/pages/instances/InstancesPage.tsx');
                      return [InstancesPage, loadClusterInstances];
                    }),
                    page('usage', async () => [
                      (await import('../core/pages/usage/UsagePage.tsx')).UsagePage,
                    ]),
                    page('instances/:project/:instance', async () => {
                      const { InstancePage, loadInstance } =
                        await import('../core/pages/instance/InstancePage.tsx');
                      return [InstancePage, loadInstance];
                    }),
                    page('resilience', async () => {
                      const { FailuresPage, loadFailures } =
                        await import('../features/resilience/FailuresPage.tsx');
                      return [FailuresPage, loadFailures];
                    }),
                    page('maintenance', async () => {
                      const { MaintenancePage, loadMaintenance } =
                        await import('../features/maintenance/plan/MaintenancePage.tsx');
                      return [MaintenancePage, loadMaintenance];
                    }),
                    page('maintenance/:run', async () => {
                      const { RunPage, loadRun } = await import('../features/maintenance/run/RunPage.tsx');
                      return [RunPage, loadRun];
                    }),
                    page('compare', async () => {
                      const { ComparePage, loadCompare } =
                        await import('../features/review/compare/ComparePage.tsx');
                      return [ComparePage, loadCompare];
                    }),
                    notFound,
                  ],
                },
              ],
            },
            {
              // These pages need the cluster list because their navigation menu links to a cluster.
              loader: loadClusters,
              shouldRevalidate: () => false,
              children: [
                withRange([
                  page('timeline', async () => [
                    (await import('../features/review/fleet/FleetTimelinePage.tsx')).FleetTimelinePage,
                  ]),
                  page('activity', async () => [
                    (await import('../features/activity/ActivityPage.tsx')).FleetActivityPage,
                  ]),
                ]),
                page('incidents', async () => [
                  (await import('../features/alerts/incidents/IncidentsPage.tsx')).IncidentsPage,
                ]),
                {
                  ...page('incidents/:id', async () => [
                    (await import('../features/alerts/incident/IncidentPage.tsx')).IncidentPage,
                  ]),
                  async loader({ params }) {
                    const { prefetchIncident } = await import('../core/api/incidents.ts');
                    return prefetchIncident(queryClient, params['id'] ?? '');
                  },
                },
                page('help', async () => [(await import('../features/manual/HelpPage.tsx')).HelpPage]),
                page('docs/:page?', async () => [(await import('../features/manual/DocsPage.tsx')).DocsPage]),
                page('help/wall', async () => [
                  (await import('../features/wall/help/WallHelpPage.tsx')).WallHelpPage,
                ]),
                {
                  ...page('settings', async () => {
                    const { SettingsPage, loadSettings } =
                      await import('../features/settings/SettingsPage.tsx');
                    return [SettingsPage, loadSettings];
                  }),
                  // All sections share one query, which refreshes itself.
                  shouldRevalidate: () => false,
                  children: SETTINGS_SECTIONS.map((path) => ({ path, element: null })),
                },
                page('enrol', async () => [(await import('../features/setup/EnrollPage.tsx')).EnrollPage]),
              ],
            },
            notFound,
          ],
        },
      ],
    },
    {
      path: 'login',
      errorElement: <NotLoadedPage />,
      hydrateFallbackElement: <></>,
      lazy: async () => ({ Component: (await import('../core/pages/login/LogInPage.tsx')).LogInPage }),
    },
    {
      path: 'wall',
      errorElement: <NotLoadedPage />,
      hydrateFallbackElement: <></>,
      lazy: async () => ({ Component: (await import('./frame/WallFrame.tsx')).WallFrame }),
      children: [
        {
          // The error boundary is in the same module as `WallFrame`, so it is available whenever `WallFrame`
          // has loaded.
          lazy: async () => ({
            ErrorBoundary: (await import('./frame/WallFrame.tsx')).WallFailed,
          }),
          children: [
            {
              index: true,
              loader: loadWalls,
              lazy: async () => ({
                Component: (await import('../features/wall/clusters/WallClusters.tsx')).WallClusters,
              }),
            },
            {
              path: ':cluster',
              loader: loadWall,
              lazy: async () => ({
                Component: (await import('../features/wall/WallClusterPage.tsx')).WallClusterPage,
              }),
            },
          ],
        },
      ],
    },
  ];
}

/** Sorting, filtering and display options need no new data, but a different time does. */
function shouldReloadCluster(change: ShouldRevalidateFunctionArgs): boolean {
  const { currentUrl, nextUrl, defaultShouldRevalidate } = change;
  const sameTime = parseAt(currentUrl.searchParams) === parseAt(nextUrl.searchParams);
  const onlyViewChanged =
    sameTime && currentUrl.pathname === nextUrl.pathname && currentUrl.search !== nextUrl.search;
  return !onlyViewChanged && defaultShouldRevalidate;
}
