/** Runs the whole app in a simulated DOM. Only the network, the layout and the system's time are replaced. */

import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { type RouteObject, createBrowserRouter } from 'react-router';
import { vi } from 'vitest';
import { App, createQueryClient } from '../app/app.tsx';
import { appRoutes } from '../app/routes.tsx';
import { createLive } from '../core/api/live.ts';
import { openPolledStream } from '../core/api/polled-stream.ts';
import { createUpdates } from '../core/api/updates.ts';
import { parseDisplay, setDefaultZone } from '../core/url/display.tsx';
import { createProxyClock } from '../lib/time/clock.ts';
import { type Screen, fakeBrowser } from './fake-browser.ts';

export type AppOptions = {
  url: string;
  /** Replaces the network. Null means that the request stays pending. */
  fetch(url: string, init: RequestInit): Promise<Response> | null;
  /** The configured time zone. */
  zone: string;
  screen: Screen;
  /** The proxy's time, which a server-rendered page knows from the start. */
  nowMs: number;
};

export type OpenApp = {
  routes: RouteObject[];
  /** Runs a user's action, and waits until the page has stopped changing. The page's clock stands still. */
  act(action: () => unknown): Promise<void>;
  visit(url: string): Promise<void>;
  /** Advances the page's clock. */
  wait(ms: number): Promise<void>;
  expandAll(): Promise<void>;
  close(): Promise<void>;
};

/** Lets animation frames and debounced effects run. */
const PAUSE_MS = 200;

export async function openApp({ url, fetch, zone, screen, nowMs }: AppOptions): Promise<OpenApp> {
  // The browser's clock and zone are wrong, so that only the proxy's give the right times.
  const wallMs = Date.UTC(2020, 0);
  vi.stubEnv('TZ', 'America/Los_Angeles');
  vi.useFakeTimers({
    now: wallMs,
    toFake: [
      'Date',
      'performance',
      'setTimeout',
      'clearTimeout',
      'setInterval',
      'clearInterval',
      'requestAnimationFrame',
      'cancelAnimationFrame',
    ],
  });
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  fakeBrowser(screen);
  const requests = new Set<Promise<unknown>>();
  vi.stubGlobal('fetch', async (path: string, init: RequestInit) => {
    const response = fetch(path, init);
    if (response === null) return new Promise(() => {});
    requests.add(response);
    return response.finally(() => requests.delete(response));
  });
  history.replaceState(null, '', url);
  setDefaultZone(zone);

  let elapsedMs = 0;
  const queryClient = createQueryClient();
  const clock = createProxyClock(() => ({ monotonicMs: elapsedMs, wallMs: wallMs + elapsedMs }));
  const live = createLive({
    queryClient,
    clock,
    open: openPolledStream,
    random: () => 0,
    onPossibleLogout() {},
    onOutdated() {},
  });
  live.initClock(nowMs);
  const sources = { live, clock, updates: createUpdates(() => {}, clock.nowMs), renderedAtMs: 0 };
  const routes = appRoutes(queryClient, live.initClock);
  const router = createBrowserRouter(routes);
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);

  /** Lazy components start queries, whose results can mount further lazy components. */
  async function settle(): Promise<void> {
    let html: string;
    do {
      html = document.body.innerHTML;
      await act(async () => {
        await Promise.allSettled(requests);
        await vi.dynamicImportSettled();
        // A query that has sent no request is waiting for its debounce.
        await vi.advanceTimersByTimeAsync(requests.size === 0 && queryClient.isFetching() > 0 ? 20 : 0);
      });
    } while (isLoading() || html !== document.body.innerHTML);
  }
  const isLoading = (): boolean =>
    requests.size > 0 ||
    queryClient.isFetching() > 0 ||
    !router.state.initialized ||
    router.state.navigation.state !== 'idle';

  async function settleAfter(action: () => unknown): Promise<void> {
    await act(async () => void action());
    await settle();
    await act(async () => {
      await vi.advanceTimersByTimeAsync(PAUSE_MS);
    });
    await settle();
  }

  await settleAfter(() =>
    root.render(<App {...{ queryClient, sources, router }} display={parseDisplay(new URLSearchParams())} />),
  );
  return {
    routes,
    act: settleAfter,
    visit: (path) => settleAfter(() => router.navigate(path)),
    wait: (ms) =>
      settleAfter(() => {
        elapsedMs += ms;
        vi.advanceTimersByTime(ms);
      }),
    expandAll: () =>
      settleAfter(() => {
        for (const details of document.querySelectorAll('details')) details.open = true;
      }),
    async close() {
      await act(async () => root.unmount());
      container.remove();
      router.dispose();
      live.close();
      queryClient.clear();
      vi.clearAllTimers();
      localStorage.clear();
      sessionStorage.clear();
      setDefaultZone();
    },
  };
}
