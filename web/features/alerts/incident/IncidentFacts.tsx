import { factsShown } from '~domain/summary/incident-facts.ts';
import type { Incident } from '~wire/incident.ts';
import { useZone } from '../../../core/url/display.tsx';
import { keepUnits } from '../../../lib/text/keep-units.ts';
import { formatClockOn } from '../../../lib/time/instant.ts';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import type { LoadedReview } from './useReview.ts';

type IncidentFactsProps = { incident: Incident; review: LoadedReview; nowMs: number };

export function IncidentFacts({ incident, review: { data, error }, nowMs }: IncidentFactsProps) {
  const zone = useZone();
  const facts = factsShown(incident, data?.facts, {
    time: (atMs) => formatClockOn(atMs, zone, incident.startedAtMs),
    nowMs,
    missing: data === undefined && error === null ? '…' : 'Unknown',
  });
  return (
    <dl className="grid grid-cols-2 gap-x-6 gap-y-4 px-5 py-3.5 wrap-anywhere md:auto-cols-fr md:grid-flow-col">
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
