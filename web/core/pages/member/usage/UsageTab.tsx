import { useQuery } from '@tanstack/react-query';
import { useMemo, useRef, useState } from 'react';
import { MINUTE_MS } from '~domain/time.ts';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import { BREAKDOWN_CHARTS } from '~wire/usage-series.ts';
import { usageQuery } from '#web/core/api/instance-queries.ts';
import { usageBreakdownQuery } from '#web/core/api/member-queries.ts';
import { MissingUsage } from '#web/core/components/charts/MissingUsage.tsx';
import { useTimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { whyNoUsage } from '#web/core/components/instances/UsageNote.tsx';
import { usePanelInUse } from '#web/core/pages/overview/held-order.ts';
import { MEMBER_RANGE, coveringRange } from '#web/core/url/chart-range.ts';
import { useParam } from '#web/core/url/param.ts';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { describeLacking } from './describe-unmeasured.ts';
import { assignSlots, instanceKeys, usageRows } from './usage-rows.ts';
import { UsageChart } from './UsageChart.tsx';
import { UsageHeading } from './UsageHeading.tsx';
import { UsageTable } from './UsageTable.tsx';

const PANEL = 'panel min-w-0 rounded-md border border-line bg-surface';

/** Shows which instances used the member's CPU, memory, network and disks. */
export function UsageTab() {
  const { cluster, member, at, view, nowMs } = useMember();
  const [chosen] = useParam(MEMBER_RANGE);
  const range = coveringRange(chosen, view.snapshot.recording.firstMs, nowMs);
  const query = useQuery(usageBreakdownQuery(cluster, member.server_name, range, at));
  const readings = useQuery(usageQuery(cluster, member.server_name, at));
  const { data } = query;
  const status = readings.data?.part.status;
  // A failed reading of another member says nothing about this one.
  const reason = status === 'ok' ? null : whyNoUsage(readings, at === 'live');
  const missing = reason !== null && <MissingUsage reason={reason} isDenied={status === 'refused'} />;
  const note = <MemberQueryNote query={query} part={undefined} topic="state" />;
  if (data === undefined) return <div className={PANEL}>{note}</div>;
  if (data.instances.length + data.others.count === 0)
    return (
      <div className={PANEL}>
        <EmptyState title="No usage by instance in this time range">
          {missing || 'Rollcall reads the usage of running instances once a minute, and recorded none here.'}
        </EmptyState>
      </div>
    );
  return (
    <>
      {query.error !== null && note}
      {missing && status !== 'pending' && <p className="px-5 text-soft">{missing}</p>}
      <Breakdown key={`${range} ${at}`} latest={data} />
    </>
  );
}

function Breakdown({ latest }: { latest: UsageBreakdown }) {
  const section = useRef<HTMLElement>(null);
  const isInUse = usePanelInUse(section);
  const [shown, setShown] = useState({ breakdown: latest, slots: assignSlots(instanceKeys(latest), []) });
  // New data can reorder the rows, change their height and shift the axis, so it waits for the pointer.
  if (shown.breakdown !== latest && !isInUse)
    setShown({ breakdown: latest, slots: assignSlots(instanceKeys(latest), shown.slots) });
  const { stepMs } = shown.breakdown;
  const usage = useMemo(() => usageRows(shown.breakdown, shown.slots), [shown]);
  const cursor = useTimeCursor(usage.timesMs, stepMs);
  const [pointed, setPointed] = useState<string | null>(null);
  const highlighted = usage.rows.some(({ key }) => key === pointed) ? pointed : null;
  return (
    <section ref={section} aria-label="Usage" className="flex flex-col gap-3">
      <div className={`${PANEL} grid gap-x-8 gap-y-2 px-5 py-3 md:grid-cols-2`}>
        {BREAKDOWN_CHARTS.map((chart) => (
          <UsageChart
            key={chart}
            chart={chart}
            usage={usage}
            lacking={describeLacking(shown.breakdown, chart)}
            hasSingleReadings={stepMs === MINUTE_MS}
            highlighted={highlighted}
            cursor={cursor}
          />
        ))}
      </div>
      <div className={`${PANEL} overflow-hidden`}>
        <UsageHeading usage={usage} stepMs={stepMs} cursor={cursor} />
        <UsageTable usage={usage} cursor={cursor} onHighlight={setPointed} />
      </div>
    </section>
  );
}
