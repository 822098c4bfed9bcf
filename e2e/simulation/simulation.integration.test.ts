import { globSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Violation } from './checker.ts';
import { scenarioOf } from './generate.ts';
import { allViolations, harmfulKindsOf, kindsOf, violationsOf } from './output.ts';
import { RUN_COMPLETES, Runner } from './runner.ts';
import { loadScenario } from './scenario-file.ts';
import type { Scenario } from './scenario.ts';

const runner = new Runner();
afterAll(() => runner.close());

const filesIn = (directory: string): string[] =>
  globSync(`${directory}/*.json`, { cwd: import.meta.dirname });

async function replay(file: string): Promise<Violation[]> {
  const saved = loadScenario(join(import.meta.dirname, file));
  const result = await runner.run(saved);
  expect(violationsOf(result, RUN_COMPLETES)).toEqual([]);
  expect(result.invariants.map(({ invariant }) => invariant)).toContain(saved.invariant);
  return violationsOf(result, saved.invariant);
}

test('gives the same result in a new thread and in a used one', { tags: 'slow' }, async () => {
  const scenario: Scenario = {
    ...scenarioOf(1, { setup: { members: 3, access: 'admin', healing: false } }),
    steps: [
      { atS: 5, kind: 'crash', member: 'node-2', forS: 50 },
      { atS: 30, kind: 'acknowledge' },
      { atS: 35, kind: 'restart-rollcall', clean: false, forS: 5 },
      { atS: 45, kind: 'receiver-down', forS: 10 },
      { atS: 50, kind: 'silence', member: 'node-1', forS: 10 },
      { atS: 90, kind: 'maintenance', members: ['node-3'], rebootS: 10 },
    ],
  };
  const first = await runner.run(scenario);
  expect(first.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(scenario.steps));
  expect(first.invariants).toHaveLength(21);
  expect(await runner.run(scenario)).toEqual(first);
});

test('gives each of two overlapping calls its own result', { tags: 'slow' }, async () => {
  const base = scenarioOf(1, { setup: { members: 3, access: 'admin', healing: false } });
  const steps = ['node-2', 'node-3'].map((member) => ({ atS: 5, kind: 'crash', member, forS: 10 }) as const);
  const results = await Promise.all(steps.map((step) => runner.run({ ...base, steps: [step] })));
  for (const [index, { log }] of results.entries())
    expect(log.steps.map(({ step }) => step)).toContainEqual(steps[index]);
});

test.each(filesIn('regressions'))('%s no longer violates its invariant', async (file) => {
  expect(await replay(file)).toEqual([]);
});

async function violatesNothing(file: string): Promise<void> {
  const saved = loadScenario(join(import.meta.dirname, file));
  const result = await runner.run(saved);
  expect(allViolations(saved.seed, result)).toEqual([]);
  expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(saved.steps));
  expect(result.invariants.find(({ invariant }) => invariant === saved.invariant)?.applied).toBeGreaterThan(
    0,
  );
}

test.each(filesIn('{outages,own-host}'))('%s violates no invariant', violatesNothing);

test.each(filesIn('overlaps'))('%s violates no invariant', { tags: 'slow' }, violatesNothing);

// A fix fails this test, and so does any other violation. Move a fixed scenario to `overlaps`.
for (const file of filesIn('known-failures')) {
  test(`${file} causes exactly its known violations`, { tags: 'slow' }, async () => {
    const saved = loadScenario(join(import.meta.dirname, file));
    const result = await runner.run(saved);
    expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(saved.steps));
    expect(saved.violations?.length).toBeGreaterThan(0);
    expect(kindsOf(result.invariants), allViolations(saved.seed, result).join('\n')).toEqual(
      saved.violations,
    );
    expect(harmfulKindsOf(result.invariants)).toEqual(saved.harmful ?? []);
  });
}
