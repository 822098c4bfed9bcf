import { rankedFaults } from '~domain/verdict/attention.ts';
import { LastRunning } from '#web/core/components/band/LastRunning.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import type { ClusterDashboard } from '#web/core/components/useDashboard.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** States the outage of a whole cluster on the pages that have no band. */
export function OutageBanner({ board: { view, briefing, nowMs } }: { board: ClusterDashboard }) {
  const paths = usePaths();
  const { cluster, incident, parts } = view.snapshot;
  const [outage] = rankedFaults(briefing);
  const readAtMs = parts.members.observedAtMs;
  return (
    <section
      aria-label="Outage"
      className="tone-offline tint-tone flex flex-wrap items-center gap-x-3 gap-y-1 rounded-md border border-line border-l-4 border-l-(--glow) py-2.5 pr-5 pl-4 [--tint:12%]"
    >
      <p className="min-w-0 font-semibold">
        <StatusShape shape="offline" className="mr-2 inline size-3.5 align-[-0.1em]" />
        <UntrustedText text={outage?.title ?? null} full />
      </p>
      <LastRunning cluster={cluster.key} standing={outage?.standing} />
      {readAtMs !== null && (
        <p className="text-soft">
          Last update: <Timestamp atMs={readAtMs} nowMs={nowMs} />
        </p>
      )}
      {incident && (
        <TextLink to={paths.incident(incident.id)} className="md:ml-auto">
          View incident
        </TextLink>
      )}
    </section>
  );
}
