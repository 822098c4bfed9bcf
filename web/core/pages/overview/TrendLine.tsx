import { useQuery } from '@tanstack/react-query';
import { MIN_LOAD_SCALE, type TrendRange, describeTrendPeriod, trendLine } from '~domain/trend-ranges.ts';
import type { Trends } from '~wire/trends.ts';
import { trendsQuery } from '#web/core/api/overview.ts';
import { Sparkline } from '#web/core/components/charts/Sparkline.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { formatCount, formatShare } from '#web/lib/text/units.ts';

export type TrendLineProps = {
  cluster: string;
  trend: Exclude<keyof Trends, 'fromMs' | 'stepMs'>;
  /** Ends the line, because the history has only completed steps. Null if it is unknown. */
  current: number | null;
  range: TrendRange;
  /** The start of the history, at which the line begins. */
  firstMs: number | null;
  nowMs: number;
};

/** One figure over time. All lines share one request. */
export function TrendLine({ cluster, trend, current, range: name, firstMs, nowMs }: TrendLineProps) {
  const { data, isError } = useQuery(trendsQuery(cluster, useAt(), name));
  if (data === undefined)
    return isError && <p className="text-sm text-faint">The history could not be loaded.</p>;
  const values = trendLine(data, data[trend], { current, firstMs, nowMs });
  const known = values.filter((value) => value !== null);
  const format = (value: number): string =>
    trend === 'runningInstances' ? formatCount(Math.round(value)) : formatShare(value);
  const range = `${format(Math.min(...known))} to ${format(Math.max(...known))}`;
  const summary =
    known.length === 0 ? 'no data' : known.length < values.length ? `${range}, with gaps` : range;
  return (
    <Sparkline
      values={values}
      atLeast={trend === 'load' ? MIN_LOAD_SCALE : 1}
      label={`Last ${describeTrendPeriod(firstMs, nowMs)}: ${summary}`}
      className="size-full"
    />
  );
}
