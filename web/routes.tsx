/** The map of the app. The overview comes with the first load; the other pages when they are opened. */
import type { QueryClient } from '@tanstack/react-query';
import type { ComponentType } from 'react';
import {
  type LoaderFunction,
  type LoaderFunctionArgs,
  type RouteObject,
  type ShouldRevalidateFunctionArgs,
  redirect,
} from 'react-router';
import { clusterQuery, clustersQuery } from './api/queries.ts';
import { ClusterFrame } from './pages/ClusterFrame.tsx';
import { ErrorPage } from './pages/ErrorPage.tsx';
import { RootFrame } from './pages/RootFrame.tsx';
import { OverviewPage } from './pages/overview/OverviewPage.tsx';
import { parseAt } from './url/at.tsx';
import { suffixOf } from './url/paths.ts';

/** A page, and what reads what it shows. */
type Found = [Page: ComponentType, load?: (queryClient: QueryClient) => LoaderFunction];

/** `told`: takes the proxy's time from a list that it has just given; until the stream begins, a page would judge by its own clock. */
export function appRoutes(queryClient: QueryClient, told: (proxyMs: number) => void): RouteObject[] {
  async function listed() {
    const known = queryClient.getQueryData(clustersQuery().queryKey);
    if (known !== undefined) return known;
    const list = await queryClient.ensureQueryData(clustersQuery());
    told(list.nowMs);
    return list;
  }

  /** With one cluster, the list is that cluster. */
  async function loadHome({ request }: LoaderFunctionArgs) {
    const { clusters } = await listed();
    const params = new URL(request.url).searchParams;
    const at = parseAt(params);
    const [only] = clusters;
    if (only !== undefined && clusters.length === 1) {
      return redirect(`/clusters/${encodeURIComponent(only.key)}${suffixOf(params)}`);
    }
    await queryClient.ensureQueryData(clustersQuery(at));
    return null;
  }

  async function loadCluster({ params, request }: LoaderFunctionArgs) {
    const at = parseAt(new URL(request.url).searchParams);
    await queryClient.ensureQueryData(clusterQuery(params['cluster'] ?? '', at));
    return null;
  }

  /** Before anything is asked for: a wall that was opened by a display's link is let in by it. */
  async function enterWall() {
    await (await import('./api/enter-display.ts')).enterDisplay();
  }

  /** The wall is always of the present. */
  async function loadWall({ params }: LoaderFunctionArgs) {
    await enterWall();
    await Promise.all([queryClient.ensureQueryData(clusterQuery(params['cluster'] ?? '')), loadClusters()]);
    return null;
  }

  async function loadWalls() {
    await enterWall();
    return loadClusters();
  }

  /** And the time: a cluster alone does not say by which clock it is to be judged. */
  async function loadClusters() {
    await listed();
    return null;
  }

  /** One that is fetched when it is opened. */
  const page = (path: string, find: () => Promise<Found>): RouteObject => ({
    path,
    async lazy() {
      const [Component, load] = await find();
      return load === undefined ? { Component } : { Component, loader: load(queryClient) };
    },
  });

  const nowhere = page('*', async () => [(await import('./pages/NotFoundPage.tsx')).NotFoundPage]);

  const memberTabs = [
    page('', async () => {
      const { OverviewTab, loadOverview } = await import('./pages/member/overview/OverviewTab.tsx');
      return [OverviewTab, loadOverview];
    }),
    page('hardware', async () => {
      const { HardwareTab, loadHardware } = await import('./pages/member/hardware/HardwareTab.tsx');
      return [HardwareTab, loadHardware];
    }),
    page('instances', async () => {
      const { InstancesTab, loadInstances } = await import('./pages/member/instances/InstancesTab.tsx');
      return [InstancesTab, loadInstances];
    }),
    page('storage', async () => {
      const { StorageTab, loadStorage } = await import('./pages/member/storage/StorageTab.tsx');
      return [StorageTab, loadStorage];
    }),
    page('events', async () => [(await import('./pages/member/events/EventsTab.tsx')).EventsTab]),
    page('raw', async () => {
      const { RawTab, loadRaw } = await import('./pages/member/raw/RawTab.tsx');
      return [RawTab, loadRaw];
    }),
  ];

  return [
    {
      element: <RootFrame />,
      // Shown for the moment until the first data are there.
      hydrateFallbackElement: <></>,
      children: [
        {
          errorElement: <ErrorPage />,
          children: [
            {
              index: true,
              loader: loadHome,
              lazy: async () => ({ Component: (await import('./pages/HomePage.tsx')).HomePage }),
            },
            {
              path: 'clusters/:cluster',
              loader: loadCluster,
              shouldRevalidate: unlessOnlyTheViewChanged,
              element: <ClusterFrame />,
              children: [
                {
                  errorElement: <ErrorPage />,
                  children: [
                    { index: true, element: <OverviewPage /> },
                    {
                      path: 'members/:member',
                      lazy: async () => ({
                        Component: (await import('./pages/member/MemberPage.tsx')).MemberPage,
                      }),
                      children: memberTabs,
                    },
                    page('timeline', async () => {
                      const { TimelinePage, loadTimeline } =
                        await import('./pages/timeline/TimelinePage.tsx');
                      return [TimelinePage, loadTimeline];
                    }),
                    page('instances', async () => {
                      const { InstancesPage, loadClusterInstances } =
                        await import('./pages/instances/InstancesPage.tsx');
                      return [InstancesPage, loadClusterInstances];
                    }),
                    page('compare', async () => {
                      const { ComparePage, loadCompare } = await import('./pages/compare/ComparePage.tsx');
                      return [ComparePage, loadCompare];
                    }),
                    nowhere,
                  ],
                },
              ],
            },
            {
              // What their menu leads to is of a cluster.
              loader: loadClusters,
              shouldRevalidate: () => false,
              children: [
                page('timeline', async () => [
                  (await import('./pages/fleet/FleetTimelinePage.tsx')).FleetTimelinePage,
                ]),
                page('help', async () => [(await import('./pages/help/HelpPage.tsx')).HelpPage]),
                page('help/wall', async () => [
                  (await import('./pages/wall/help/WallHelpPage.tsx')).WallHelpPage,
                ]),
                page('settings', async () => {
                  const { SettingsPage, loadSettings } = await import('./pages/settings/SettingsPage.tsx');
                  return [SettingsPage, loadSettings];
                }),
                page('settings/audit', async () => [
                  (await import('./pages/settings/AuditPage.tsx')).AuditPage,
                ]),
                page('enrol', async () => [(await import('./pages/enroll/EnrolPage.tsx')).EnrolPage]),
              ],
            },
            nowhere,
          ],
        },
      ],
    },
    {
      path: 'login',
      hydrateFallbackElement: <></>,
      lazy: async () => ({ Component: (await import('./pages/login/LogInPage.tsx')).LogInPage }),
    },
    {
      path: 'wall',
      hydrateFallbackElement: <></>,
      lazy: async () => ({ Component: (await import('./pages/wall/WallFrame.tsx')).WallFrame }),
      children: [
        {
          // From the file of the frame: where that could be had, what is shown instead of a board can be, too.
          lazy: async () => ({
            ErrorBoundary: (await import('./pages/wall/WallFrame.tsx')).WallFailed,
          }),
          children: [
            {
              index: true,
              loader: loadWalls,
              lazy: async () => ({ Component: (await import('./pages/wall/WallClusters.tsx')).WallClusters }),
            },
            {
              path: ':cluster',
              loader: loadWall,
              lazy: async () => ({
                Component: (await import('./pages/wall/WallClusterPage.tsx')).WallClusterPage,
              }),
            },
          ],
        },
      ],
    },
  ];
}

/** Another order, filter or display of what is there needs nothing new, but another moment does. */
function unlessOnlyTheViewChanged(change: ShouldRevalidateFunctionArgs): boolean {
  const { currentUrl, nextUrl, defaultShouldRevalidate } = change;
  const sameMoment = parseAt(currentUrl.searchParams) === parseAt(nextUrl.searchParams);
  const onlyTheView =
    sameMoment && currentUrl.pathname === nextUrl.pathname && currentUrl.search !== nextUrl.search;
  return !onlyTheView && defaultShouldRevalidate;
}
