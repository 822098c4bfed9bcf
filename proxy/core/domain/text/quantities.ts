/** Formats quantities, with a no-break space between the number and its unit. */

export const SPACE = '\u00a0';
const BYTE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB', 'ZiB', 'YiB'] as const;
const COUNTS = new Intl.NumberFormat('en');

/** Values at or above this limit would round to four digits. */
export const THREE_DIGITS = 999.5;

/**
 * Formats with three significant digits (`1.00`, `12.4`, `124`), so that the width is nearly constant. The
 * value must be below 999.5.
 */
const threeDigits = (value: number): string => value.toPrecision(3);

/**
 * Uses binary units and three significant digits: `12.4 GiB`, but `1022 MiB` rather than `0.998 GiB`. Small
 * values are exact: `512 B`. Negative values are shown as zero.
 */
export function formatBytes(bytes: number): string {
  const clamped = Math.max(0, bytes);
  if (Math.round(clamped) < 1024) return `${Math.round(clamped)}${SPACE}B`;
  let value = clamped;
  let unit = 0;
  while (Math.round(value) >= 1024 && unit < BYTE_UNITS.length - 1) {
    value /= 1024;
    unit += 1;
  }
  const whole = value < 1024 ? String(Math.round(value)) : COUNTS.format(Math.round(value));
  const digits = value < THREE_DIGITS ? threeDigits(value) : whole;
  return `${digits}${SPACE}${BYTE_UNITS[unit]}`;
}

/** Formats a number with thousands separators, such as `5,000`. */
export const formatCount = (count: number): string => COUNTS.format(count);

/**
 * Formats a fraction from 0 to 1 as a whole percentage. `0%` and `100%` are exact; values close to them
 * become `<1%` and `>99%`.
 */
export function formatShare(share: number): string {
  const percent = share * 100;
  if (percent > 0 && percent < 1) return '<1%';
  if (percent > 99 && percent < 100) return '>99%';
  return `${Math.round(percent)}%`;
}

/** Two decimals, like the `uptime` command. */
export const formatLoad = (load: number): string => load.toFixed(2);

/** Formats a load average as a share of the member's CPUs. Only if their number is unknown, it stays an average. */
export const formatMemberLoad = (load: number, cpus: number | null): string =>
  cpus ? formatShare(load / cpus) : formatLoad(load);

/** Formats the CPU usage or limit of an instance as `top` does: 100% is one CPU. */
export const formatCpu = (cores: number): string =>
  cores < 0.0995 && cores !== 0
    ? `${(cores * 100).toFixed(1)}%`
    : `${COUNTS.format(Math.round(cores * 100))}%`;
