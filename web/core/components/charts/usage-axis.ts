import { NOISE_LEVELS, type UsageUnit } from '~wire/usage-series.ts';
import { formatUsage } from '#web/lib/text/usage-units.ts';
import { BINARY_STEPS, type ChartData } from './chart-data.ts';

export const axisOf = (unit: UsageUnit): Pick<ChartData, 'atLeast' | 'increments' | 'format'> => ({
  atLeast: NOISE_LEVELS[unit],
  ...((unit === 'bytes' || unit === 'bytesPerSecond') && { increments: BINARY_STEPS }),
  format: (value) => formatUsage(unit, value),
});
