import { ownHostInMaintenance } from '~domain/maintenance/maintenance-run.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { useConnection } from '#web/core/api/live-context.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { cannotReach } from '#web/lib/status/page-assessment.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Warns that the data is stale, with the time of the last update and the connection that failed. */
export function StaleBanner({ board, hasBand }: { board: ClusterDashboard; hasBand: boolean }) {
  const { view, verdict, stale, nowMs, proxyLost } = board;
  const connection = useConnection();
  const code = verdict.reasons[0]?.code;
  const sinceMs = view.snapshot.parts.members.observedAtMs;
  if (!stale || code === 'waiting' || (code === 'not-clustered' && sinceMs === null)) return null;
  const cause = connection.state === 'lost' ? connection.cause : null;
  // Once the page has replaced the expired verdict, the band says the same.
  if (hasBand && proxyLost && code === undefined && cause !== 'garbled') return null;
  const host = ownHostInMaintenance(view.snapshot.maintenanceRun, nowMs - view.snapshot.observedAtMs);
  return (
    <section
      aria-label="Stale data"
      className="hatched flex flex-wrap items-center gap-x-3 gap-y-1 rounded-md border-2 border-unknown bg-surface px-5 py-2.5 text-ink"
    >
      <StatusShape shape="unknown" className="size-4" />
      <p className="font-semibold">
        {sinceMs === null ? 'No data yet' : 'Stale data: last update '}
        {sinceMs !== null && <Timestamp atMs={sinceMs} nowMs={nowMs} />}
      </p>
      <p className="text-soft">
        {connection.state === 'live' && connection.isBehind ? (
          'Updates reach this page late, because the network or this device is too slow. Retrying automatically.'
        ) : !proxyLost ? (
          `Rollcall is running but cannot ${isStandalone(view.snapshot) ? 'reach the server' : 'read the member list'}. Retrying automatically.`
        ) : cause === 'garbled' ? (
          "This page cannot read Rollcall's data. Reload the page."
        ) : cause === 'silent' && host !== null ? (
          <>
            This is expected: Rollcall runs on <UntrustedText text={host} />, which was released for
            maintenance. This page returns by itself.
          </>
        ) : (
          <UntrustedText text={`${cannotReach(view.snapshot.cluster.ownHost)} Retrying automatically.`} />
        )}
      </p>
    </section>
  );
}
