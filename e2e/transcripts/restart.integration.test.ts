/** An instance's outage has one length in all views, wherever a restart of Rollcall falls in it. */

import { afterAll, expect, test } from 'vitest';
import { LENGTH } from '../simulation/check/invariants/instance-views-agree.ts';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import type { Step } from '../simulation/scenario.ts';
import { EVENTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

const DOWNTIME = new RegExp(
  `(?:down for|stopped for|downtime of|\\|) ((?:up to |at least )?${LENGTH}(?: to ${LENGTH})?)`,
  'g',
);

/** Returns the transcript. */
async function play(steps: Step[]): Promise<string> {
  const base = EVENTS['container-crash']?.scenario;
  if (base === undefined) throw new Error('The event "container-crash" is missing.');
  const result = await runner.run({ ...base, steps, transcribe: true });
  expect(allViolations(base.seed, result)).toEqual([]);
  return result.transcript ?? '';
}

function distinctLengths(transcript: string): (string | undefined)[] {
  const lengths = Array.from(transcript.matchAll(DOWNTIME), ([, length]) => length);
  // The message, the title, the summary, the lane, the timeline and the instance's page.
  expect(lengths.length).toBeGreaterThanOrEqual(6);
  return [...new Set(lengths)];
}

const CRASH: Step = { kind: 'instance-dies', atS: 10, instance: 'redis', forS: 199 };

test.each([
  { part: 'start', atS: 5, forS: 75, isRange: true },
  { part: 'middle', atS: 60, forS: 70, isRange: false },
  { part: 'end', atS: 139, forS: 90, isRange: false },
])('states one length if Rollcall misses the $part of the outage', async ({ atS, forS, isRange }) => {
  const transcript = await play([CRASH, { kind: 'restart-rollcall', atS, clean: true, forS }]);
  expect(distinctLengths(transcript)).toEqual([isRange ? expect.stringContaining(' to ') : '3 min 20 s']);
});

test('states one range if the instance has run while Rollcall has not', async () => {
  const transcript = await play([
    CRASH,
    { kind: 'restart-rollcall', atS: 60, clean: true, forS: 70 },
    { kind: 'start', atS: 70, instance: 'redis' },
    { kind: 'instance-dies', atS: 120, instance: 'redis', forS: 89 },
  ]);
  expect(distinctLengths(transcript)).toEqual([expect.stringMatching(/^\d+ s to 3 min/)]);
});
