import type { ReasonCode } from '~wire/verdict.ts';
import { useConnection } from '../api/live-context.tsx';
import { Timestamp } from './Timestamp.tsx';
import { StatusShape } from './StatusShape.tsx';
import type { ClusterDashboard } from './useDashboard.ts';

/** These reason codes mean that no data has arrived yet, so there is no stale data to warn about. */
const NO_DATA_YET_CODES: ReadonlySet<ReasonCode> = new Set(['waiting', 'not-clustered']);

/** Warns that the data is stale, with the time of the last update and the connection that failed. */
export function StaleBanner({
  board: { view, verdict, stale, nowMs, proxyLost },
}: {
  board: ClusterDashboard;
}) {
  const connection = useConnection();
  const code = verdict.reasons[0]?.code;
  if (!stale || (code !== undefined && NO_DATA_YET_CODES.has(code))) return null;
  const sinceMs = view.snapshot.parts.members.observedAtMs;
  return (
    <section
      aria-label="Stale data"
      className="hatched flex flex-wrap items-center gap-x-3 gap-y-1 rounded-md border-2 border-unknown bg-surface px-5 py-2.5 text-ink"
    >
      <StatusShape shape="unknown" className="size-4" />
      <p className="font-semibold">
        {sinceMs === null ? 'No data from this cluster yet' : 'Stale data: last update '}
        {sinceMs !== null && <Timestamp atMs={sinceMs} nowMs={nowMs} />}
      </p>
      <p className="text-soft">
        {proxyLost
          ? connection.state === 'lost' && connection.cause === 'garbled'
            ? "This page cannot read Rollcall's data. Reload the page."
            : 'This page cannot reach Rollcall. Retrying automatically.'
          : 'Rollcall is running but cannot read the member list. Retrying automatically.'}
      </p>
    </section>
  );
}
