import { Link } from 'react-router';
import type { IncidentSummary } from '~wire/incident.ts';
import { AcknowledgeButton } from '../incidents/AcknowledgeButton.tsx';
import { AcknowledgedBy } from '../incidents/AcknowledgedBy.tsx';
import { usePaths } from '../../url/paths.ts';

type OpenIncidentProps = { incident: IncidentSummary; stale: boolean; nowMs: number };

/** Links to the cluster's open incident and shows who is working on it. */
export function OpenIncident({ incident, stale, nowMs }: OpenIncidentProps) {
  const { id, acknowledgment } = incident;
  return (
    <div role="group" aria-label="Incident" className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-1">
      <Link to={usePaths().incident(id)} className="text-accent hover:underline">
        View incident
      </Link>
      {acknowledgment !== null && (
        <p className="max-w-sm min-w-0 text-sm text-soft">
          {stale && 'Last known: '}
          <AcknowledgedBy acknowledgment={acknowledgment} nowMs={nowMs} />
        </p>
      )}
      <AcknowledgeButton incident={incident} look="secondary" className="font-medium" />
    </div>
  );
}
