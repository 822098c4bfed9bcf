import { afterAll, expect, test } from 'vitest';
import { allViolations } from './output.ts';
import { scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { Runner } from './runner.ts';

const runner = new Runner();
afterAll(() => runner.close());

test.each(seedRange(2, 50))('seed %i violates no invariant', async (seed) => {
  expect(allViolations(seed, await runner.run(scenarioOf(seed)))).toEqual([]);
});
