import type { Version } from './baseline.ts';
import { figure } from './format.ts';
import type { BudgetCheck } from './report.ts';
import { meanOf, standardErrorOf } from './statistics.ts';

/** With three rounds, equal versions differ by this many standard errors in fewer than 1% of the runs. */
const STANDARD_ERRORS = 4;
/** Two processes also differ in ways that no round shows, such as their paths and the layout of their memory. */
const MIN_NOISE = 0.02;

/** Checks that a cost has not risen by more than the noise that its rounds show. */
export function compared(
  metric: string,
  unit: string,
  samplesOf: (version: Version) => number[],
): BudgetCheck {
  const [before, after] = [samplesOf('baseline'), samplesOf('current')];
  const ratio = meanOf(after) / meanOf(before);
  const error = Math.hypot(standardErrorOf(before), standardErrorOf(after)) / meanOf(before);
  const limit = 1 + MIN_NOISE + STANDARD_ERRORS * error;
  return {
    metric,
    budget: `at most ${limit.toFixed(2)} x ${figure(meanOf(before))} ${unit}`,
    measured: `${ratio.toFixed(2)} x, ${figure(meanOf(after))} ${unit}`,
    met: ratio <= limit,
  };
}
