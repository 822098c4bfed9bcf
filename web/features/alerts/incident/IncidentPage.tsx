import { useQuery } from '@tanstack/react-query';
import { use } from 'react';
import { preinit } from 'react-dom';
import { useParams } from 'react-router';
import { needsParagraph } from '~domain/summary/incident-facts.ts';
import type { IncidentResponse } from '~wire/incident.ts';
import { ProxyFailure } from '#web/core/api/client.ts';
import { incidentQuery } from '#web/core/api/incidents.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { Prose } from '#web/ui/Prose.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { useLoadedAt } from '../components/useLoadedAt.ts';
import { EarlierIncidents } from './EarlierIncidents.tsx';
import { Evidence } from './Evidence.tsx';
import { ImpactPanel } from './impact/ImpactPanel.tsx';
import { IncidentHeader } from './IncidentHeader.tsx';
import { IncidentLog } from './IncidentLog.tsx';
import { IncidentSteps } from './IncidentSteps.tsx';
import { useReview } from './useReview.ts';
import styles from './incident.css?url';

// These styles load with this page, so that they do not delay the overview.
preinit(styles, { as: 'style' });

/** The review of one incident. It updates while the incident is open. */
export function IncidentPage() {
  const { id = '' } = useParams();
  const keptAt = use(KeptAtContext);
  const { data: incident, error, dataUpdatedAt } = useQuery(incidentQuery(id));
  const loadedAtMs = useLoadedAt(dataUpdatedAt);
  if (incident === undefined)
    return error === null ? <main aria-busy="true" /> : <LoadFailure error={error} />;
  return (
    // An open incident describes the present, so its links lead there. The menu keeps the viewed time.
    <KeptAtContext value={incident.endedAtMs === null ? 'live' : keptAt}>
      {/* The review is remounted for another incident, so that it never shows the previous one's data. */}
      <IncidentReview
        key={incident.id}
        incident={incident}
        staleSinceMs={error === null ? null : loadedAtMs}
      />
    </KeptAtContext>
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
        <TextLink to={usePaths().incidents()} look="inline">
          Show all incidents
        </TextLink>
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
  const summary = review.data?.opening.map(({ lead = '', text }) => lead + text).join(' ');
  return (
    <main
      data-stale={isStale || undefined}
      className="incident-page mx-auto flex w-full max-w-[110rem] flex-col gap-3 px-3 py-4 md:px-6"
    >
      <IncidentHeader
        incident={incident}
        review={review.data}
        summary={summary}
        nowMs={seenMs}
        isStale={isStale}
      />
      {isStale && (
        <p role="alert" className="rounded-md border-2 border-unknown bg-surface px-5 py-2.5 font-semibold">
          Stale data: last update <Timestamp atMs={staleSinceMs} nowMs={nowMs} />. Retrying automatically.
        </p>
      )}
      {isOpen && !isStale && <IncidentSteps cluster={incident.cluster} />}
      {review.error !== null && (
        <p role="alert" className="font-semibold">
          The summary could not be {summary === undefined ? 'loaded' : 'updated'}:{' '}
          <bdi>{review.error.message}</bdi>
        </p>
      )}
      {review.data !== undefined && needsParagraph(review.data) && (
        <section
          aria-label="Summary"
          className="panel rounded-md border border-line bg-surface px-5 py-2.5 text-pretty"
        >
          <UntrustedText text={keepUnits(summary ?? '')} full />
        </section>
      )}
      <ImpactPanel incident={incident} review={review} nowMs={seenMs} />
      <div className="grid gap-3 md:auto-cols-[minmax(0,1fr)] md:grid-flow-col md:grid-cols-[minmax(0,2fr)] md:items-start">
        <IncidentLog incident={incident} review={review} nowMs={nowMs} />
        <EarlierIncidents incident={incident} />
      </div>
      <Evidence incident={incident} summary={review.data?.summary ?? []} nowMs={seenMs} />
    </main>
  );
}
