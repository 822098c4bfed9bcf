import { globSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { allViolations } from './output.ts';
import { scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { Runner } from './runner.ts';
import { loadScenario } from './scenario-file.ts';

const runner = new Runner();
afterAll(() => runner.close());

test.each(seedRange(5, 50))('seed %i violates no invariant', async (seed) => {
  expect(allViolations(seed, await runner.run(scenarioOf(seed)))).toEqual([]);
});

test.each(globSync('own-host/*.json', { cwd: import.meta.dirname }))(
  '%s violates no invariant',
  async (file) => {
    const saved = loadScenario(join(import.meta.dirname, file));
    const result = await runner.run(saved);
    expect(allViolations(saved.seed, result)).toEqual([]);
    expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(saved.steps));
    expect(result.invariants.find(({ invariant }) => invariant === saved.invariant)?.applied).toBeGreaterThan(
      0,
    );
  },
);
