import { useQuery } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { Link, useSearchParams } from 'react-router';
import { probeStatusOf } from '~domain/members/member-status.ts';
import { share } from '~domain/resources/usage.ts';
import { formatBytes, formatCount, formatShare } from '../../../../lib/text/units.ts';
import { UntrustedText } from '../../../../ui/UntrustedText.tsx';
import { useStableValue } from '../../../../ui/useStableValue.ts';
import { seriesQuery } from '../../../api/member-queries.ts';
import { ChartFigure } from '../../../components/charts/ChartFigure.tsx';
import { Sparkline } from '../../../components/charts/Sparkline.tsx';
import { TrendCard } from '../../../components/charts/TrendCard.tsx';
import { PollStatusNote } from '../../../components/PollStatusNote.tsx';
import { MEMBER_RANGE, coveringRange } from '../../../url/chart-range.ts';
import { enumParam, useParam, withParam } from '../../../url/param.ts';
import { NO_TOTALS, totalsOf } from '../../overview/totals.ts';
import { useIsDown } from '../last-known.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { CHART_KEYS, type ChartKey, chartsOf, trendOf } from './member-charts.ts';

const CHART = enumParam<ChartKey | ''>('chart', ['', 'load', 'memory', 'storage', 'latency']);

const LABELS = { load: 'Load', memory: 'Memory', storage: 'Fullest pool', latency: 'Response time' } as const;
const TOPICS = { load: 'state', memory: 'resources', storage: 'pools' } as const;

/** Each figure is null unless it is current. */
function useFigures(): Record<ChartKey, [value: string, detail: string] | null> {
  const { member, view, stale, nowMs } = useMember();
  const { snapshot } = view;
  const isLive = !useIsDown() && !stale;
  const { load, memory, pool } = isLive ? totalsOf({ ...snapshot, members: [member] }, nowMs) : NO_TOTALS;
  const probe = probeStatusOf(member.probe, snapshot, nowMs);
  return {
    load: load && [formatShare(share(load.used, load.total)), `of ${formatCount(load.total)} threads`],
    memory: memory && [formatShare(share(memory.used, memory.total)), `of ${formatBytes(memory.total)}`],
    storage: pool && [
      formatShare(share(pool.used, pool.total)),
      pool.hasReplicas ? `${pool.name}, counting replicas` : pool.name,
    ],
    latency: probe.state === 'answering' ? [probe.word, ''] : null,
  };
}

/** Shows the member's four trends. Each opens its full chart. The lines break at `outagesMs`. */
export function MemberTrends({ outagesMs }: { outagesMs: readonly number[] }) {
  const { cluster, member, at, view, nowMs } = useMember();
  const { rings: slowPolls, recording } = view.snapshot;
  const [params] = useSearchParams();
  const [opened] = useParam(CHART);
  const range = coveringRange(MEMBER_RANGE.read(params), recording.firstMs, nowMs);
  const query = useQuery(seriesQuery(cluster, member.server_name, range, at));
  const [crosshair, setCrosshair] = useState<number | null>(null);
  const figures = useFigures();
  const scale = useStableValue({
    cpuThreads: member.vitals.cpuThreads,
    memoryTotalBytes: member.vitals.memory?.totalBytes ?? null,
    everyMs: {
      state: slowPolls.state.everyMs,
      resources: slowPolls.resources.everyMs,
      pools: slowPolls.pools.everyMs,
    },
    outagesMs,
  });
  const { timesMs, charts } = useMemo(
    () => (query.data === undefined ? { timesMs: [], charts: [] } : chartsOf(query.data, scale)),
    [query.data, scale],
  );
  const full = charts.find(({ key }) => key === opened);
  return (
    <section aria-label="Trends" className="flex flex-col gap-3">
      <dl className="grid grid-cols-2 gap-3 md:grid-cols-4">
        {CHART_KEYS.map((key) => {
          const chart = charts.find((each) => each.key === key);
          const isUnsupported = key !== 'latency' && slowPolls[TOPICS[key]].status === 'unsupported';
          const [value, detail = isUnsupported ? 'not reported' : 'no data'] = figures[key] ?? [];
          const link = (
            <Link
              to={{ search: withParam(params, CHART, key === opened ? '' : key).toString() }}
              replace
              preventScrollReset
              aria-current={key === opened || undefined}
              className="after:absolute after:inset-0 after:z-1 hover:text-accent"
            >
              {LABELS[key]}
              <span className="sr-only"> chart</span>
            </Link>
          );
          return (
            <TrendCard key={key} label={link} value={value} detail={<UntrustedText text={detail} />}>
              {chart && (
                <Sparkline {...trendOf(chart)} label={`${chart.title} over time`} className="size-full" />
              )}
            </TrendCard>
          );
        })}
      </dl>
      {query.error !== null && <MemberQueryNote query={query} part={undefined} topic="state" />}
      {full && (
        <div className="rounded-md border border-line bg-surface px-5 py-3">
          <ChartFigure
            key={full.key}
            chart={full}
            timesMs={timesMs}
            at={crosshair}
            onMove={setCrosshair}
            nowMs={nowMs}
            empty={<EmptyChart chart={full.key} />}
          />
        </div>
      )}
    </section>
  );
}

/** Explains why a chart has no data. */
function EmptyChart({ chart }: { chart: ChartKey }) {
  const { view, nowMs } = useMember();
  const { rings: slowPolls, cluster } = view.snapshot;
  if (chart === 'latency' || slowPolls[TOPICS[chart]].status === 'ok')
    return <p className="py-2 text-soft">No data for this time range.</p>;
  return (
    <PollStatusNote
      topic={TOPICS[chart]}
      part={slowPolls[TOPICS[chart]]}
      cluster={cluster}
      subject={chart === 'storage' ? 'storage pools' : chart}
      nowMs={nowMs}
      className="py-2 text-soft"
    />
  );
}
