/**
 * Removes steps for as long as the run still fails, first in large chunks and then one by one. No single step
 * of the result can be removed.
 */
export async function shrink<T>(steps: T[], fails: (steps: T[]) => Promise<boolean>): Promise<T[]> {
  for (let size = Math.ceil(steps.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let start = 0; start < steps.length; start += size) {
      const fewer = steps.toSpliced(start, size);
      if (await fails(fewer)) return shrink(fewer, fails);
    }
  }
  return steps;
}
