import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { allViolations, kindsOf } from './output.ts';
import { scenarioOf } from './generate.ts';
import { seedRange } from './options.ts';
import { Runner } from './runner.ts';

const runner = new Runner();
afterAll(() => runner.close());

const known: Readonly<Record<string, string[]>> = JSON.parse(
  readFileSync(new URL('failing-seeds.json', import.meta.url), 'utf8'),
);

test.each(seedRange(1, 50))('seed %i causes exactly its known violations', async (seed) => {
  const result = await runner.run(scenarioOf(seed));
  expect(kindsOf(result.invariants), allViolations(seed, result).join('\n')).toEqual(known[seed] ?? []);
});
