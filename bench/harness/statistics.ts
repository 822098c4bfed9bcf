export const meanOf = (samples: readonly number[]): number =>
  samples.reduce((sum, each) => sum + each, 0) / samples.length;

/** Returns the standard error of the mean, or NaN for fewer than two samples. */
export function standardErrorOf(samples: readonly number[]): number {
  const mean = meanOf(samples);
  return Math.sqrt(meanOf(samples.map((each) => (each - mean) ** 2)) / (samples.length - 1));
}
