/** Saves and loads the scenarios that violated an invariant. */

import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { harmfulKindsOf, kindsOf, violationsOf } from './output.ts';
import type { RunResult } from './run.ts';
import type { Scenario } from './scenario.ts';

/**
 * A known failure also has one line that says what the user is told, every kind of violation that it causes, and
 * those of them that are harmful.
 */
export type SavedScenario = Scenario & {
  invariant: string;
  told?: string;
  violations?: string[];
  harmful?: string[];
};

/** Returns the path of the file. */
export function saveScenario(
  directory: string,
  { seed, setup, steps }: Scenario,
  result: RunResult,
  kind: string,
): string {
  const harmful = harmfulKindsOf(result.invariants);
  const saved: SavedScenario = {
    told: violationsOf(result, kind)[0]?.message ?? '',
    violations: kindsOf(result.invariants),
    ...(harmful.length > 0 && { harmful }),
    invariant: kind.split('/')[0] ?? kind,
    seed,
    setup,
    // A step that was not possible in this run would only mislead.
    steps: steps.filter((each) => result.log.steps.some(({ step }) => isDeepStrictEqual(step, each))),
  };
  const file = join(directory, `${kind.replaceAll('/', '-')}-${seed}.json`);
  mkdirSync(directory, { recursive: true });
  writeFileSync(file, `${JSON.stringify(saved, null, 2)}\n`);
  return file;
}

export const loadScenario = (file: string): SavedScenario => JSON.parse(readFileSync(file, 'utf8'));

export const loadKnownFailures = (): SavedScenario[] =>
  globSync(`${import.meta.dirname}/known-failures/*.json`).map(loadScenario);
