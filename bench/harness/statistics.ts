export type Spread = { median: number; min: number; max: number; count: number };

/** Returns the quantile `q` (0 to 1) with linear interpolation, or NaN if there are no samples. */
export function quantile(samples: readonly number[], q: number): number {
  const sorted = samples.toSorted((a, b) => a - b);
  const position = (sorted.length - 1) * q;
  const below = sorted[Math.floor(position)] ?? Number.NaN;
  const above = sorted[Math.ceil(position)] ?? Number.NaN;
  return below + (above - below) * (position - Math.floor(position));
}

export const median = (samples: readonly number[]): number => quantile(samples, 0.5);

export function spreadOf(samples: readonly number[]): Spread {
  return {
    median: median(samples),
    min: quantile(samples, 0),
    max: quantile(samples, 1),
    count: samples.length,
  };
}

/**
 * Divides two interleaved series round by round, which cancels out temporary slowdowns of the machine. Throws
 * if their lengths differ.
 */
export function ratios(of: readonly number[], to: readonly number[]): number[] {
  if (of.length !== to.length) throw new RangeError(`${of.length} rounds of one, ${to.length} of the other`);
  return of.map((value, round) => value / (to[round] ?? Number.NaN));
}
