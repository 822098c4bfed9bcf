import type { UsageUnit } from '~wire/usage-series.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { BINARY_STEPS, type ChartData } from './chart-data.ts';

/** The minimum keeps the noise of an idle instance from filling a chart. */
const SCALES: Readonly<Record<UsageUnit, Pick<ChartData, 'atLeast' | 'increments'>>> = {
  cores: { atLeast: 0.05 },
  bytes: { atLeast: 2 ** 22, increments: BINARY_STEPS },
  bytesPerSecond: { atLeast: 2 ** 13, increments: BINARY_STEPS },
  count: { atLeast: 10 },
};

export const axisOf = (unit: UsageUnit): Pick<ChartData, 'atLeast' | 'increments' | 'format'> => ({
  ...SCALES[unit],
  format: (value) => formatUsage(unit, value),
});
