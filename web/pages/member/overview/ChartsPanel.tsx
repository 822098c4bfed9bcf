import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { seriesQuery } from '../../../api/member-queries.ts';
import { ParamLinks } from '../../../components/ParamLinks.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { CHART_RANGE, CHART_RANGES, CHART_RANGE_WORDS } from '../../../url/chart-range.ts';
import { useParam } from '../../../url/param.ts';
import { AnswerNote } from '../AnswerNote.tsx';
import { useMember } from '../member-scene.tsx';
import { ChartFigure } from './ChartFigure.tsx';
import { begun, chartsOf, timesOf } from './member-charts.ts';

const RANGE_TITLES = {
  hour: 'Last hour, 10 s resolution',
  day: 'Last 24 hours, 3 min resolution',
  week: 'Last 7 days, 15 min resolution',
  month: 'Last 30 days, 1 h resolution',
} as const;
const CHOICES = CHART_RANGES.map((value) => ({
  value,
  word: CHART_RANGE_WORDS[value],
  title: RANGE_TITLES[value],
}));

/** Shows the member's metrics in charts that share one crosshair. */
export function ChartsPanel() {
  const { cluster, member, at: moment, view } = useMember();
  const [range] = useParam(CHART_RANGE);
  const answer = useQuery(seriesQuery(cluster, member.server_name, range, moment));
  const [at, setAt] = useState<number | null>(null);
  const { cpuThreads, memory } = member.vitals;
  const series = useMemo(() => (answer.data === undefined ? undefined : begun(answer.data)), [answer.data]);
  const { rings } = view.snapshot;
  const [state, resources, pools] = [rings.state.everyMs, rings.resources.everyMs, rings.pools.everyMs];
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
        <AnswerNote answer={answer} part={undefined} topic="state" />
      ) : (
        <div className="grid gap-x-8 gap-y-5 px-5 py-4 md:grid-cols-2">
          {charts.map((chart) => (
            <ChartFigure key={chart.key} chart={chart} timesMs={timesMs} at={at} onMove={setAt} />
          ))}
        </div>
      )}
    </Panel>
  );
}
