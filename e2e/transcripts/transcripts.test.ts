/** Update the files with `npx vitest run --mode=full transcripts.test --update`, and read the difference. */

import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { allViolations, kindsOf } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import { EVENTS, type Event, VARIANTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

const violationsOf = (name: string): string[] =>
  JSON.parse(readFileSync(new URL(`../simulation/known-failures/${name}.json`, import.meta.url), 'utf8'))
    .violations;

async function compare(name: string, { title, scenario, knownFailure }: Event): Promise<void> {
  const result = await runner.run({ ...scenario, transcribe: true });
  await expect(`# ${title}\n\n${result.transcript}\n`).toMatchFileSnapshot(`${name}.md`);
  expect(
    result.links?.filter(({ isTrue }) => !isTrue),
    'links that show something else',
  ).toEqual([]);
  const known = knownFailure === undefined ? [] : violationsOf(knownFailure);
  expect(kindsOf(result.invariants), allViolations(scenario.seed, result).join('\n')).toEqual(known);
  expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(scenario.steps));
}

test.each(Object.entries(EVENTS))('%s reads as its transcript does', compare);

test.each(Object.entries(VARIANTS))('%s reads as its transcript does', { tags: 'slow' }, compare);
