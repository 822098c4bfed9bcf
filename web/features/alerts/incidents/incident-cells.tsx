/** The cells of an incident's row. */

import { totalOf } from '~domain/instances/instance-lists.ts';
import { lookOf } from '~domain/verdict/look.ts';
import type { ListedIncident } from '~wire/incident.ts';
import { AcknowledgedBy } from '#web/core/components/incidents/AcknowledgedBy.tsx';
import { SilencedBy } from '#web/core/components/incidents/SilencedBy.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { AcknowledgeButton } from '../components/AcknowledgeButton.tsx';
import { SilenceButton } from '../components/SilenceButton.tsx';

type CellProps = { incident: ListedIncident };

/** `isSearch` adds all affected names, which show why the incident matches. */
type CauseProps = CellProps & { cluster: string | null; stale: boolean; isSearch: boolean };

export function Cause({ incident, cluster, stale, isSearch }: CauseProps) {
  const { id, severity, currentSeverity, title, pastTitle, row, impact = '' } = incident;
  const isUnreachable = incident.unreachable === true;
  const { shape, label } = LEVEL_STYLES[lookOf(currentSeverity ?? 'ok', isUnreachable)];
  const worst = LEVEL_STYLES[lookOf(severity, isUnreachable)];
  const wasWorse = severity !== currentSeverity && (severity !== 'degraded' || currentSeverity !== null);
  return (
    <div
      className={`flex items-baseline gap-2 ${currentSeverity === null ? 'font-normal' : 'font-semibold'}`}
    >
      <StatusShape shape={shape} past={stale} className="size-3 translate-y-px" />
      <p className="min-w-0">
        <span className="sr-only">{currentSeverity === null ? 'Resolved' : 'Open'}: </span>
        <TextLink to={usePaths().incident(id)} look="name">
          {cluster !== null && <UntrustedText text={`${cluster}: `} className="text-soft" />}
          <UntrustedText text={currentSeverity === null ? (row?.cause ?? pastTitle ?? title) : title} />
        </TextLink>
        {currentSeverity !== null && <span className="font-normal text-soft"> · {label}</span>}
        {wasWorse && (
          <span className={`font-normal text-tone ${TONES[worst.shape]}`}>{` · was ${worst.label}`}</span>
        )}
        {isSearch && <UntrustedText text={impact} className="block text-sm font-normal text-soft" />}
      </p>
    </div>
  );
}

export function Instances({ incident: { row, impact, endedAtMs } }: CellProps) {
  if (row === undefined) return <UntrustedText text={impact ?? 'Unknown'} className="text-soft" />;
  const { down, downByProject, downCount, otherInstances } = row;
  const names = downByProject?.map(({ project, count }) => `${count} in ${project}`) ?? down;
  const more = downCount - (downByProject === undefined ? down.length : totalOf(downByProject));
  return (
    <p title={impact} className={downCount > 0 ? "max-md:before:content-['Down:_']" : ''}>
      <UntrustedText text={names.join(', ')} />
      <span className="text-faint">
        {more > 0 && ` +${more}`}
        {/* A bare count would read as the total, and so would the names during a fault. */}
        {downCount > 0 &&
          (downCount > down.length || endedAtMs === null) &&
          otherInstances &&
          ` · ${otherInstances}`}
        {downCount === 0 && (otherInstances || <span className="max-md:hidden">–</span>)}
      </span>
    </p>
  );
}

/** Rollcall does not see what an operator does on a host, so it never says that an incident ended by itself. */
export function OperatorAction({ incident, nowMs }: CellProps & { nowMs: number }) {
  const { cluster, endedAtMs, acknowledgment, silence, row } = incident;
  const isOpen = endedAtMs === null;
  const acknowledged = acknowledgment && `${acknowledgment.by ?? 'An operator'} acknowledged it`;
  return (
    <div className="flex flex-wrap items-baseline gap-x-2 gap-y-1">
      {isOpen && <AcknowledgeButton incident={incident} look="tool" />}
      {isOpen && <SilenceButton cluster={cluster} incident={incident.id} look="tool" />}
      {!isOpen && <UntrustedText text={row?.action ?? acknowledged} className="max-md:sr-only" />}
      {silence && (
        <p className="w-full font-medium">
          <SilencedBy silence={silence} until={<Timestamp atMs={silence.toMs} nowMs={nowMs} />} />
        </p>
      )}
      {isOpen && acknowledgment !== null && (
        <p className="w-full text-soft">
          <AcknowledgedBy acknowledgment={acknowledgment} nowMs={nowMs} />
        </p>
      )}
    </div>
  );
}
