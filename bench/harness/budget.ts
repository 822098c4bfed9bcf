import type { Version } from './baseline.ts';
import { figure } from './format.ts';
import type { BudgetCheck } from './report.ts';
import { meanOf, standardErrorOf } from './statistics.ts';

/** With three rounds, equal versions differ by this many standard errors in fewer than 1% of the runs. */
const STANDARD_ERRORS = 4;
/** Two processes also differ in ways that no round shows, such as their paths and the layout of their memory. */
const MIN_NOISE = 0.02;
/** No amount of noise excuses a larger rise. */
const MAX_RATIO = 1.2;

/** `isClear` is false while noise could put the ratio on either side of its cap. */
export type Comparison = BudgetCheck & { isClear: boolean };

/** Checks that a cost has risen neither by more than the noise that its rounds show, nor beyond `maxRatio`. */
export function compared(
  metric: string,
  unit: string,
  samplesOf: (version: Version) => number[],
  maxRatio = MAX_RATIO,
  acceptedRatio = 1 + MIN_NOISE,
): Comparison {
  const [before, after] = [samplesOf('baseline'), samplesOf('current')];
  const ratio = meanOf(after) / meanOf(before);
  const error = Math.hypot(standardErrorOf(before), standardErrorOf(after)) / meanOf(before);
  const noise = STANDARD_ERRORS * error;
  const limit = Math.min(maxRatio, acceptedRatio + noise);
  const isClear = Math.abs(ratio - maxRatio) >= noise;
  return {
    metric,
    budget: `at most ${limit.toFixed(2)} x ${figure(meanOf(before))} ${unit}`,
    measured: `${ratio.toFixed(2)} x, ${figure(meanOf(after))} ${unit} (${after.length} rounds${isClear ? '' : ', noisy'})`,
    met: ratio <= limit,
    isClear,
  };
}

/** Checks a cost that may rise up to `maxRatio`, however steady it is. */
export const withinRatio = (
  metric: string,
  unit: string,
  samplesOf: (version: Version) => number[],
  maxRatio: number,
): Comparison => compared(metric, unit, samplesOf, maxRatio, maxRatio);
