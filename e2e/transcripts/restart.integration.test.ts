/** An instance's outage has one length in all views, wherever a restart of Rollcall falls in it. */

import { afterAll, expect, test } from 'vitest';
import { LENGTH } from '../simulation/check/invariants/instance-views-agree.ts';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import { EVENTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

const DOWNTIME = new RegExp(
  `(?:down for|stopped for|downtime of|\\|) ((?:up to |at least )?${LENGTH}(?: to ${LENGTH})?)`,
  'g',
);

test.each([
  { part: 'start', atS: 5, forS: 75, isRange: true },
  { part: 'middle', atS: 60, forS: 70, isRange: false },
  { part: 'end', atS: 139, forS: 90, isRange: false },
])('states one length if Rollcall misses the $part of the outage', async ({ atS, forS, isRange }) => {
  const base = EVENTS['container-crash']?.scenario;
  if (base === undefined) throw new Error('The event "container-crash" is missing.');
  const result = await runner.run({
    ...base,
    steps: [
      { kind: 'instance-dies', atS: 10, instance: 'redis', forS: 199 },
      { kind: 'restart-rollcall', atS, clean: true, forS },
    ],
    transcribe: true,
  });
  const lengths = Array.from(result.transcript?.matchAll(DOWNTIME) ?? [], ([, length]) => length);
  // The message, the title, the summary, the lane, the timeline and the instance's page.
  expect(lengths.length).toBeGreaterThanOrEqual(6);
  expect([...new Set(lengths)]).toEqual([isRange ? expect.stringContaining(' to ') : '3 min 20 s']);
  expect(allViolations(base.seed, result)).toEqual([]);
});
