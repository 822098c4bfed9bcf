/** Builds the CPU and memory charts of an instance. */
import { MAX_MISSED_POLLS } from '~domain/freshness.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { InstanceSeries } from '~wire/instance-usage.ts';
import { BINARY_STEPS, type ChartData, bridgeGaps } from '../../components/charts/chart-data.ts';
import { formatBytes, formatCpu } from '../../../lib/text/units.ts';

const MIN_CPU_SCALE_CORES = 0.05;

export function instanceCharts({ fromMs, stepMs, cpuCores, memoryBytes }: InstanceSeries): {
  timesMs: number[];
  charts: ChartData[];
} {
  // Draw the line across missing samples until the last sample would count as stale.
  const maxGap = Math.ceil((MAX_MISSED_POLLS * MINUTE_MS) / stepMs) - 1;
  const lines = (values: readonly (number | null)[]): ChartData['lines'] => [
    { label: 'used', values: bridgeGaps(values, maxGap), color: '--color-chart-1', filled: true },
  ];
  return {
    timesMs: cpuCores.map((_value, index) => fromMs + index * stepMs),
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
