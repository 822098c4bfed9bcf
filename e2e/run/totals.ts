import type { Totals, Report } from './reports.ts';

export const NONE: Totals = { passed: 0, failed: 0, skipped: 0 };

export function add(all: readonly Totals[]): Totals {
  return all.reduce(
    (sum, one) => ({
      passed: sum.passed + one.passed,
      failed: sum.failed + one.failed,
      skipped: sum.skipped + one.skipped,
    }),
    NONE,
  );
}

/** CI parses this line. */
export function formatTotals({ passed, failed, skipped }: Totals): string {
  return `${passed} passed, ${failed} failed, ${skipped} skipped`;
}

/** `report` is null if the test runner crashed or was stopped. */
export type RunnerResult = { exitCode: number; report: Report | null };

/**
 * Counts a crash, a load error or an empty run as one failure. `maySkipAll` allows every test to be skipped
 * when a dependency is known to be missing.
 */
export function summarizeRun({ exitCode, report }: RunnerResult, maySkipAll: boolean): Report {
  const { totals, failed } = report ?? { totals: NONE, failed: [] };
  const problem = problemOf(exitCode, report?.totals, maySkipAll);
  if (problem === undefined) return { totals, failed };
  return { totals: { ...totals, failed: totals.failed + 1 }, failed: [...failed, problem] };
}

function problemOf(exitCode: number, totals: Totals | undefined, maySkipAll: boolean): string | undefined {
  if (totals === undefined) return `the test runner exited with code ${exitCode} and no report`;
  if (exitCode !== 0 && totals.failed === 0) return `the test runner exited with code ${exitCode}`;
  const ranNothing = totals.passed + totals.failed === 0;
  if (ranNothing && !(maySkipAll && totals.skipped > 0)) return 'no tests were run';
  return undefined;
}
