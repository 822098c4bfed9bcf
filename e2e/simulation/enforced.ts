import { violationLines } from './output.ts';
import type { RunResult } from './run.ts';
import { RUN_COMPLETES } from './runner.ts';

/** The invariants that the tests enforce on every seed. The product still violates the others. */
export const ENFORCED = [
  RUN_COMPLETES,
  'every-notification-arrives',
  'advice-is-safe',
  'everything-recovers',
];

export const enforcedViolations = (seed: number, result: RunResult): string[] =>
  ENFORCED.flatMap((invariant) => violationLines(seed, result, invariant));
