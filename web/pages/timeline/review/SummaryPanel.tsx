import { type ReactNode, useState } from 'react';
import { Link } from 'react-router';
import { formatPreciseDuration } from '~domain/duration.ts';
import { formatPeriod } from '~domain/problem-periods.ts';
import type { SummaryEntry, SummaryLineKind } from '~wire/review.ts';
import type { StatusShapeKind } from '~domain/member-status.ts';
import type { ProblemPeriod } from '~wire/problem-period.ts';
import type { ReasonSubject } from '~wire/verdict.ts';
import { Timestamp } from '../../../components/Timestamp.tsx';
import { Sentence } from '../../../components/Sentence.tsx';
import { StatusShape } from '../../../components/StatusShape.tsx';
import { formatFull } from '../../../lib/instant.ts';
import type { Bounds } from '../../../lib/intervals.ts';
import { Button } from '../../../ui/Button.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { useZone } from '../../../url/display.tsx';
import { reviewPaths } from '../../../url/review-paths.ts';
import { collapseLines } from './collapse-lines.ts';

type SummaryPanelProps = {
  cluster: string;
  lines: readonly SummaryEntry[];
  range: Bounds;
  /** True if `range` is the user's selection, false if it is the visible range. */
  isSelection: boolean;
  /** Changes and events before this time may be missing. */
  completeFromMs: number;
  nowMs: number;
  children: ReactNode;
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
  const { cluster, lines, range, isSelection, completeFromMs, nowMs, children } = props;
  return (
    <Panel
      title="Summary"
      count={isSelection ? 'of the selection' : 'of the visible range'}
      tools={
        <Link
          to={reviewPaths.compare(cluster, range.fromMs, range.toMs)}
          className="ml-auto text-sm text-accent hover:underline"
        >
          Compare start and end
        </Link>
      }
    >
      <p className="px-5 pt-3 text-sm text-soft">
        <Timestamp atMs={range.fromMs} nowMs={nowMs} /> to <Timestamp atMs={range.toMs} nowMs={nowMs} />,{' '}
        {formatPreciseDuration(range.toMs - range.fromMs)}
      </p>
      <SummaryLines lines={lines} />
      {completeFromMs > range.fromMs && (
        <p className="px-5 pb-3 text-sm text-soft">
          Too many events. Changes and events before <Timestamp atMs={completeFromMs} nowMs={nowMs} /> are not
          counted yet.
        </p>
      )}
      <footer className="mt-auto flex flex-wrap items-center gap-2 border-t border-line px-5 py-2">
        {children}
      </footer>
    </Panel>
  );
}

/** Number of lines of each kind shown before the list is expanded. */
const MAX_LINES_PER_KIND = 4;

export function SummaryLines({ lines }: { lines: readonly SummaryEntry[] }) {
  const [all, setAll] = useState(false);
  if (lines.length === 0) {
    return <p className="px-5 py-3">No events or data gaps in this time range.</p>;
  }
  const visible = collapseLines(lines, all ? lines.length : MAX_LINES_PER_KIND);
  return (
    <div className="px-5 py-3">
      <ul aria-label="Summary of events" className="flex flex-col gap-1.5">
        {visible.map((each) =>
          each.line === null ? (
            <li key={each.kind} className="pl-6 text-soft">
              and {each.more} more like this
            </li>
          ) : (
            <SummaryLine key={`${each.line.kind} ${each.line.text}`} line={each.line} />
          ),
        )}
      </ul>
      {visible.length < lines.length && (
        <Button look="link" onClick={() => setAll(true)} className="mt-1.5 ml-6">
          Show all {lines.length} lines
        </Button>
      )}
    </div>
  );
}

function SummaryLine({ line: { kind, text, members, period } }: { line: SummaryEntry }) {
  const shape = SHAPES[kind];
  return (
    <li className="flex gap-2.5">
      <span className="flex w-3.5 shrink-0 justify-center pt-[3px]">
        {shape === undefined ? (
          <span aria-hidden="true" className="mt-[0.4rem] size-1 rounded-full bg-faint" />
        ) : (
          <StatusShape shape={shape} />
        )}
      </span>
      <span className="min-w-0">
        <Sentence text={text} members={members} subjects={period && subjectsOf(period)} />
        {period !== undefined && <PeriodTimes period={period} />}
      </span>
    </li>
  );
}

function subjectsOf({ kind, name, member }: ProblemPeriod): ReasonSubject[] {
  const slash = name.lastIndexOf('/');
  return [
    { kind, member, name: name.slice(slash + 1), project: slash < 0 ? 'default' : name.slice(0, slash) },
  ];
}

function PeriodTimes({ period }: { period: ProblemPeriod }) {
  const zone = useZone();
  return (
    <span className="block text-sm text-soft">{formatPeriod(period, (atMs) => formatFull(atMs, zone))}</span>
  );
}
