/** Builds the CPU and memory charts of an instance. */

import { outagesOf } from '~domain/instances/spans.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import { BINARY_STEPS, type ChartData, LIMIT, timeAxisOf } from '#web/core/components/charts/chart-data.ts';
import { formatBytes, formatCpu } from '#web/lib/text/units.ts';
import type { ChartLine } from '#web/ui/Chart.tsx';

const MIN_CPU_SCALE_CORES = 0.05;

const optional = (line: ChartLine): ChartLine[] =>
  line.values.some((value) => typeof value === 'number') ? [line] : [];

export function instanceCharts(
  series: InstanceSeries,
  spans: readonly InstanceSpan[],
): {
  timesMs: number[];
  charts: ChartData[];
} {
  const { stepMs, cpuCores, memoryBytes, memoryMaxBytes, memoryLimitBytes } = series;
  const outagesMs = outagesOf(spans).map(({ fromMs }) => fromMs);
  const { timesMs, lineOf } = timeAxisOf(series, [cpuCores, memoryBytes], outagesMs);
  const isSummarized = stepMs > MINUTE_MS;
  const filled = (label: string, values: readonly (number | null)[]): ChartLine => ({
    label,
    values: lineOf(values, MINUTE_MS),
    color: '--color-chart-1',
    filled: true,
  });
  // History from versions up to 1.6 has only the means.
  const summarized: ChartLine[] = [
    ...optional(filled('peak', memoryMaxBytes)),
    { label: 'mean', values: lineOf(memoryBytes, MINUTE_MS), color: '--color-chart-2', dash: [3, 2] },
  ];
  return {
    timesMs,
    charts: [
      {
        title: 'CPU',
        lines: [filled(isSummarized ? 'mean' : 'used', cpuCores)],
        atLeast: MIN_CPU_SCALE_CORES,
        format: formatCpu,
        note: '100% is one core',
      },
      {
        title: 'Memory',
        lines: [
          ...(isSummarized ? summarized : [filled('used', memoryBytes)]),
          ...optional({
            label: isSummarized ? 'lowest limit' : 'limit',
            values: lineOf(memoryLimitBytes, MINUTE_MS),
            ...LIMIT,
          }),
        ],
        atLeast: 2 ** 22,
        increments: BINARY_STEPS,
        format: formatBytes,
        note: null,
      },
    ],
  };
}
