/** Update the files with `npx vitest run --project unit transcripts.test --update`, and read the difference. */

import { afterAll, expect, test } from 'vitest';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import { EVENTS, type Event, VARIANTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

async function compare(name: string, { title, scenario }: Event): Promise<void> {
  const result = await runner.run({ ...scenario, transcribe: true });
  await expect(`# ${title}\n\n${result.transcript}\n`).toMatchFileSnapshot(`${name}.md`);
  expect(allViolations(scenario.seed, result)).toEqual([]);
  expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(scenario.steps));
}

test.each(Object.entries(EVENTS))('%s reads as its transcript does', compare);

test.each(Object.entries(VARIANTS))('%s reads as its transcript does', { tags: 'slow' }, compare);
