import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useRef } from 'react';
import { useLocation } from 'react-router';
import { isDown } from '~domain/conditions.ts';
import { instanceId } from '~domain/instances/instance.ts';
import { lastKnownRunning } from '~domain/members/unreachable.ts';
import { FIGURE_NAMES, USAGE_FIGURES } from '~wire/usage-series.ts';
import { instancesQuery } from '#web/core/api/member-queries.ts';
import { findingsOf } from '#web/core/components/instances/findings.ts';
import { sortByImportance, sortInstances, toRows } from '#web/core/components/instances/instance-rows.ts';
import { InstanceTable } from '#web/core/components/instances/InstanceTable.tsx';
import { isSize } from '#web/core/components/instances/row-figures.ts';
import { UsageBasisNote } from '#web/core/components/instances/UsageNote.tsx';
import { type Expendable, useDefaultColumns } from '#web/core/components/instances/useDefaultColumns.ts';
import { useFilledColumns } from '#web/core/components/instances/useFilledColumns.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useHeldOrder } from '#web/core/pages/overview/held-order.ts';
import type { At } from '#web/core/url/at.tsx';
import { OUTAGE_RANGE, chosenRange } from '#web/core/url/chart-range.ts';
import { useDisplay } from '#web/core/url/display.tsx';
import { INSTANCE_SORT, type InstanceColumn } from '#web/core/url/instances.ts';
import { useParam } from '#web/core/url/param.ts';
import { pagePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { USUAL_WIDTH_REM } from '#web/ui/LongTable.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { useWidthRem } from '#web/ui/useWidthRem.ts';
import { useMember } from '../member-context.tsx';
import { useMemberUsage } from '../member-usage.ts';
import { MemberQueryNote } from '../MemberQueryNote.tsx';

/** More rows would push the outages off a laptop's screen. */
const MAX_ROWS = 6;
/** The figures that show what keeps the member busy. */
const FIGURES = FIGURE_NAMES.filter((figure) => USAGE_FIGURES[figure].isDefaultColumn && !isSize(figure));
/** The Instances tab has room for them. */
const EXPENDABLE: readonly Expendable[] = [
  { column: 'disk', shortensNames: false },
  { column: 'network', shortensNames: true },
  { column: 'history', shortensNames: true },
];

type InstancesPanelProps = {
  count?: string;
  trend?: ReactNode;
  /** Shown below a list that has loaded. */
  note?: ReactNode;
};

/** Lists the member's first instances: those in trouble and then the largest, unless a column is sorted. */
export function InstancesPanel({ count = '', trend, note }: InstancesPanelProps) {
  const { cluster, member, at, view, briefing, nowMs } = useMember();
  const { snapshot } = view;
  const name = member.server_name;
  const query = useQuery(instancesQuery(cluster, name, at));
  const usage = useMemberUsage();
  const readings = usage.query.data?.value ?? [];
  const [[sort, setSort], [range]] = [useParam(INSTANCE_SORT), useParam(OUTAGE_RANGE)];
  const { search } = useLocation();
  const display = useDisplay();
  const last = isDown(member, snapshot, nowMs) ? lastKnownRunning(member, snapshot) : null;
  const instances = query.data?.value;
  const findings = findingsOf(snapshot, briefing, query.data?.part, nowMs);
  const rows = toRows(instances ?? [], readings, findings, usage.isLastKnown);
  const figures = useFilledColumns(FIGURES, rows);
  const available: InstanceColumn[] = ['name', 'status', 'cpu', 'memory', ...figures, 'history'];
  const ruler = useRef<HTMLDivElement>(null);
  const widthRem = useWidthRem(ruler, USUAL_WIDTH_REM);
  const fitting = useDefaultColumns(available, rows, {
    expendable: EXPENDABLE,
    widthRem,
    sorted: sort.column,
    hasCheckbox: false,
  });
  const first = (sort.column === null ? sortByImportance(rows) : sortInstances(rows, sort)).slice(
    0,
    MAX_ROWS,
  );
  const table = useRef<HTMLDivElement>(null);
  // Each reading can change which instances are the largest.
  const order = useHeldOrder(first.map(instanceId), usePanelInUse(table), sort);
  const rowById = new Map(rows.map((row) => [instanceId(row), row]));
  const shown = order.flatMap((id) => rowById.get(id) ?? []).slice(0, MAX_ROWS);
  const linkAt = (atMs: At, text: ReactNode): ReactNode => (
    <TextLink to={pagePaths(display, atMs).member(cluster, name, 'instances', chosenRange(search))}>
      {text}
    </TextLink>
  );
  const tools = (
    <p className={`flex gap-4 ${trend ? 'max-sm:ml-auto' : 'ml-auto'}`}>
      {last !== null &&
        last.running > 0 &&
        linkAt(
          last.atMs,
          <>
            {formatCount(last.running)} running at <Timestamp atMs={last.atMs} nowMs={nowMs} />
          </>,
        )}
      {linkAt(at, rows.length > MAX_ROWS ? `All ${formatCount(rows.length)}` : 'All')}
    </p>
  );
  return (
    <Panel
      title="Instances"
      count={count}
      tools={
        <>
          {trend}
          {tools}
        </>
      }
    >
      <div ref={ruler} />
      {!instances && <MemberQueryNote query={query} part={snapshot.rings.instances} topic="instances" />}
      {instances?.length === 0 && <p className="px-5 py-2.5 text-soft">No visible instances.</p>}
      <div ref={table} className="contents">
        {rows.length > 0 && (
          <InstanceTable
            instances={shown}
            columns={available.filter((column) => fitting.includes(column))}
            range={range}
            sort={sort}
            onSort={setSort}
            nowMs={nowMs}
          />
        )}
      </div>
      {rows.some((row) => row.usage !== undefined) && (
        <UsageBasisNote
          {...usage}
          nowMs={nowMs}
          className="border-t border-line px-5 py-1.5 text-sm text-soft"
        />
      )}
      {instances && note}
    </Panel>
  );
}
