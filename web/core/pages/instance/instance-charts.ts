/** Builds the CPU and memory charts of an instance. */

import { outagesOf } from '~domain/instances/spans.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceSpan } from '~wire/instance-history.ts';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import { formatBytes, formatCpu } from '../../../lib/text/units.ts';
import { BINARY_STEPS, type ChartData, timeAxisOf } from '../../components/charts/chart-data.ts';

const MIN_CPU_SCALE_CORES = 0.05;

export function instanceCharts(
  series: InstanceSeries,
  spans: readonly InstanceSpan[],
): {
  timesMs: number[];
  charts: ChartData[];
} {
  const { cpuCores, memoryBytes } = series;
  const outagesMs = outagesOf(spans).map(({ fromMs }) => fromMs);
  const { timesMs, lineOf } = timeAxisOf(series, [cpuCores, memoryBytes], outagesMs);
  const lines = (values: readonly (number | null)[]): ChartData['lines'] => [
    { label: 'used', values: lineOf(values, MINUTE_MS), color: '--color-chart-1', filled: true },
  ];
  return {
    timesMs,
    charts: [
      {
        title: 'CPU',
        lines: lines(cpuCores),
        atLeast: MIN_CPU_SCALE_CORES,
        format: formatCpu,
        note: '100% is one core',
      },
      {
        title: 'Memory',
        lines: lines(memoryBytes),
        atLeast: 2 ** 22,
        increments: BINARY_STEPS,
        format: formatBytes,
        note: null,
      },
    ],
  };
}
