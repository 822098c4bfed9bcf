import { Link } from 'react-router';
import { formatSpan } from '~domain/summary/incident-span.ts';
import type { Incident } from '~wire/incident.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { AcknowledgeButton } from '../../components/incidents/AcknowledgeButton.tsx';
import { AcknowledgedBy } from '../../components/incidents/AcknowledgedBy.tsx';
import { SeverityBadge } from '../../components/incidents/SeverityBadge.tsx';
import { SilenceButton } from '../../components/incidents/SilenceButton.tsx';
import { SilenceNote } from '../../components/incidents/SilenceNote.tsx';
import { useClusterName } from '../../components/incidents/useClusterName.ts';
import { LEVEL_STYLES } from '../../lib/levels.ts';
import { Badge } from '../../ui/Badge.tsx';
import { ButtonAnchor } from '../../ui/Button.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { useDisplay } from '../../url/display.tsx';
import { pagePaths } from '../../url/paths.ts';
import { reviewApiPaths } from '../../url/review-paths.ts';

const CRUMB = 'hover:text-accent hover:underline';

export function IncidentHeader({ incident, nowMs }: { incident: Incident; nowMs: number }) {
  const { id, cluster, severity, currentSeverity, startedAtMs, endedAtMs, acknowledgment } = incident;
  const display = useDisplay();
  const paths = pagePaths(display);
  const name = useClusterName()(cluster);
  const isOpen = endedAtMs === null;
  const title = incident.pastTitle ?? incident.title;
  usePageTitle(`${isOpen ? 'Open' : 'Resolved'}: ${title}`, name);
  const members = incident.problems.flatMap((each) =>
    each.endedAtMs === null ? (each.subject.member ?? []) : [],
  );
  const silenced = incident.problems
    .filter((each) => each.silenced)
    .map(({ subject: { kind, name: own, project = 'default', member } }) => ({
      cluster,
      member,
      ...(kind === 'instance' && own !== null && { instance: { project, name: own } }),
    }));
  return (
    <header className="flex flex-col gap-2">
      <div className="flex flex-wrap items-end justify-between gap-x-6 gap-y-3">
        <div className="min-w-0">
          <p className="text-sm text-soft">
            <Link to={paths.incidents} className={CRUMB}>
              Incidents
            </Link>
            <span aria-hidden="true" className="px-1.5 text-faint">
              /
            </span>
            <Link to={paths.cluster(cluster)} className={CRUMB}>
              <UntrustedText text={name} />
            </Link>
          </p>
          <h1 className="text-verdict font-medium tracking-[-0.012em] wrap-anywhere">
            <UntrustedText text={title} />
          </h1>
        </div>
        <div className="flex flex-wrap items-center gap-2">
          <AcknowledgeButton incident={incident} />
          {isOpen && <SilenceButton cluster={cluster} members={[...new Set(members)]} />}
          <ButtonAnchor href={reviewApiPaths.export(cluster, { incident: id }, 'md', display.zone)} download>
            Download report
          </ButtonAnchor>
        </div>
      </div>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-1.5 text-soft">
        <p role="status" className="flex items-center gap-1.5">
          <Badge>
            {!isOpen && <StatusShape shape="online" className="size-3" />}
            {isOpen ? 'Open' : 'Resolved'}
          </Badge>
          <SeverityBadge severity={currentSeverity ?? severity} past={!isOpen} />
          {currentSeverity !== null && currentSeverity !== severity && (
            <span className="text-sm">was {LEVEL_STYLES[severity].label.toLowerCase()}</span>
          )}
        </p>
        <p>
          {isOpen && 'Since '}
          <Timestamp atMs={startedAtMs} nowMs={nowMs} />
          {!isOpen && (
            <>
              {' to '}
              <Timestamp atMs={endedAtMs} nowMs={nowMs} />
              {incident.endedAfterMs !== undefined && ' or earlier'}
            </>
          )}
          , <span className="font-medium whitespace-nowrap text-ink">{formatSpan(incident, nowMs)}</span>
        </p>
        {isOpen && (
          <p className="min-w-0">
            {acknowledgment === null ? (
              'Not acknowledged'
            ) : (
              <AcknowledgedBy acknowledgment={acknowledgment} nowMs={nowMs} />
            )}
          </p>
        )}
      </div>
      {isOpen && silenced.length > 0 && <SilenceNote cluster={cluster} member={null} others={silenced} />}
    </header>
  );
}
