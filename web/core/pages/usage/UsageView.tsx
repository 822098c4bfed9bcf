import { useQuery, useQueryClient } from '@tanstack/react-query';
import { Fragment, useMemo, useRef, useState } from 'react';
import { MINUTE_MS } from '~domain/time.ts';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import { BREAKDOWN_CHARTS } from '~wire/usage-series.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { usageBreakdownQuery } from '#web/core/api/member-queries.ts';
import { MissingUsage } from '#web/core/components/charts/MissingUsage.tsx';
import { RangeLoading } from '#web/core/components/charts/RangeLoading.tsx';
import { Swatch } from '#web/core/components/charts/Swatch.tsx';
import { useTimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { whyNoUsage } from '#web/core/components/instances/UsageNote.tsx';
import { QueryStatusNote } from '#web/core/components/QueryStatusNote.tsx';
import { useChartWindow } from '#web/core/url/chart-window.ts';
import { useParam } from '#web/core/url/param.ts';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { AllInstances } from './AllInstances.tsx';
import { describeLacking, describeUnread } from './describe-unmeasured.ts';
import { LoadChart } from './LoadChart.tsx';
import { ReachedLimits } from './ReachedLimits.tsx';
import { assignSlots, instanceKeys, usageRows } from './usage-rows.ts';
import { SHOWN, type UsageScope, UsageScopeContext, useUsageScope } from './usage-scope.ts';
import { UsageChart } from './UsageChart.tsx';
import { UsageHeading } from './UsageHeading.tsx';
import { UsageTable } from './UsageTable.tsx';

const PANEL = 'panel min-w-0 rounded-md border border-line bg-surface';

/** Shows which instances used the CPU, memory, network and disks of a member or a cluster. Give it a `key` for its scope. */
export function UsageView({ scope }: { scope: UsageScope }) {
  const { cluster, member, at, view, nowMs } = scope;
  const name = member?.server_name ?? null;
  const { range, at: end } = useChartWindow(at, nowMs, view.snapshot.recording.firstMs);
  const [shown] = useParam(SHOWN);
  const otherList = usageBreakdownQuery(cluster, name, range, end, shown !== 'all');
  const client = useQueryClient();
  const withOtherList = client.getQueryData(otherList.queryKey);
  const query = useQuery({
    ...usageBreakdownQuery(cluster, name, range, end, shown === 'all'),
    // The charts are the same with either list, so they stay while the other one loads.
    placeholderData: (previous) => withOtherList ?? previous,
  });
  const readings = useQuery(usageQuery(cluster, name, at));
  const { data } = query;
  const isPreviousRange = query.isPlaceholderData && withOtherList === undefined;
  const status = readings.data?.part.status;
  // A failed reading of another member says nothing about this one.
  const reason = status === 'ok' ? null : whyNoUsage(readings, at === 'live');
  const missing = reason !== null && <MissingUsage reason={reason} isDenied={status === 'refused'} />;
  const note = (
    <QueryStatusNote
      query={query}
      part={undefined}
      topic="state"
      cluster={view.snapshot.cluster}
      nowMs={nowMs}
    />
  );
  const isEmpty = data?.instances.length === 0 && data.others.count === 0;
  if (data === undefined || (isEmpty && isPreviousRange)) return <div className={PANEL}>{note}</div>;
  if (isEmpty)
    return (
      <div className={PANEL}>
        <EmptyState title="No usage by instance in this time range">
          {missing || 'Rollcall reads the usage of running instances once a minute, and recorded none here.'}
        </EmptyState>
      </div>
    );
  return (
    <UsageScopeContext value={scope}>
      {query.error !== null && note}
      {missing && status !== 'pending' && <p className="px-5 text-soft">{missing}</p>}
      <RangeLoading isLoading={isPreviousRange}>
        <Breakdown latest={data} range={isPreviousRange ? null : `${range} ${end}`} />
      </RangeLoading>
    </UsageScopeContext>
  );
}

/** `range` identifies the range of `latest`. It is null while another one loads. */
function Breakdown({ latest, range }: { latest: UsageBreakdown; range: string | null }) {
  const section = useRef<HTMLElement>(null);
  const isInUse = usePanelInUse(section);
  const [shown, setShown] = useState({
    breakdown: latest,
    range,
    slots: assignSlots(instanceKeys(latest), []),
  });
  // New data can reorder the rows, change their height and shift the axis, so it waits for the pointer.
  const hasNewList = latest.all !== undefined && shown.breakdown.all === undefined;
  const hasNewRange = range !== null && range !== shown.range;
  if (hasNewRange || (shown.breakdown !== latest && (!isInUse || hasNewList)))
    setShown({ breakdown: latest, range, slots: assignSlots(instanceKeys(latest), shown.slots) });
  const { stepMs } = shown.breakdown;
  const usage = useMemo(() => usageRows(shown.breakdown, shown.slots), [shown]);
  const cursor = useTimeCursor(usage.timesMs, stepMs, useUsageScope().nowMs);
  const [listed, setListed] = useParam(SHOWN);
  const list = useRef<HTMLDivElement>(null);
  const showAll = (): void => {
    setListed('all');
    list.current?.scrollIntoView();
  };
  const { fromMs, unnamedLeaders, unread } = shown.breakdown;
  const unnamed = unnamedLeaders.filter(
    ({ step }) => fromMs + step * stepMs === usage.timesMs[cursor.at ?? -1],
  );
  const [pointed, setPointed] = useState<string | null>(null);
  const highlighted = usage.rows.some(({ key }) => key === pointed) ? pointed : null;
  return (
    <section ref={section} aria-label="Usage" className="flex flex-col gap-3">
      <ReachedLimits atLimit={shown.breakdown.atLimit} onShowAll={showAll} />
      <div className={`${PANEL} grid gap-x-8 gap-y-2 px-5 py-3 md:grid-cols-2 xl:grid-cols-3`}>
        <p aria-hidden="true" className="col-span-full flex flex-wrap gap-x-4 text-sm text-soft">
          {usage.rows.map(({ key, color, label }) => (
            <span key={key} className="flex min-w-0 items-center gap-1.5">
              <Swatch color={color} />
              <UntrustedText text={label} className="one-line" />
            </span>
          ))}
        </p>
        {unread.length > 0 && (
          <p className="col-span-full text-sm wrap-anywhere text-soft">
            <UntrustedText prefix="✕ " text={describeUnread(unread)} />
          </p>
        )}
        {BREAKDOWN_CHARTS.map((chart) => (
          <Fragment key={chart}>
            <UsageChart
              chart={chart}
              usage={usage}
              lacking={describeLacking(shown.breakdown, chart)}
              hasSingleReadings={stepMs === MINUTE_MS}
              unnamed={unnamed.find((each) => each.chart === chart)}
              unread={unread}
              highlighted={highlighted}
              cursor={cursor}
            />
            {chart === 'cpu' && (
              <LoadChart load={shown.breakdown.load} timesMs={usage.timesMs} cursor={cursor} />
            )}
          </Fragment>
        ))}
      </div>
      <div ref={list} className={`${PANEL} scroll-mt-16 overflow-hidden`}>
        <UsageHeading usage={usage} stepMs={stepMs} cursor={cursor} />
        {listed === 'all' ? (
          <AllInstances all={shown.breakdown.all} />
        ) : (
          <UsageTable usage={usage} cursor={cursor} onHighlight={setPointed} />
        )}
      </div>
    </section>
  );
}
