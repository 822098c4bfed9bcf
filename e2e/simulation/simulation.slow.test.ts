import { globSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { allViolations } from './output.ts';
import { Runner } from './runner.ts';
import { loadScenario } from './scenario-file.ts';

const runner = new Runner();
afterAll(() => runner.close());

const known = globSync(`${import.meta.dirname}/known-failures/*.json`).map(loadScenario);

// A seed that fails runs with the known failures.
const scenarios = seedRange(1, 50)
  .map((seed) => scenarioOf(seed))
  .filter(
    ({ seed, setup }) => !known.some((saved) => saved.seed === seed && isDeepStrictEqual(saved.setup, setup)),
  );

test.each(scenarios)('seed $seed causes no violation', async (scenario) => {
  expect(allViolations(scenario.seed, await runner.run(scenario))).toEqual([]);
});
