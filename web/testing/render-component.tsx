/** Renders one component with the app's contexts at `NOW_MS`. This is much faster than `openApp`. */

import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { expect } from 'vitest';
import { NOW_MS } from '~domain/testing/snapshots.ts';
import { LiveContext, type LiveSources } from '../core/api/live-context.tsx';
import { type Connection, createLive } from '../core/api/live.ts';
import { createUpdates } from '../core/api/updates.ts';
import { AtProvider } from '../core/url/at.tsx';
import { createProxyClock } from '../lib/time/clock.ts';

type RenderOptions = {
  /** Holds the responses that the component reads. */
  client?: QueryClient;
  url?: string;
  role?: 'operator' | 'viewer';
  isLimited?: boolean;
  connection?: 'live' | 'lost';
};

function sourcesOf(
  { role = 'operator', isLimited = false, connection = 'live' }: RenderOptions,
  queryClient: QueryClient,
): LiveSources {
  const clock = createProxyClock(() => ({ monotonicMs: 0, wallMs: NOW_MS }));
  const live = createLive({
    queryClient,
    clock,
    viewer: { name: 'ana', role, by: 'account', ...(isLimited && { isLimited }) },
    open: () => expect.unreachable(),
    random: Math.random,
    onPossibleLogout() {},
    onOutdated() {},
  });
  const state: Connection =
    connection === 'live'
      ? { state: 'live', atMs: NOW_MS }
      : { state: 'lost', sinceMs: NOW_MS, cause: 'silent' };
  return {
    live: { ...live, connection: () => state },
    clock,
    updates: createUpdates(() => {}, clock.nowMs),
    renderedAtMs: NOW_MS,
  };
}

export function withContexts(node: ReactNode, options: RenderOptions): ReactNode {
  const { client = new QueryClient(), url = '/' } = options;
  return (
    <QueryClientProvider client={client}>
      <LiveContext value={sourcesOf(options, client)}>
        <MemoryRouter initialEntries={[url]}>
          <AtProvider>{node}</AtProvider>
        </MemoryRouter>
      </LiveContext>
    </QueryClientProvider>
  );
}

export const renderHtml = (node: ReactNode, options: RenderOptions = {}): string =>
  renderToStaticMarkup(withContexts(node, options));

export const renderText = (node: ReactNode, options?: RenderOptions): string =>
  renderHtml(node, options).replaceAll(/<[^>]+>/g, '');

/** Returns the decoded targets of the links, in document order. */
export const renderLinks = (node: ReactNode, options?: RenderOptions): string[] =>
  [...renderHtml(node, options).matchAll(/<a [^>]*href="([^"]*)"/g)].map(([, href = '']) =>
    decodeURIComponent(href.replaceAll('&amp;', '&')),
  );
