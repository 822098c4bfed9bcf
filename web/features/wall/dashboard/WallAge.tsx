import { type CSSProperties, useMemo } from 'react';
import { isFresh, staleAfterMs } from '~domain/freshness.ts';
import { probeStatusOf } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useConnection } from '#web/core/api/live-context.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { wallLookOf } from './wall-look.ts';

/** The member list is overdue after this many poll intervals. */
const OVERDUE_INTERVALS = 1.5;

/** The probes stay current while the member list does not. */
function describeResponses(snapshot: ClusterSnapshot, nowMs: number): string {
  const { length } = snapshot.members.filter(
    ({ probe }) => probeStatusOf(probe, snapshot, nowMs).state === 'answering',
  );
  if (length === 0) return 'no response';
  if (isStandalone(snapshot)) return 'server responds';
  return length === 1 ? '1 server responds' : `${length} servers respond`;
}

/** Shows the age of a cluster's member list. */
export function WallAge({ board }: { board: ClusterDashboard }) {
  const { view, stale, nowMs, proxyLost } = board;
  const { snapshot } = view;
  const isLive = !stale && isFresh(snapshot.parts.members, snapshot, nowMs);
  const isCutOff = wallLookOf(board).isCutOff || proxyLost;
  const partly = `${describeResponses(snapshot, nowMs)} · ${isStandalone(snapshot) ? 'data' : 'member list'} `;
  return (
    <DataAge
      observedAtMs={snapshot.parts.members.observedAtMs}
      rollCallIntervalMs={snapshot.rollCallIntervalMs}
      nowMs={nowMs}
      state={isLive ? null : isCutOff ? 'not live · ' : partly}
    />
  );
}

type DataAgeProps = {
  observedAtMs: number | null;
  rollCallIntervalMs: number;
  nowMs: number;
  /** The text before the age. Null if the data is live. */
  state: string | null;
};

/**
 * Shows the age of the data as text and as a bar. The bar is full while updates arrive on time, shrinks when
 * one is overdue, and is empty when the data is stale. It uses a CSS animation, so it keeps shrinking if
 * scripts stop. Only new data restarts the animation.
 */
export function DataAge({ observedAtMs, rollCallIntervalMs, nowMs, state }: DataAgeProps) {
  const isOpening = useConnection().state === 'opening';
  const zone = useZone();
  const limitMs = staleAfterMs({ rollCallIntervalMs });
  // A timestamp in the future means that the proxy's clock was set back. The age is unknown, so treat the
  // data as stale.
  const isFromFuture = observedAtMs !== null && observedAtMs - nowMs > limitMs;
  const ageMs = observedAtMs === null || isFromFuture ? limitMs : Math.max(0, nowMs - observedAtMs);
  const overdueMs = OVERDUE_INTERVALS * rollCallIntervalMs;
  const drainStyle = useMemo(
    (): CSSProperties => ({
      animationDuration: `${limitMs - overdueMs}ms`,
      animationDelay: `${overdueMs - ageMs}ms`,
    }),
    // `ageMs` is omitted on purpose: the animation starts from the age on arrival and then runs on its own.
    // oxlint-disable-next-line react-hooks/exhaustive-deps
    [observedAtMs, limitMs, overdueMs, isFromFuture],
  );
  if (observedAtMs === null) return null;
  const fresh = state === null && !isFromFuture;
  const age = isFromFuture ? 'age unknown' : `${formatDuration(ageMs)} old`;
  return (
    <p
      aria-label="Data age"
      className={`min-w-0 text-[1.2em] ${fresh ? 'shrink-0 text-soft' : 'font-semibold'}`}
    >
      {isOpening
        ? `as of ${formatInstant(observedAtMs, zone, nowMs)}`
        : (fresh ? 'live · ' : (state ?? 'not live · ')) + age}
      <span
        key={`${observedAtMs} ${isFromFuture}`}
        aria-hidden="true"
        style={drainStyle}
        className="wall-drain mt-[0.1em] block h-[0.12em] bg-accent forced-color-adjust-none"
      />
    </p>
  );
}
