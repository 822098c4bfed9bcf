import { afterAll, expect, test } from 'vitest';
import { enforcedViolations } from './enforced.ts';
import { scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { Runner } from './runner.ts';

const runner = new Runner();
afterAll(() => runner.close());

test.each(seedRange(13, 50))('seed %i violates no enforced invariant', async (seed) => {
  expect(enforcedViolations(seed, await runner.run(scenarioOf(seed)))).toEqual([]);
});
