import type { UnsizedPool } from '~wire/instance-usage.ts';
import { FIGURE_SERIES, type UsageSeries, seriesOfFigure } from '~wire/usage-series.ts';
import { UnsizedPoolsNote } from '#web/core/components/instances/UnsizedPoolsNote.tsx';
import { PROXY_NOTE } from '#web/lib/text/proxy-traffic.ts';
import type { InstanceChart } from './instance-charts.ts';

/** What keeps the server from measuring an instance. */
export type Unmeasured = { isOnZfs: boolean; hasProxy: boolean; unsizedPools: readonly UnsizedPool[] };

function reasonOf(
  { figure }: InstanceChart,
  { isOnZfs, unsizedPools }: Unmeasured,
): 'zfs' | 'pool' | 'unknown' {
  const names = figure === undefined ? [] : seriesOfFigure(figure);
  const sources = names.map((name): UsageSeries['source'] => FIGURE_SERIES[name].source);
  if (isOnZfs && sources.some((source) => typeof source === 'object' && source.per === 'disk')) return 'zfs';
  return unsizedPools.length > 0 && sources.includes('volume') ? 'pool' : 'unknown';
}

const titlesOf = (charts: readonly InstanceChart[]): string => charts.map(({ title }) => title).join(', ');

/** Says why each of these charts has no data. */
export function MissingCharts({
  charts,
  unmeasured,
}: {
  charts: readonly InstanceChart[];
  unmeasured: Unmeasured;
}) {
  const { zfs, pool, unknown } = Object.groupBy(charts, (chart) => reasonOf(chart, unmeasured));
  return (
    <>
      {unknown && <p>{titlesOf(unknown)}: no data for this time range.</p>}
      {zfs && <p>{titlesOf(zfs)}: not measured on ZFS.</p>}
      {unmeasured.hasProxy && <p>{PROXY_NOTE}</p>}
      {pool && <UnsizedPoolsNote pools={unmeasured.unsizedPools} />}
    </>
  );
}
