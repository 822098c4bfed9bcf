/** Server rendering entry. The proxy calls it to produce HTML that is readable without JavaScript. */

import type { ReactNode } from 'react';
import { prerender } from 'react-dom/static';
import { createMemoryRouter } from 'react-router';
import type { FirstPage, RenderedPage } from '~wire/first-page.ts';
import { App, createQueryClient, seedQueryCache, loadPage } from './app/app.tsx';
import { appRoutes } from './app/routes.tsx';
import type { LiveSources } from './core/api/live-context.tsx';
import { createLive } from './core/api/live.ts';
import { createUpdates } from './core/api/updates.ts';
import { type Appearance, parseDisplay, setDefaultZone } from './core/url/display.tsx';
import { parseWallSettings } from './core/url/wall-settings.ts';
import { extractInlineStyles } from './lib/rendered-styles.ts';
import { createProxyClock } from './lib/time/clock.ts';
import { type Zone, setLocalZone, toZone } from './lib/time/instant.ts';

export async function renderPage(page: FirstPage, root: string): Promise<RenderedPage> {
  const queryClient = createQueryClient();
  // Server rendering does not subscribe to queries, so they could expire during a slow render.
  seedQueryCache(queryClient, page, { gcTime: Infinity });
  const [path = '/'] = page.url.split('?');
  const routes = appRoutes(queryClient, () => {});
  const hydrationData = await loadPage(routes, path);
  const router = createMemoryRouter(routes, {
    ...(root === '' ? {} : { basename: root }),
    initialEntries: [root + page.url],
    hydrationData,
  });
  const { display, localZone } = preferencesOf(page);
  const app = (
    <App queryClient={queryClient} sources={staticSources(page)} display={display} router={router} />
  );
  try {
    return extractInlineStyles(await renderInZone(app, localZone));
  } finally {
    router.dispose();
    queryClient.clear();
  }
}

/** Creates data sources with a stopped clock and no stream. */
function staticSources({ clusters: { nowMs }, viewer }: FirstPage): LiveSources {
  const clock = createProxyClock(() => ({ monotonicMs: 0, wallMs: nowMs }));
  const live = createLive({
    queryClient: createQueryClient(),
    clock,
    viewer,
    open() {
      throw new Error('cannot open a stream during server rendering');
    },
    random: Math.random,
    onPossibleLogout() {},
    onOutdated() {},
  });
  return { live, clock, updates: createUpdates(() => {}, clock.nowMs), renderedAtMs: nowMs };
}

/** Rendering is asynchronous and the local time zone is module state, so pages render one at a time. */
let renderQueue: Promise<unknown> = Promise.resolve();

function renderInZone(app: ReactNode, localZone: Zone): Promise<string> {
  const html = renderQueue.then(() => {
    setLocalZone(localZone);
    return renderToHtml(app).finally(() => setLocalZone(undefined));
  });
  renderQueue = html.catch(() => {});
  return html;
}

/** Prevents a component that never resolves from blocking the queue. */
const TIMEOUT_MS = 30_000;

/** Waits for all lazy components. Rejects if any component fails, even inside a Suspense boundary. */
async function renderToHtml(app: ReactNode): Promise<string> {
  const errors: unknown[] = [];
  const controller = new AbortController();
  const timer = setTimeout(() => controller.abort(), TIMEOUT_MS);
  const { prelude } = await prerender(app, {
    signal: controller.signal,
    // React would move a large Suspense boundary into place with an inline script, which the content security policy blocks.
    progressiveChunkSize: Infinity,
    onError: (error) => void errors.push(error),
  }).finally(() => clearTimeout(timer));
  if (errors.length > 0) throw errors[0];
  const decoder = new TextDecoder();
  let html = '';
  for await (const bytes of prelude) html += decoder.decode(bytes, { stream: true });
  return html;
}

/** Reads the viewer's display preferences and time zone from the appearance cookie. */
function preferencesOf({ appearance, timeZone }: FirstPage): { display: Appearance; localZone: Zone } {
  // The configured zone is the same for all pages of a process.
  setDefaultZone(timeZone);
  const cookie = new URLSearchParams(appearance);
  return {
    display: parseDisplay(cookie),
    localZone: toZone(cookie.get('here') ?? '') ?? new Intl.DateTimeFormat().resolvedOptions().timeZone,
  };
}

/** Returns the attributes of the root element: theme, contrast and the time zone that `local` refers to. */
export function attributesOf(page: FirstPage): Record<string, string> {
  const { display, localZone } = preferencesOf(page);
  const [path = '', query] = page.url.split('?');
  const wall = path.startsWith('/wall') ? parseWallSettings(new URLSearchParams(query)).settings : null;
  const { theme, zone } = wall ?? display;
  return {
    ...(theme !== 'system' && { 'data-theme': theme }),
    ...(wall !== null && { 'data-contrast': wall.contrast }),
    ...(zone === 'local' && { 'data-zone': localZone }),
  };
}
