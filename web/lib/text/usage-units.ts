import type { UsageUnit } from '~wire/usage-series.ts';
import { formatBytes, formatCount, formatCpu } from './units.ts';

const FORMATS: Record<UsageUnit, (value: number) => string> = {
  cores: formatCpu,
  bytes: formatBytes,
  bytesPerSecond: (value) => `${formatBytes(value)}/s`,
  // The mean over a stored step has a fraction.
  count: (value) => formatCount(Math.round(value)),
};

/** Formats a value of a usage series, such as `11 MiB/s`. */
export const formatUsage = (unit: UsageUnit, value: number): string => FORMATS[unit](value);
