/**
 * Browser entry. Creates the query cache, clock, stream and router, and hydrates the server-rendered HTML if
 * there is any.
 */

import './old-browser.ts';
import { type ReactNode, startTransition } from 'react';
import { type Root, createRoot, hydrateRoot } from 'react-dom/client';
import { type HydrationState, createBrowserRouter } from 'react-router';
import type { FirstPage } from '~wire/first-page.ts';
import { App, createQueryClient, seedQueryCache, loadPage } from './app/app.tsx';
import { guardDoubleClicks } from './app/double-clicks.ts';
import { preloadPagesOnIntent } from './app/preload-pages.ts';
import { appRoutes } from './app/routes.tsx';
import { captureDisplayToken } from './core/api/display-token.ts';
import { discardDraftsOfOthers } from './core/api/drafts.ts';
import { leaveRemovedCluster } from './core/api/leave-removed-cluster.ts';
import { createLive } from './core/api/live.ts';
import { subscribeToOverdue } from './core/api/overdue.ts';
import { openPolledStream } from './core/api/polled-stream.ts';
import { reloadWhenReachable } from './core/api/reload.ts';
import { leaveIfLoggedOut } from './core/api/session.ts';
import { shareStreams } from './core/api/share-streams.ts';
import { createUpdates } from './core/api/updates.ts';
import { watchBrowser } from './core/api/watch-browser.ts';
import { BASE_PATH, redirectToBasePath, withBasePath, pagePath } from './core/url/base-path.ts';
import { parseDisplay, syncAppearanceCookie, setDefaultZone } from './core/url/display.tsx';
import { keyHistoryEntries } from './core/url/history-keys.ts';
import { restoreInlineStyles } from './lib/rendered-styles.ts';
import { readBrowserClocks } from './lib/time/browser-clocks.ts';
import { createProxyClock } from './lib/time/clock.ts';
import { setLocalZone } from './lib/time/instant.ts';
import './styles.css';

redirectToBasePath();
// Must run before the first request. A display link changes the tab's identity, so the server-rendered data
// does not apply.
const firstPage = captureDisplayToken() ? null : readFirstPage();
setDefaultZone(document.documentElement.dataset['defaultZone']);
syncAppearanceCookie();
keyHistoryEntries();

const queryClient = createQueryClient();
const clock = createProxyClock(readBrowserClocks);
const updates = createUpdates(reloadWhenReachable, clock.nowMs);
const announceStream = shareStreams(new BroadcastChannel('rollcall-streams'), String(Math.random()), () =>
  live.fallBackToPolling(),
);
const live = createLive({
  queryClient,
  clock,
  viewer: firstPage?.viewer ?? null,
  open(url, transport) {
    if (transport === 'asked') return openPolledStream(url);
    announceStream();
    return new EventSource(url);
  },
  random: Math.random,
  onPossibleLogout: (begun): void =>
    void leaveIfLoggedOut(begun, live.viewer() !== null).then(live.setLoginRequired),
  onOutdated: (unreadable) => (unreadable ? updates.apply() : updates.markAvailable()),
});
live.subscribe(() => {
  const connection = live.connection();
  if (connection.state === 'lost')
    void leaveRemovedCluster(queryClient, clock.nowMs() - (connection.sinceMs ?? -Infinity));
});
live.subscribe(() => {
  const viewer = live.viewer();
  // An editor may already show one of the drafts.
  if (viewer !== null && discardDraftsOfOthers(viewer)) location.reload();
});
watchBrowser(live, clock);
guardDoubleClicks(queryClient);

const HYDRATION_TIMEOUT_MS = 5000;

const root = document.getElementById('root');
if (root === null) throw new Error('index.html has no #root element.');
void startApp(root, firstPage);

async function startApp(container: HTMLElement, page: FirstPage | null): Promise<void> {
  const routes = appRoutes(queryClient, live.initClock);
  let hydrationData: HydrationState | null = null;
  if (page !== null) {
    live.initClock(page.clusters.nowMs);
    history.replaceState(history.state, '', withBasePath(page.url));
    // If a chunk fails to load, the router retries and shows the error.
    hydrationData = await loadPage(routes, pagePath()).catch(() => null);
    // The query has no observer until hydration ends. Evicting it earlier causes a hydration mismatch.
    seedQueryCache(queryClient, page, { gcTime: HYDRATION_TIMEOUT_MS + 1000 });
    setLocalZone(document.documentElement.dataset['zone']);
  }
  const router = createBrowserRouter(routes, {
    basename: BASE_PATH,
    ...(hydrationData && { hydrationData }),
  });
  preloadPagesOnIntent(routes, live);
  // A page opens the stream after its loader has finished, but a slow loader needs the heartbeats.
  subscribeToOverdue(() => router.state.initialized || live.start());
  let isReady = false;
  const app = (): ReactNode => (
    <App
      queryClient={queryClient}
      sources={{ live, clock, updates, renderedAtMs: page?.clusters.nowMs ?? 0 }}
      display={parseDisplay(new URLSearchParams(page?.appearance))}
      router={router}
      onReady={() => {
        isReady = true;
        // For web/fallback/fallback.js.
        document.documentElement.dataset['started'] = '';
      }}
    />
  );
  if (hydrationData === null) return createRoot(container).render(app());
  let isClientRendered = false;
  let hydrated: Root | undefined;
  // A transition makes hydration interruptible, so it does not block scrolling.
  startTransition(() => {
    hydrated = hydrateRoot(container, app(), {
      // React reports the deliberate switch to client rendering as an error.
      onRecoverableError: (error) => isClientRendered || reportError(error),
    });
  });
  // Hydration waits for every lazy chunk of the page. If one is slow, switch to client rendering so that the
  // rest of the page goes live.
  setTimeout(() => {
    if (isReady) return;
    isClientRendered = true;
    hydrated?.render(app());
  }, HYDRATION_TIMEOUT_MS);
}

/** Returns null if the page was not server-rendered. */
function readFirstPage(): FirstPage | null {
  const data = document.getElementById('first-page');
  const styles = document.getElementById('first-styles');
  if (data === null || !(styles instanceof HTMLStyleElement)) return null;
  restoreInlineStyles(styles);
  return JSON.parse(data.textContent);
}
