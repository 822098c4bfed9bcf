/** Decides whether a batch of new seeds passes. */

import { readFileSync } from 'node:fs';
import { worstHarm } from './check/harm.ts';
import { RUN_COMPLETES } from './runner.ts';

/** How often a batch may fail by chance at the documented rate. */
const FALSE_ALARM_SHARE = 0.01;

/** Returns the percentage of runs of class (a). It is read from the manual, so that the two cannot differ. */
export function documentedPercent(): number {
  const manual = readFileSync(new URL('../../docs/problems.md', import.meta.url), 'utf8');
  const percent = Number(/([\d.]+)%, it showed OK/.exec(manual)?.[1]);
  if (percent > 0 && percent < 100) return percent;
  throw new Error(
    'docs/problems.md: the rate of class (a) is missing. Write "N%, it showed OK", with N above 0.',
  );
}

/** Returns the highest count that chance explains, from the binomial distribution. */
function limitOf(runs: number, share: number): number {
  // The first probabilities of a large batch would underflow without logarithms.
  let logProbability = runs * Math.log(1 - share);
  let cumulative = 0;
  for (let count = 0; count < runs; count += 1) {
    cumulative += Math.exp(logProbability);
    if (cumulative >= 1 - FALSE_ALARM_SHARE) return count;
    logProbability += Math.log(((runs - count) * share) / ((count + 1) * (1 - share)));
  }
  return runs;
}

/** `runs` has the kinds of violation of each run. Returns one line for each reason to fail. */
export function findRegressions(
  runs: readonly string[][],
  allowedPercent: number,
  missedPercent: number,
): string[] {
  const percent = (100 * runs.filter((kinds) => kinds.length > 0).length) / runs.length;
  const missed = runs.filter((kinds) => worstHarm(kinds) === 'a').length;
  const limit = limitOf(runs.length, missedPercent / 100);
  return [
    runs.flat().includes(RUN_COMPLETES) && 'A run did not complete.',
    missed > limit &&
      `Runs of class (a): ${missed}. The documented ${missedPercent}% explains at most ${limit}.`,
    percent > allowedPercent && `${percent.toFixed(1)}% of the runs failed, more than ${allowedPercent}%.`,
  ].filter((line) => line !== false);
}
