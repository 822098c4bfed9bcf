/** An evacuation excuses a stopped instance only until the restore is overdue. */

import { afterAll, expect, test } from 'vitest';
import { allViolations } from './output.ts';
import { Runner } from './runner.ts';
import type { Setup, Step } from './scenario.ts';

const runner = new Runner();
afterAll(() => runner.close());

/** The longest scenario simulates more than an hour. */
const LONG = { timeout: 600_000 };

const SETUP: Setup = {
  version: 'lxd-5.21',
  access: 'viewer',
  members: 3,
  healing: false,
  instances: [
    {
      id: 'db',
      project: 'default',
      member: 'node-2',
      type: 'container',
      storage: 'local',
      autostart: true,
      watch: true,
    },
  ],
};

const evacuation = (forS: number): Step => ({
  kind: 'evacuate',
  atS: 10,
  member: 'node-2',
  forS,
  fails: null,
});
const REBOOT: Step = { kind: 'reboot', atS: 40, member: 'node-2', forS: 40 };
const stopped = (atS: number, clean: boolean): Step => ({ kind: 'restart-rollcall', atS, clean, forS: 20 });

/** Returns the chat messages, with the minute of the run in which each was sent. */
async function chatOf(steps: Step[], setup: Partial<Setup> = {}): Promise<object[]> {
  const result = await runner.run({ seed: 1, setup: { ...SETUP, ...setup }, steps });
  expect(result.log.steps.map(({ step }) => step)).toEqual(expect.arrayContaining(steps));
  expect(allViolations(1, result)).toEqual([]);
  return result.messages.flat().map(({ kind, title, atMs }) => ({
    kind,
    title,
    minute: Math.floor((atMs - result.startedAtMs) / 60_000),
  }));
}

const requestIn = (minute: number): object[] => [
  { kind: 'began', minute, title: expect.stringMatching(/node-2.*\bdb\b/) },
  { kind: 'ended' },
];

test(
  'one message asks for the restore after a reboot, although Rollcall restarts before and after it',
  LONG,
  async () => {
    const steps = [evacuation(1200), REBOOT, stopped(500, true), stopped(1080, false)];
    expect(await chatOf(steps)).toMatchObject(requestIn(16));
  },
);

test('no message asks for the restore of a silenced member', LONG, async () => {
  const silence: Step = { kind: 'silence', atS: 60, member: 'node-2', forS: 1140 };
  expect(await chatOf([evacuation(1080), REBOOT, silence])).toEqual([]);
});

test(
  'one message asks for the restore an hour after an evacuation that Rollcall has missed',
  LONG,
  async () => {
    expect(await chatOf([stopped(5, true), evacuation(3720)])).toMatchObject(requestIn(60));
  },
);
