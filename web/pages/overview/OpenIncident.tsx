import { Link } from 'react-router';
import type { IncidentSummary } from '~wire/incident.ts';
import { AcknowledgeButton } from '../../components/incidents/AcknowledgeButton.tsx';
import { AcknowledgedBy } from '../../components/incidents/AcknowledgedBy.tsx';
import { usePaths } from '../../url/paths.ts';

type OpenIncidentProps = { incident: IncidentSummary; stale: boolean; nowMs: number };

/** Links to the cluster's open incident and shows who is working on it. */
export function OpenIncident({ incident, stale, nowMs }: OpenIncidentProps) {
  const { id, acknowledgment } = incident;
  return (
    <div
      role="group"
      aria-label="Incident"
      className="flex min-w-0 flex-wrap items-center gap-x-3 gap-y-1 text-sm"
    >
      <Link to={usePaths().incident(id)} className="font-medium text-accent underline underline-offset-3">
        View incident
      </Link>
      {acknowledgment !== null && (
        <p className="min-w-0 text-sm text-soft">
          {stale && 'Last known: '}
          <AcknowledgedBy acknowledgment={acknowledgment} nowMs={nowMs} />
        </p>
      )}
      <AcknowledgeButton incident={incident} look="secondary" className="-my-0.5 bg-surface font-medium" />
    </div>
  );
}
