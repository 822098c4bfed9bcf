import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { allViolations } from './output.ts';
import { scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { Runner } from './runner.ts';
import { loadScenario } from './scenario-file.ts';

const runner = new Runner();
afterAll(() => runner.close());

const directory = join(import.meta.dirname, 'known-failures');
const known = readdirSync(directory).map((file) => loadScenario(join(directory, file)));

// A seed that was saved without shrinking runs with the known failures.
const scenarios = seedRange(1, 50)
  .map((seed) => scenarioOf(seed))
  .filter(({ steps }) => !known.some((saved) => JSON.stringify(saved.steps) === JSON.stringify(steps)));

test.each(scenarios)('seed $seed causes no violation', async (scenario) => {
  expect(allViolations(scenario.seed, await runner.run(scenario))).toEqual([]);
});
