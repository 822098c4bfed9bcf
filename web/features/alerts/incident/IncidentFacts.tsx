import { formatSpan } from '~domain/summary/incident-span.ts';
import { capitalize } from '~domain/text/clause.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { Incident } from '~wire/incident.ts';
import type { IncidentFact } from '~wire/review.ts';
import { formatClockOn } from '../../../lib/time/instant.ts';
import { keepUnits } from '../../../lib/text/keep-units.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { useZone } from '../../../core/url/display.tsx';
import type { LoadedReview } from './useReview.ts';

function describeAcknowledgment({ acknowledgment, history, startedAtMs }: Incident): string {
  if (acknowledgment === null)
    return history.some(({ kind }) => kind === 'acknowledged')
      ? 'Not acknowledged since it got worse'
      : 'Not acknowledged';
  const { by, atMs } = acknowledgment;
  return `Acknowledged${by === null ? '' : ` by ${by}`} after ${formatDuration(atMs - startedAtMs)}`;
}

type IncidentFactsProps = { incident: Incident; review: LoadedReview; nowMs: number };

export function IncidentFacts({ incident, review: { data, error }, nowMs }: IncidentFactsProps) {
  const { startedAtMs, endedAtMs, endedAfterMs, problems } = incident;
  const zone = useZone();
  const time = (atMs: number, isBound: boolean): string =>
    `${formatClockOn(atMs, zone, startedAtMs)}${isBound ? ' or earlier' : ''}`;
  const start = time(startedAtMs, problems[0]?.witnessed === false);
  const missing = { value: data === undefined && error === null ? '…' : 'Unknown', detail: '' };
  const facts: Record<string, IncidentFact> = {
    Duration: {
      value: capitalize(formatSpan(incident, nowMs)),
      detail:
        endedAtMs === null ? `Since ${start}` : `${start} to ${time(endedAtMs, endedAfterMs !== undefined)}`,
    },
    Trigger: data?.facts?.trigger ?? missing,
    'Longest outage': data?.facts?.longestOutage ?? missing,
    Resolution: {
      value: endedAtMs === null ? 'Still open' : (data?.facts?.resolution ?? missing.value),
      detail: describeAcknowledgment(incident),
    },
  };
  return (
    <dl className="grid grid-cols-2 gap-x-6 gap-y-4 px-5 py-3.5 wrap-anywhere md:grid-cols-4">
      {Object.entries(facts).map(([term, { value, detail }]) => (
        <div key={term}>
          <dt className="text-faint">{term}</dt>
          <dd className="py-0.5 text-lg font-semibold text-balance md:text-[1.25rem]">
            <UntrustedText text={keepUnits(value)} />
          </dd>
          <dd className="text-soft">
            <UntrustedText text={keepUnits(detail)} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
