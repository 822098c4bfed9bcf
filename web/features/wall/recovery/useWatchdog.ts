import { useLayoutEffect } from 'react';
import { staleAfterMs } from '~domain/freshness.ts';
import type { ClusterSummary } from '~wire/api.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { reloadWhenReachable } from '#web/core/api/reload.ts';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { pagePath } from '#web/core/url/base-path.ts';
import { useZone } from '#web/core/url/display.tsx';
import { readBrowserClocks } from '#web/lib/time/browser-clocks.ts';
import { formatClock, zoneName } from '#web/lib/time/instant.ts';
import { type WallHeartbeat, createWatchdog } from './watchdog.ts';

const initialClocks = readBrowserClocks();

/**
 * Returns the elapsed time according to the browser clock that advanced further. The monotonic clock stops
 * during sleep, and the system clock can be set back.
 */
function elapsedMs(): number {
  const { monotonicMs, wallMs } = readBrowserClocks();
  return Math.max(monotonicMs - initialClocks.monotonicMs, wallMs - initialClocks.wallMs);
}

/** Created at module level so that it keeps running if the React tree crashes. */
const watchdog = createWatchdog({
  now: elapsedMs,
  isWall: () => pagePath().startsWith('/wall'),
  isVisible: () => document.visibilityState === 'visible',
  recover: () => reloadWhenReachable(),
});

/** Reports each render of a dashboard to the watchdog. */
export function useWatchdog({ view: { snapshot }, stale, nowMs }: ClusterDashboard): void {
  const { cluster, observedAtMs } = snapshot;
  useHeartbeat(
    { cluster: cluster.key, observedAtMs, fresh: !stale, staleAfterMs: staleAfterMs(snapshot) },
    nowMs,
  );
}

/** Reports each render of the placeholder that is shown while a dashboard loads. */
export function useSummaryWatchdog(summary: ClusterSummary): void {
  const { key: cluster, observedAtMs, level } = summary;
  useHeartbeat(
    { cluster, observedAtMs, fresh: level !== 'unknown', staleAfterMs: staleAfterMs(summary) },
    useNow(),
  );
}

type HeartbeatInput = Omit<WallHeartbeat, 'since' | 'observedAtMs'> & { observedAtMs: number | null };

/** Sends one heartbeat per clock tick, on the animation frame after the render. */
export function useHeartbeat(
  { cluster, observedAtMs, fresh, staleAfterMs: limitMs }: HeartbeatInput,
  nowMs: number,
): void {
  const zone = useZone();
  useLayoutEffect(() => {
    const since =
      observedAtMs === null
        ? 'before this page was opened'
        : `${formatClock(observedAtMs, zone)} ${zoneName(observedAtMs, zone)}`;
    const frame = requestAnimationFrame(() =>
      watchdog.heartbeat({ cluster, observedAtMs: observedAtMs ?? 0, fresh, staleAfterMs: limitMs, since }),
    );
    return () => cancelAnimationFrame(frame);
  }, [cluster, observedAtMs, fresh, limitMs, zone, nowMs]);
}
