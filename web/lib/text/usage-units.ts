import type { UsageUnit } from '~wire/usage-series.ts';
import { formatBytes, formatCount, formatCpu } from './units.ts';

const FORMATS: Record<UsageUnit, (value: number) => string> = {
  cores: formatCpu,
  bytes: formatBytes,
  bytesPerSecond: (value) => `${formatBytes(value)}/s`,
  count: (value) => (value < 10 ? String(Number(value.toPrecision(2))) : formatCount(Math.round(value))),
};

/** Formats a value of a usage series, such as `11 MiB/s`. */
export const formatUsage = (unit: UsageUnit, value: number): string => FORMATS[unit](value);
