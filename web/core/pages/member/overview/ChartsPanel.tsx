import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { seriesQuery } from '../../../api/member-queries.ts';
import { ChartFigure } from '../../../components/charts/ChartFigure.tsx';
import { PollStatusNote } from '../../../components/PollStatusNote.tsx';
import { ParamLinks } from '../../../components/ParamLinks.tsx';
import { Panel } from '../../../../ui/Panel.tsx';
import { CHART_RANGE, CHART_RANGES, CHART_RANGE_LABELS } from '../../../url/chart-range.ts';
import { useParam } from '../../../url/param.ts';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { useMember } from '../member-context.tsx';
import { type MemberChart, trimLeadingGap, chartsOf, timesOf } from './member-charts.ts';

const RANGE_TITLES = {
  hour: 'Last hour, 10 s resolution',
  day: 'Last 24 hours, 3 min resolution',
  week: 'Last 7 days, 15 min resolution',
  month: 'Last 30 days, 1 h resolution',
} as const;
const CHOICES = CHART_RANGES.map((value) => ({
  value,
  text: CHART_RANGE_LABELS[value],
  title: RANGE_TITLES[value],
}));

/** Shows the member's metrics in charts that share one crosshair. */
export function ChartsPanel() {
  const { cluster, member, at: selectedTime, view, nowMs } = useMember();
  const [range] = useParam(CHART_RANGE);
  const query = useQuery(seriesQuery(cluster, member.server_name, range, selectedTime));
  const [at, setAt] = useState<number | null>(null);
  const { cpuThreads, memory } = member.vitals;
  const series = useMemo(
    () => (query.data === undefined ? undefined : trimLeadingGap(query.data)),
    [query.data],
  );
  const { rings: slowPolls } = view.snapshot;
  const [state, resources, pools] = [
    slowPolls.state.everyMs,
    slowPolls.resources.everyMs,
    slowPolls.pools.everyMs,
  ];
  const memoryTotalBytes = memory?.totalBytes ?? null;
  const timesMs = useMemo(() => (series === undefined ? [] : timesOf(series)), [series]);
  const charts = useMemo(
    () =>
      series === undefined
        ? []
        : chartsOf(series, { cpuThreads, memoryTotalBytes, everyMs: { state, resources, pools } }),
    [series, cpuThreads, memoryTotalBytes, state, resources, pools],
  );
  return (
    <Panel
      title="Metrics"
      tools={<ParamLinks label="Chart time range" param={CHART_RANGE} choices={CHOICES} />}
    >
      {series === undefined ? (
        <MemberQueryNote query={query} part={undefined} topic="state" />
      ) : (
        <div className="grid gap-x-8 gap-y-5 px-5 py-4 md:grid-cols-2 xl:grid-cols-4">
          {charts.map((chart) => (
            <ChartFigure
              key={chart.key}
              chart={chart}
              timesMs={timesMs}
              at={at}
              onMove={setAt}
              nowMs={nowMs}
              empty={<EmptyChart chart={chart} />}
            />
          ))}
        </div>
      )}
    </Panel>
  );
}

const TOPICS = { load: 'state', memory: 'resources', storage: 'pools' } as const;
const SUBJECTS = { load: 'load', memory: 'memory', storage: 'storage pools' } as const;

/** Explains why a chart has no data. */
function EmptyChart({ chart: { key } }: { chart: MemberChart }) {
  const { view, nowMs } = useMember();
  const { rings: slowPolls, cluster } = view.snapshot;
  if (key === 'latency')
    return <p className="py-2 text-soft">The member was unreachable in this time range.</p>;
  const part = slowPolls[TOPICS[key]];
  if (part.status === 'ok') return <p className="py-2 text-soft">No data for this time range.</p>;
  return (
    <PollStatusNote
      topic={TOPICS[key]}
      part={part}
      cluster={cluster}
      subject={SUBJECTS[key]}
      nowMs={nowMs}
      className="py-2 text-soft"
    />
  );
}
