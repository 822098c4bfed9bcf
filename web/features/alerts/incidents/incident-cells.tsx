import { Link } from 'react-router';
import { describeProgress } from '~domain/summary/incident-facts.ts';
import type { ListedIncident, Severity } from '~wire/incident.ts';
import { AcknowledgeButton } from '../components/AcknowledgeButton.tsx';
import { AcknowledgedBy } from '../../../core/components/incidents/AcknowledgedBy.tsx';
import { SilenceButton } from '../components/SilenceButton.tsx';
import { useClusterName } from '../components/useClusterName.ts';
import { StatusShape, TONES } from '../../../core/components/StatusShape.tsx';
import { Timestamp } from '../../../core/components/time/Timestamp.tsx';
import { LEVEL_STYLES } from '../../../lib/status/levels.ts';
import { Badge } from '../../../ui/Badge.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { usePaths } from '../../../core/url/paths.ts';
import { SilencedBy } from '../../../core/components/incidents/SilencedBy.tsx';

type IncidentRowProps = { incident: ListedIncident; stale: boolean; asOfMs: number; nowMs: number };

export function IncidentRow({ incident, stale, asOfMs, nowMs }: IncidentRowProps) {
  const paths = usePaths();
  const nameOf = useClusterName();
  const { id, cluster, severity, currentSeverity, startedAtMs, endedAtMs, acknowledgment, silence } =
    incident;
  const isOpen = endedAtMs === null;
  return (
    <li className="grid items-start gap-x-4 gap-y-1.5 px-5 py-2.5 sm:grid-cols-[6rem_minmax(0,1fr)_auto]">
      <SeverityBadge severity={currentSeverity ?? severity} past={stale || !isOpen} />
      <div className="flex min-w-0 flex-col gap-0.5">
        <Link
          to={paths.incident(id)}
          className="w-fit font-medium wrap-anywhere underline-offset-3 hover:text-accent hover:underline"
        >
          <UntrustedText text={nameOf(cluster)} />:{' '}
          <UntrustedText text={incident.pastTitle ?? incident.title} />
        </Link>
        <UntrustedText text={incident.impact ?? null} className="wrap-anywhere" />
        <p className="text-sm text-soft">
          Started <Timestamp atMs={startedAtMs} nowMs={nowMs} />, {describeProgress(incident, asOfMs, stale)}
          {currentSeverity !== null &&
            currentSeverity !== severity &&
            `, was ${LEVEL_STYLES[severity].label}`}
        </p>
        {silence && (
          <p className="text-sm font-medium">
            <SilencedBy silence={silence} until={<Timestamp atMs={silence.toMs} nowMs={nowMs} />} />
          </p>
        )}
        {acknowledgment !== null && (
          <p className="text-sm text-soft">
            <AcknowledgedBy acknowledgment={acknowledgment} nowMs={nowMs} />
          </p>
        )}
      </div>
      {isOpen && (
        <div className="flex gap-2">
          <AcknowledgeButton incident={incident} look="tool" />
          <SilenceButton cluster={cluster} look="tool" />
        </div>
      )}
    </li>
  );
}

/** `past` removes the color, for a severity that no longer applies or may be out of date. */
function SeverityBadge({ severity, past = false }: { severity: Severity; past?: boolean }) {
  const { shape, label } = LEVEL_STYLES[severity];
  return (
    <Badge {...(!past && { tone: TONES[shape] })}>
      <StatusShape shape={shape} past={past} className="size-3" />
      {label}
    </Badge>
  );
}
