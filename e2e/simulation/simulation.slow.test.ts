import { isDeepStrictEqual } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { LAST_TESTED_SEED, scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { allViolations } from './output.ts';
import { Runner } from './runner.ts';
import { loadKnownFailures } from './scenario-file.ts';

const runner = new Runner();
afterAll(() => runner.close());

const known = loadKnownFailures();

// A seed that fails runs with the known failures.
const scenarios = seedRange(1, LAST_TESTED_SEED)
  .map((seed) => scenarioOf(seed))
  .filter(
    ({ seed, setup }) => !known.some((saved) => saved.seed === seed && isDeepStrictEqual(saved.setup, setup)),
  );

test.each(scenarios)('seed $seed causes no violation', async (scenario) => {
  expect(allViolations(scenario.seed, await runner.run(scenario))).toEqual([]);
});
