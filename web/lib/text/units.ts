/** The units of the pages. Those that reports use too are defined in the proxy. */

import { formatDuration } from '~domain/text/duration.ts';
import { SPACE, THREE_DIGITS } from '~domain/text/quantities.ts';

export { formatBytes, formatCount, formatCpu, formatLoad, formatShare } from '~domain/text/quantities.ts';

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
