import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';
import type { IncidentResponse } from '~wire/incident.ts';
import { ProxyFailure } from '../../api/client.ts';
import { incidentQuery } from '../../api/incidents.ts';
import { useNow } from '../../api/live-context.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { Prose } from '../../ui/Prose.tsx';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { usePaths } from '../../url/paths.ts';
import { Evidence } from './Evidence.tsx';
import { ImpactChart } from './ImpactChart.tsx';
import { IncidentHeader } from './IncidentHeader.tsx';
import { IncidentSteps } from './IncidentSteps.tsx';
import { IncidentLog } from './IncidentLog.tsx';
import { OpeningPanel } from './OpeningPanel.tsx';
import { rangeOf } from './incident-range.ts';
import { useReview } from './useReview.ts';

/** The review of one incident. It updates while the incident is open. */
export function IncidentPage() {
  const { id = '' } = useParams();
  const { data: incident, error, dataUpdatedAt } = useQuery(incidentQuery(id));
  if (incident === undefined)
    return error === null ? <main aria-busy="true" /> : <LoadFailure error={error} />;
  // The review is remounted for another incident, so that it never shows the previous one's data.
  return (
    <IncidentReview
      key={incident.id}
      incident={incident}
      staleSinceMs={error === null ? null : dataUpdatedAt}
    />
  );
}

function LoadFailure({ error }: { error: Error }) {
  const isUnknown = error instanceof ProxyFailure && error.code === 'unknown-incident';
  const title = isUnknown ? 'Incident not found' : 'The incident could not be loaded';
  usePageTitle(title);
  return (
    <Prose title={title}>
      <p>
        {isUnknown ? (
          'No incident that you can see has this ID. The link may be incomplete, or the incident may be older than the stored history.'
        ) : (
          <>
            <bdi>{error.message}</bdi> This page retries automatically.
          </>
        )}
      </p>
      <p>
        <Link to={usePaths().incidents} className="text-accent underline">
          Show all incidents
        </Link>
      </p>
    </Prose>
  );
}

/** `staleSinceMs` is the time of the last update if the latest request failed. */
type IncidentReviewProps = { incident: IncidentResponse; staleSinceMs: number | null };

function IncidentReview({ incident, staleSinceMs }: IncidentReviewProps) {
  const nowMs = useNow('live');
  const review = useReview(incident, nowMs);
  const isOpen = incident.endedAtMs === null;
  const isStale = staleSinceMs !== null && isOpen;
  // The duration of an open problem is known only up to the last update.
  const seenMs = isStale ? staleSinceMs : nowMs;
  return (
    <main
      data-stale={isStale || undefined}
      className="mx-auto flex w-full max-w-[80rem] flex-col gap-4 px-3 py-4 md:px-6 md:py-5"
    >
      <IncidentHeader incident={incident} nowMs={seenMs} />
      {isStale && (
        <p role="alert" className="rounded-md border-2 border-unknown bg-surface px-5 py-2.5 font-semibold">
          Stale data: last update <Timestamp atMs={staleSinceMs} nowMs={nowMs} />. Retrying automatically.
        </p>
      )}
      <OpeningPanel review={review} />
      {isOpen && !isStale && <IncidentSteps cluster={incident.cluster} />}
      {review.data !== undefined && (
        <ImpactChart
          cluster={incident.cluster}
          review={review.data}
          range={rangeOf(incident, review.data.toMs)}
          nowMs={nowMs}
        />
      )}
      <IncidentLog incident={incident} review={review} nowMs={nowMs} />
      <Evidence incident={incident} summary={review.data?.summary ?? []} nowMs={seenMs} />
    </main>
  );
}
