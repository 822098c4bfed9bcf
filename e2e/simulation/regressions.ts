/** Decides whether new seeds show anything worse than the known failures. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type SavedScenario, loadScenario } from './scenario-file.ts';

export function loadKnownFailures(): SavedScenario[] {
  const directory = join(import.meta.dirname, 'known-failures');
  return readdirSync(directory).map((file) => loadScenario(join(directory, file)));
}

/** `runs` has the kinds of violation of each run. Returns one line for each reason to fail. */
export function findRegressions(
  runs: readonly string[][],
  known: readonly string[],
  allowedPercent: number,
): string[] {
  const percent = (100 * runs.filter((kinds) => kinds.length > 0).length) / runs.length;
  return [
    ...[...new Set(runs.flat())]
      .filter((kind) => !known.includes(kind))
      .map((kind) => `No known failure has ${kind}.`),
    ...(percent > allowedPercent
      ? [`${percent.toFixed(1)}% of the runs failed, more than ${allowedPercent}%.`]
      : []),
  ];
}
