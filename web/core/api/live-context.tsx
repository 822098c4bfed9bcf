/** React bindings for the stream and the clock. */

import { createContext, use, useEffect, useSyncExternalStore } from 'react';
import type { SessionViewer } from '~wire/session.ts';
import type { ProxyClock } from '#web/lib/time/clock.ts';
import { type At, useAt } from '../url/at.tsx';
import type { Connection, Live } from './live.ts';
import type { Updates } from './updates.ts';

export type LiveSources = {
  live: Live;
  clock: ProxyClock;
  updates: Updates;
  /** The proxy's time when it rendered the page, or 0 if the page was not server-rendered. */
  renderedAtMs: number;
};

export const LiveContext = createContext<LiveSources | null>(null);

function useSources(): LiveSources {
  const sources = use(LiveContext);
  if (sources === null) throw new Error('This hook must be used inside a LiveContext provider.');
  return sources;
}

/**
 * The page's current time in Unix milliseconds: the proxy's time, updated every second, or the selected time
 * when viewing history. `atOverride` replaces the selected time.
 */
export function useNow(atOverride?: At): number {
  const { clock, renderedAtMs } = useSources();
  const selectedAt = useAt();
  const at = atOverride ?? selectedAt;
  return useSyncExternalStore(
    clock.subscribe,
    () => (at === 'live' ? clock.tickMs() : at),
    () => (at === 'live' ? renderedAtMs : at),
  );
}

/**
 * Returns a function that reads the proxy's time. Use it in event handlers, because the last tick of `useNow`
 * can be older than the data on the page.
 */
export function useReadClock(): () => number {
  return useSources().clock.nowMs;
}

export function useConnection(): Connection {
  const { live } = useSources();
  return useSyncExternalStore(live.subscribe, live.connection, live.connection);
}

/** The logged-in user. Null if login is disabled or the user is not known yet. */
export function useViewer(): SessionViewer | null {
  const { live } = useSources();
  return useSyncExternalStore(live.subscribe, live.viewer, live.viewer);
}

export function useReloadProblemAtMs(): number | null {
  const { live } = useSources();
  return useSyncExternalStore(live.subscribe, live.reloadProblemAtMs, () => null);
}

/** Opens the stream after mount, when the page's clusters are known. */
export function useStream(): void {
  const { live } = useSources();
  useEffect(() => live.start(), [live]);
}

/** Subscribes to a cluster's updates while the component is mounted. */
export function useFollow(cluster: string): void {
  const { live } = useSources();
  useEffect(() => live.follow(cluster), [live, cluster]);
}

/** Returns the object that controls when the page reloads after a proxy upgrade. */
export function useUpdates(): Updates {
  return useSources().updates;
}
