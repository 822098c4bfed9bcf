import { describeIncidentLength, describePeriod, subtitleOf } from '~domain/summary/incident-facts.ts';
import { isUnreachableIncident, lookOf } from '~domain/verdict/look.ts';
import type { Incident } from '~wire/incident.ts';
import type { ReviewResponse } from '~wire/review.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { reviewApiPaths } from '#web/core/url/review-paths.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatClockOn, formatDate, zoneName } from '#web/lib/time/instant.ts';
import { ButtonAnchor } from '#web/ui/Button.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { AcknowledgeButton } from '../components/AcknowledgeButton.tsx';
import { SilenceButton } from '../components/SilenceButton.tsx';
import { SilenceNote } from '../components/SilenceNote.tsx';
import { useClusterName } from '../components/useClusterName.ts';

type IncidentHeaderProps = {
  incident: Incident;
  /** The review and its paragraph are undefined until they have loaded. */
  review: ReviewResponse | undefined;
  summary: string | undefined;
  nowMs: number;
  isStale: boolean;
};

export function IncidentHeader({ incident, review, summary, nowMs, isStale }: IncidentHeaderProps) {
  const { id, cluster, severity, currentSeverity, startedAtMs, endedAtMs } = incident;
  const [zone, paths] = [useZone(), usePaths()];
  const name = useClusterName()(cluster);
  const isOpen = endedAtMs === null;
  const title = incident.pastTitle ?? incident.title;
  usePageTitle(`${isOpen ? 'Open' : 'Resolved'}: ${title}`, name);
  const silenced = incident.problems
    .filter((each) => each.silenced)
    .map(({ subject: { kind, name: own, project = 'default', member } }) => ({
      cluster,
      member,
      ...(kind === 'instance' && own !== null && { instance: { project, name: own } }),
    }));
  const isUnreachable = isUnreachableIncident(incident);
  const { shape, label } = LEVEL_STYLES[lookOf(currentSeverity ?? severity, isUnreachable)];
  const worst = LEVEL_STYLES[lookOf(severity, isUnreachable)].label.toLowerCase();
  const startZone = zoneName(startedAtMs, zone);
  // After a change to or from daylight saving time, the end names its own zone.
  const sharedZone = zoneName(endedAtMs ?? startedAtMs, zone) === startZone ? startZone : '';
  const period = describePeriod(incident, (atMs) => formatClockOn(atMs, zone, startedAtMs), sharedZone);
  // On a phone, the parts are rows of the page, so that the exports can come last.
  return (
    <header className="max-md:contents">
      <div className="flex flex-wrap items-center gap-2 max-md:contents">
        <div className="min-w-0 md:flex-[1_1_28rem] md:pr-4">
          <p className="text-soft">
            <StatusShape shape={isOpen ? shape : 'online'} className="mr-1.5 inline size-3 align-[-0.06em]" />
            <span role="status">
              {isOpen ? `Open, ${label.toLowerCase()}` : 'Resolved'}
              {currentSeverity !== severity && `, was ${worst}`}
            </span>
            {' · '}
            <TextLink to={paths.cluster(cluster)} look="subtle">
              <UntrustedText text={name} />
            </TextLink>
            {` · ${formatDate(startedAtMs, zone)}, ${period}`}
            {isOpen && ` · ${keepUnits(describeIncidentLength(incident, nowMs, isStale))}`}
          </p>
          <h1 className="text-[length:min(var(--text-verdict),1.875rem)] leading-tight font-medium tracking-[-0.012em] wrap-anywhere">
            <UntrustedText text={keepUnits(title)} />
          </h1>
          <p className="text-[1rem] leading-6 text-soft">
            <UntrustedText text={keepUnits(subtitleOf(incident, review))} />
          </p>
        </div>
        <div className="flex flex-wrap items-center gap-2 font-medium empty:hidden print:hidden">
          <AcknowledgeButton incident={incident} look="secondary" className="bg-surface" />
          {isOpen && <SilenceButton cluster={cluster} incident={id} />}
        </div>
        <div className="flex flex-wrap items-center gap-2 font-medium max-md:order-last md:min-w-72 md:justify-end print:hidden">
          {summary !== undefined && (
            <CopyButton look="secondary" label="Copy summary" caption="Copy summary" text={summary} />
          )}
          <ButtonAnchor
            href={reviewApiPaths.export(cluster, { incident: id }, 'md', zone)}
            download
            className="bg-surface"
          >
            Download report
          </ButtonAnchor>
        </div>
      </div>
      {isOpen && silenced.length > 0 && <SilenceNote cluster={cluster} member={null} others={silenced} />}
    </header>
  );
}
