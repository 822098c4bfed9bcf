import { useLayoutEffect } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { staleAfterMs } from '~domain/freshness.ts';
import { useNow } from '../../api/live-context.tsx';
import { reloadWhenAnswered } from '../../api/reload.ts';
import type { Board } from '../../components/useBoard.ts';
import { formatClock, zoneName } from '../../lib/instant.ts';
import { readBrowserClocks } from '../../lib/browser-clocks.ts';
import { useZone } from '../../url/display.tsx';
import { type Drawn, createWatchdog } from './watchdog.ts';
import { pagePath } from '../../url/root.ts';

const begunWith = readBrowserClocks();

/**
 * Uses the clock that advanced more. The monotonic clock stops during sleep, and the wall clock can be set
 * back.
 */
function elapsedMs(): number {
  const { monotonicMs, wallMs } = readBrowserClocks();
  return Math.max(monotonicMs - begunWith.monotonicMs, wallMs - begunWith.wallMs);
}

/** Created at module level so that it keeps running if the React tree crashes. */
const watchdog = createWatchdog({
  now: elapsedMs,
  isWall: () => pagePath().startsWith('/wall'),
  isInSight: () => document.visibilityState === 'visible',
  recover: () => reloadWhenAnswered(),
});

/** Reports each render of a dashboard to the watchdog. */
export function useWatched({ view: { snapshot }, stale, nowMs }: Board): void {
  const { cluster, observedAtMs } = snapshot;
  useDrawn({ cluster: cluster.key, observedAtMs, fresh: !stale, limitMs: staleAfterMs(snapshot) }, nowMs);
}

/** Reports each render of the placeholder that is shown while a dashboard loads. */
export function useWatchedSummary(summary: ClusterSummary): void {
  const { key: cluster, observedAtMs, level } = summary;
  useDrawn({ cluster, observedAtMs, fresh: level !== 'unknown', limitMs: staleAfterMs(summary) }, useNow());
}

type Shown = Omit<Drawn, 'since' | 'observedAtMs'> & { observedAtMs: number | null };

/** Sends one heartbeat per clock tick, on the animation frame after the render. */
function useDrawn({ cluster, observedAtMs, fresh, limitMs }: Shown, nowMs: number): void {
  const zone = useZone();
  useLayoutEffect(() => {
    const since =
      observedAtMs === null
        ? 'before this page was opened'
        : `${formatClock(observedAtMs, zone)} ${zoneName(observedAtMs, zone)}`;
    const frame = requestAnimationFrame(() =>
      watchdog.drawn({ cluster, observedAtMs: observedAtMs ?? 0, fresh, limitMs, since }),
    );
    return () => cancelAnimationFrame(frame);
  }, [cluster, observedAtMs, fresh, limitMs, zone, nowMs]);
}
