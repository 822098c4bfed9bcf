import { useMemo } from 'react';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import type { Member } from '~wire/snapshot.ts';
import { type BreakdownChart, USAGE_FIGURES, USAGE_SERIES, seriesOfChart } from '~wire/usage-series.ts';
import { StackedChart } from '#web/core/components/charts/StackedChart.tsx';
import { formatStepTime } from '#web/core/components/charts/step-time.ts';
import { OTHERS_COLOR, Swatch } from '#web/core/components/charts/Swatch.tsx';
import { axisOf } from '#web/core/components/charts/usage-axis.ts';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { useZone } from '#web/core/url/display.tsx';
import { sumColumns } from '#web/lib/stack.ts';
import { CPU_UNIT_NOTE, formatBytes } from '#web/lib/text/units.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import {
  type Peak,
  type UsageRow,
  type UsageRows,
  areasOf,
  largestIn,
  peakOf,
  withGaps,
} from './usage-rows.ts';
import { useUsageScope } from './usage-scope.ts';
import { PeakMember } from './UsageRowName.tsx';

const titleOf = (chart: BreakdownChart): string =>
  chart === 'cpu' ? 'CPU' : chart === 'memory' ? 'Memory' : USAGE_FIGURES[chart].label;

/** Below this share of the member's memory, an axis up to the total would flatten the instances. */
const MIN_MEMORY_SHARE = 0.25;

const UNREAD_MARK = { shape: 'cross', color: '--color-soft' } as const;

function noteOf(chart: BreakdownChart, member: Member | null): string {
  const { memory } = member?.vitals ?? {};
  if (chart === 'cpu') return `instances only; ${CPU_UNIT_NOTE}`;
  if (chart === 'memory') return memory ? formatBytes(memory.totalBytes) : '';
  return seriesOfChart(chart)
    .map((name) => USAGE_SERIES[name].label)
    .join(' and ');
}

type UsageChartProps = {
  chart: BreakdownChart;
  usage: UsageRows;
  /** Names the instances that it lacks, wholly or in part. */
  lacking: string;
  /** Longer steps are means of the readings that exist, so only a real stop leaves them empty. */
  hasSingleReadings: boolean;
  /** The largest user at the cursor, if it has no area of its own. */
  unnamed: { name: string; value: number } | undefined;
  unread: UsageBreakdown['unread'];
  highlighted: string | null;
  cursor: TimeCursor;
};

export function UsageChart({
  chart,
  usage,
  lacking,
  hasSingleReadings,
  unnamed,
  unread,
  highlighted,
  cursor,
}: UsageChartProps) {
  const { member, nowMs } = useUsageScope();
  const { timesMs, recorded, rows } = usage;
  const zone = useZone();
  const [title, [series = 'cpuCores']] = [titleOf(chart), seriesOfChart(chart)];
  const axis = axisOf(USAGE_SERIES[series].unit);
  const { areas, peak } = useMemo(() => {
    const layers = areasOf(rows, chart);
    return {
      areas: hasSingleReadings ? withGaps(layers) : layers,
      peak: peakOf(sumColumns(layers.map(({ values }) => values))),
    };
  }, [rows, chart, hasSingleReadings]);
  const marks = useMemo(
    () =>
      unread
        .filter(({ members }) => chart !== 'memory' || members.length > 0)
        .map((period) => ({ ...period, ...UNREAD_MARK })),
    [unread, chart],
  );
  const capacity = chart === 'memory' ? (member?.vitals.memory?.totalBytes ?? 0) : 0;
  const largest: (Peak & { row: UsageRow | Pick<UsageRow, 'label' | 'color'> }) | undefined =
    unnamed && cursor.at !== null
      ? { row: { label: unnamed.name, color: OTHERS_COLOR }, value: unnamed.value, at: cursor.at }
      : largestIn(rows, chart, cursor.at);
  const awaitsRate = areas.length === 0 && chart !== 'memory' && recorded.filter(Boolean).length === 1;
  const whyEmpty = awaitsRate
    ? 'Too little history. A rate takes two readings, which are a minute apart.'
    : lacking === '' && 'No data for this time range.';
  return (
    <figure aria-label={title} className="flex min-w-0 flex-col gap-1">
      <figcaption className="flex flex-wrap items-baseline gap-x-2">
        <h2 className="font-semibold">{title}</h2>
        <span className="text-faint">{noteOf(chart, member)}</span>
      </figcaption>
      {areas.length === 0 ? (
        whyEmpty && <p className="text-soft">{whyEmpty}</p>
      ) : (
        <>
          {/* On a phone or a laptop, the table is out of view. */}
          <p aria-hidden="true" className="flex h-5 items-center gap-1.5 text-sm whitespace-nowrap">
            <span className="text-faint">{cursor.at === null ? 'Highest:' : 'Most:'}</span>
            {largest === undefined ? (
              '–'
            ) : (
              <>
                <Swatch color={largest.row.color} />
                {/* The end of a name tells an instance from its siblings, so its start is shortened. */}
                <span dir="rtl" className="one-line font-semibold">
                  <UntrustedText text={largest.row.label} />
                </span>
                {axis.format(largest.value)}
                <span className="text-faint">
                  {formatStepTime(largest.atMs ?? timesMs[largest.at] ?? nowMs, zone, nowMs)}
                </span>
                {'kind' in largest.row && (
                  <span className="one-line text-faint empty:hidden">
                    <PeakMember row={largest.row} usage={usage} peak={largest} />
                  </span>
                )}
              </>
            )}
          </p>
          <StackedChart
            {...axis}
            atLeast={Math.max(axis.atLeast, peak.value >= capacity * MIN_MEMORY_SHARE ? capacity : 0)}
            title={title}
            timesMs={timesMs}
            areas={areas}
            marks={marks}
            highlighted={highlighted}
            cursor={cursor}
            nowMs={nowMs}
          />
        </>
      )}
      {lacking !== '' && !awaitsRate && (
        <p className="text-sm wrap-anywhere text-soft">
          <UntrustedText text={lacking} />
        </p>
      )}
    </figure>
  );
}
