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

/** `report` is null if the test runner crashed or was stopped. */
export type RunnerResult = { exitCode: number; report: Report | null };

type EmptyRunRules = {
  /** Set if a dependency is known to be missing. */
  maySkipAll: boolean;
  /** Set if the tests were selected by the changed files. */
  maySelectNone: boolean;
};

/** Counts a crash, a load error or an unexpectedly empty run as one failure. */
export function summarizeRun({ exitCode, report }: RunnerResult, rules: EmptyRunRules): Report {
  const { totals, failed, skipped } = report ?? { totals: NONE, failed: [], skipped: [] };
  const problem = problemOf(exitCode, report?.totals, rules);
  if (problem === undefined) return { totals, failed, skipped };
  return { totals: { ...totals, failed: totals.failed + 1 }, failed: [...failed, problem], skipped };
}

function problemOf(
  exitCode: number,
  totals: Totals | undefined,
  { maySkipAll, maySelectNone }: EmptyRunRules,
): string | undefined {
  if (totals === undefined) return `the test runner exited with code ${exitCode} and no report`;
  if (exitCode !== 0 && totals.failed === 0) return `the test runner exited with code ${exitCode}`;
  const ranNothing = totals.passed + totals.failed === 0;
  if (ranNothing && !maySelectNone && !(maySkipAll && totals.skipped > 0)) return 'no tests were run';
  return undefined;
}
