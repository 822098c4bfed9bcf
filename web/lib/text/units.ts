/** The units of the pages. Those that reports use too are defined in the proxy. */

import { formatDuration } from '~domain/text/duration.ts';
import { SPACE, THREE_DIGITS, formatCount, formatLoad } from '~domain/text/quantities.ts';

export {
  formatBytes,
  formatCount,
  formatCpu,
  formatMemberLoad,
  formatShare,
} from '~domain/text/quantities.ts';

/** Explains the unit of `formatCpu`. */
export const CPU_UNIT_NOTE = '100% is one CPU';

/** Counts logical CPUs, as `limits.cpu` does. */
export const formatCpuCount = (cpus: number): string => `${formatCount(cpus)} ${cpus === 1 ? 'CPU' : 'CPUs'}`;

/** Explains the unit of `formatMemberLoad`. */
export const describeLoadUnit = (cpus: number | null): string =>
  cpus ? `100% is ${formatCpuCount(cpus)}` : 'load average';

/** The server's own figures behind a load, for a tooltip. */
export const describeLoadAverages = (loads: readonly number[], cpus: number | null): string =>
  `Load average ${loads.map(formatLoad).join(', ')} over 1, 5 and 15 min${cpus ? `, on ${formatCpuCount(cpus)}` : ''}`;

/** Formats a frequency, such as `800 MHz` or `3.40 GHz`. */
export const formatMegahertz = (megahertz: number): string =>
  megahertz < THREE_DIGITS
    ? `${Math.round(megahertz)}${SPACE}MHz`
    : `${(megahertz / 1000).toFixed(2)}${SPACE}GHz`;

/**
 * Formats a link speed, such as `100 Mbit/s` or `2.5 Gbit/s`. Link speeds are round numbers, so no rounding
 * is needed.
 */
export const formatMegabits = (megabits: number): string =>
  megabits < 1000 ? `${megabits}${SPACE}Mbit/s` : `${megabits / 1000}${SPACE}Gbit/s`;

export const formatUptime = (seconds: number): string => formatDuration(seconds * 1000);
