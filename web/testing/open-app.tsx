/** Runs the whole app in a simulated DOM. Only the network, the layout and the system's time are replaced. */

import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { createMemoryRouter } from 'react-router';
import { vi } from 'vitest';
import { App, createQueryClient } from '../app/app.tsx';
import { appRoutes } from '../app/routes.tsx';
import { createLive } from '../core/api/live.ts';
import { createUpdates } from '../core/api/updates.ts';
import { parseDisplay } from '../core/url/display.tsx';
import { readBrowserClocks } from '../lib/time/browser-clocks.ts';
import { createProxyClock } from '../lib/time/clock.ts';

export type OpenApp = {
  visit(url: string): Promise<void>;
  /** Advances the time while the stream stays silent. */
  wait(ms: number): Promise<void>;
  expandAll(): Promise<void>;
  close(): Promise<void>;
};

class WideScreenObserver {
  observe: (target: Element) => void;
  constructor(report: (entries: unknown[]) => void) {
    this.observe = (target) => report([{ target, contentRect: { width: 4000, height: 1000 } }]);
  }
  unobserve(): void {}
  disconnect(): void {}
}

/** `responses` has the body for each API path. Other requests fail. */
export async function openApp(responses: Readonly<Record<string, unknown>>): Promise<OpenApp> {
  // The browser's clock is wrong, so that only the proxy's time gives the right ages.
  vi.useFakeTimers({
    now: Date.UTC(2020, 0),
    toFake: ['Date', 'performance', 'setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'],
  });
  vi.stubEnv('TZ', 'UTC');
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  vi.stubGlobal('ResizeObserver', WideScreenObserver);
  for (const size of ['offsetHeight', 'clientHeight'] as const)
    vi.spyOn(HTMLElement.prototype, size, 'get').mockReturnValue(100);
  vi.stubGlobal('fetch', async (url: string) => {
    const body = responses[url.replace(/\?.*/, '')];
    if (body === undefined) throw new TypeError(`no response for ${url}`);
    return { ok: true, json: async () => body };
  });
  const queryClient = createQueryClient();
  const clock = createProxyClock(readBrowserClocks);
  const live = createLive({
    queryClient,
    clock,
    open: () => ({ addEventListener() {}, close() {} }),
    random: () => 0,
    onPossibleLogout() {},
    onOutdated() {},
  });
  const sources = { live, clock, updates: createUpdates(() => {}, clock.nowMs), renderedAtMs: 0 };
  const router = createMemoryRouter(appRoutes(queryClient, live.initClock));
  const container = document.body.appendChild(document.createElement('div'));
  const root = createRoot(container);

  /** Lazy components start queries, whose results can mount further lazy components. */
  async function settleAfter(action: () => unknown): Promise<void> {
    await act(async () => void (await action()));
    let html: string;
    do {
      html = document.body.innerHTML;
      await act(async () => {
        await vi.dynamicImportSettled();
        await vi.advanceTimersByTimeAsync(0);
      });
    } while (queryClient.isFetching() > 0 || html !== document.body.innerHTML);
  }

  await settleAfter(() =>
    root.render(<App {...{ queryClient, sources, router }} display={parseDisplay(new URLSearchParams())} />),
  );
  return {
    visit: (url) => settleAfter(() => router.navigate(url)),
    wait: (ms) => settleAfter(() => vi.advanceTimersByTime(ms)),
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
    },
  };
}
