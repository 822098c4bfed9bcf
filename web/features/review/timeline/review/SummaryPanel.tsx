import { useState } from 'react';
import { parseQualifiedName } from '~domain/instances/instance-name.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { formatPeriod } from '~domain/summary/problem-lines.ts';
import { lookDuring } from '~domain/summary/unreachable.ts';
import type { ProblemPeriod } from '~wire/problem-period.ts';
import type { SummaryEntry, SummaryLineKind } from '~wire/review.ts';
import type { ReasonSubject } from '~wire/verdict.ts';
import { levelShape } from '#web/core/components/lanes/member-lanes.ts';
import { Sentence } from '#web/core/components/Sentence.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { collapseLines } from './collapse-lines.ts';

type SummaryPanelProps = {
  cluster: string;
  lines: readonly SummaryEntry[];
  /** The confirmed outages of the whole cluster. */
  unreachable: readonly Bounds[];
  range: Bounds;
  /** True if `range` is the user's selection, false if it is the visible range. */
  isSelection: boolean;
  /** Changes and events before this time may be missing. */
  completeFromMs: number;
  nowMs: number;
};

/** Status icon for each kind of line. Other kinds get a plain bullet. */
const SHAPES: Readonly<Partial<Record<SummaryLineKind, StatusShapeKind>>> = {
  critical: 'offline',
  degraded: 'attention',
  unknown: 'unknown',
  offline: 'offline',
  evacuated: 'evacuated',
  status: 'attention',
  silent: 'offline',
  wrong: 'attention',
  unavailable: 'attention',
  'instance-problem': 'attention',
  blind: 'unknown',
  unrecorded: 'unknown',
  'failed-operations': 'attention',
};

export function SummaryPanel(props: SummaryPanelProps) {
  const paths = usePaths();
  const { cluster, lines, unreachable, range, isSelection, completeFromMs, nowMs } = props;
  return (
    <Panel
      title="Summary"
      count={isSelection ? 'of the selection' : 'of the visible range'}
      tools={
        <TextLink to={paths.compare(cluster, range.fromMs, range.toMs)} className="ml-auto text-sm">
          Compare start and end
        </TextLink>
      }
    >
      <CollapsedSummary lines={lines} unreachable={unreachable} />
      {completeFromMs > range.fromMs && (
        <p className="px-5 pb-3 text-sm text-soft">
          Too many events. Changes and events before <Timestamp atMs={completeFromMs} nowMs={nowMs} /> are not
          counted yet.
        </p>
      )}
    </Panel>
  );
}

/** Number of lines shown before the list is expanded. */
const MAX_LINES = 8;

type LinesProps = Pick<SummaryPanelProps, 'lines' | 'unreachable'>;

function CollapsedSummary({ lines, unreachable }: LinesProps) {
  const [isExpanded, setExpanded] = useState(false);
  const visible = collapseLines(lines, MAX_LINES);
  const hiddenCount = lines.length - visible.length;
  return (
    <>
      <SummaryLines lines={isExpanded ? lines : visible} unreachable={unreachable} />
      {hiddenCount > 0 && (
        <Button
          look="link"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
          className="-mt-2 mb-2 ml-11 min-h-6 self-start text-sm"
        >
          {isExpanded ? 'Show less' : `Show ${hiddenCount} more items`}
        </Button>
      )}
    </>
  );
}

function SummaryLines({ lines, unreachable }: LinesProps) {
  if (lines.length === 0) {
    return <p className="px-5 py-3">No events or data gaps in this time range.</p>;
  }
  return (
    <ul aria-label="Summary of events" className="flex flex-col gap-1.5 px-5 py-3">
      {lines.map((line) => (
        <SummaryLine
          key={line.incident?.id ?? `${line.kind} ${line.minor} ${line.text}`}
          line={line}
          unreachable={unreachable}
        />
      ))}
    </ul>
  );
}

function SummaryLine({
  line: { kind, text, members, period, incident, visibleAtMs, minor = false },
  unreachable,
}: {
  line: SummaryEntry;
  unreachable: readonly Bounds[];
}) {
  const zone = useZone();
  const paths = usePaths();
  const shape = incident
    ? levelShape(lookDuring(incident.severity, { ...incident, fromMs: incident.fromMs ?? 0 }, unreachable))
    : SHAPES[kind];
  const times = incident ?? period;
  return (
    <li className={`flex gap-2.5 ${minor ? 'text-soft' : kind === 'critical' ? 'font-semibold' : ''}`}>
      <span className="flex w-3.5 shrink-0 justify-center pt-[3px]">
        {shape === undefined ? (
          <span aria-hidden="true" className="mt-[0.4rem] size-1 rounded-full bg-faint" />
        ) : (
          <StatusShape shape={shape} />
        )}
      </span>
      <span className="min-w-0">
        {incident ? (
          <TextLink to={paths.incident(incident.id)} look="name" className="font-semibold">
            <UntrustedText text={text} full />
          </TextLink>
        ) : (
          <Sentence
            text={text}
            members={members}
            subjects={period && subjectsOf(period)}
            atMs={visibleAtMs}
          />
        )}
        {times && (
          <span className="block text-sm text-soft">
            {formatPeriod(times, (atMs) => formatFull(atMs, zone))}
          </span>
        )}
      </span>
    </li>
  );
}

function subjectsOf({ kind, name, member }: ProblemPeriod): ReasonSubject[] {
  return [{ kind, member, ...parseQualifiedName(name) }];
}
