import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { Link, useLocation, useSearchParams } from 'react-router';
import { probeStatusOf } from '~domain/members/member-status.ts';
import { type Freshness, readingsOf } from '~domain/members/readings.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { countsReplicas } from '~domain/resources/pools.ts';
import { share } from '~domain/resources/usage.ts';
import { seriesQuery, sysinfoQuery } from '#web/core/api/member-queries.ts';
import { ChartFigure } from '#web/core/components/charts/ChartFigure.tsx';
import { ShowLatest } from '#web/core/components/charts/ShowLatest.tsx';
import { Sparkline } from '#web/core/components/charts/Sparkline.tsx';
import { TrendCard } from '#web/core/components/charts/TrendCard.tsx';
import { useSelectedTime } from '#web/core/components/charts/useTimeCursor.ts';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { ReadingAge } from '#web/core/components/time/ReadingAge.tsx';
import { CHART_TIME, MEMBER_RANGE, chosenRange, coveringRange } from '#web/core/url/chart-range.ts';
import { enumParam, useParam, withParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatBytes, formatCpuCount, formatMemberLoad, formatShare } from '#web/lib/text/units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useStableValue } from '#web/ui/useStableValue.ts';
import { useFreshness } from '../last-known.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { describeFullSwap } from './full-swap.ts';
import { CHART_KEYS, type ChartKey, chartsOf, trendOf } from './member-charts.ts';

const CHART = enumParam<ChartKey | ''>('chart', ['', 'load', 'memory', 'storage', 'latency']);

const LABELS = { load: 'Load', memory: 'Memory', storage: 'Fullest pool', latency: 'Response time' } as const;
const TOPICS = { load: 'state', memory: 'resources', storage: 'pools' } as const;

type Figure = [value: string, detail: string, freshness?: Freshness];

const formatUsage = ({ usedBytes, totalBytes }: { usedBytes: number; totalBytes: number }): string =>
  formatShare(share(usedBytes, totalBytes));

function useFigures(): Record<ChartKey, Figure | null> {
  const { cluster, member, at, view, nowMs } = useMember();
  const { snapshot } = view;
  const { cpuThreads } = member.vitals;
  const { load, memory, pool } = readingsOf(member, snapshot, nowMs);
  const probe = probeStatusOf(member.probe, snapshot, nowMs);
  const sysinfo = useQuery(sysinfoQuery(cluster, member.server_name, at)).data;
  const { isCurrent } = useFreshness('state', member.vitals.stateAtMs);
  // The card shows only the age of the memory, so an old swap must not stand beside a current memory.
  const swap = sysinfo && (isCurrent || !memory?.isCurrent) ? describeFullSwap(sysinfo) : null;
  // A cluster has this figure on its overview.
  const available =
    memory &&
    isStandalone(snapshot) &&
    `${formatBytes(memory.value.totalBytes - memory.value.usedBytes)} available`;
  return {
    load: load && [
      formatMemberLoad(load.value[0], cpuThreads),
      cpuThreads ? `of ${formatCpuCount(cpuThreads)}` : '',
      load,
    ],
    memory: memory && [
      formatUsage(memory.value),
      [`of ${formatBytes(memory.value.totalBytes)}`, available, swap].filter(Boolean).join(', '),
      memory,
    ],
    storage: pool && [
      formatUsage(pool.value),
      `${pool.value.name}${countsReplicas(snapshot, pool.value.name) ? ', counting replicas' : ''}`,
      pool,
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
  const cursor = useSelectedTime(timesMs, query.data?.stepMs ?? 0);
  const full = charts.find(({ key }) => key === opened);
  return (
    <section aria-label="Trends" className="flex flex-col gap-3">
      <dl className="grid grid-cols-2 gap-3 md:grid-cols-4">
        {CHART_KEYS.map((key) => {
          const chart = charts.find((each) => each.key === key);
          const isUnsupported = key !== 'latency' && slowPolls[TOPICS[key]].status === 'unsupported';
          const [value, detail = isUnsupported ? 'not reported' : 'no data', freshness] = figures[key] ?? [];
          const age = freshness?.isCurrent === false && (
            <ReadingAge of={freshness} nowMs={nowMs} className="-mr-3 leading-5" />
          );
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
            <TrendCard
              key={key}
              label={link}
              value={value}
              age={age}
              period={!age && key !== 'latency' && <BreakdownLink chart={key} />}
              detail={<UntrustedText text={detail} />}
            >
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
            cursor={cursor}
            nowMs={nowMs}
            link={
              <>
                {full.key !== 'latency' && <BreakdownLink chart={full.key} />}
                <ShowLatest cursor={cursor} className="text-sm" />
              </>
            }
            empty={<EmptyChart chart={full.key} />}
          />
        </div>
      )}
    </section>
  );
}

/** Links to the tab that breaks a figure down by instance. */
function BreakdownLink({ chart }: { chart: Exclude<ChartKey, 'latency'> }) {
  const { cluster, member } = useMember();
  const paths = usePaths();
  const [{ search }, [timeMs]] = [useLocation(), useParam(CHART_TIME)];
  const tab = chart === 'storage' ? 'storage' : 'usage';
  return (
    <TextLink
      to={paths.member(cluster, member.server_name, tab, chosenRange(search), timeMs)}
      aria-label={`${chart === 'storage' ? 'Storage' : LABELS[chart]} by instance`}
      className="relative z-2 -my-1 inline-block py-1 text-sm"
    >
      By instance
    </TextLink>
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
