/** All hosts lose power and boot in any order, or one never returns. */

import { afterAll, expect, test } from 'vitest';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import type { Setup, Step } from '../simulation/scenario.ts';
import { EVENTS, VARIANTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

/** The seconds after which node-1, node-2 and node-3 boot. */
const powerCuts = (bootsS: number[]): Step[] =>
  bootsS.map((forS, index) => ({ kind: 'power-loss', atS: 10, members: [`node-${index + 1}`], forS }));

async function play(steps: Step[], overrides: Partial<Setup> = {}, { isChecked = true } = {}) {
  const { setup } = EVENTS['reboot']?.scenario ?? expect.unreachable();
  const result = await runner.run({ seed: 1, setup: { ...setup, ...overrides }, steps, transcribe: true });
  if (isChecked) expect(allViolations(1, result)).toEqual([]);
  const sections = result.transcript?.split(/^## /m) ?? [];
  expect(sections.filter((section) => section.startsWith('Incident:'))).toHaveLength(1);
  return (sections.find((section) => section.startsWith('Chat\n')) ?? '').split(/^- /m).slice(1);
}

test.each([
  { order: 'within 8 s', bootsS: [40, 40, 48], count: 1 },
  { order: 'with one straggler', bootsS: [40, 40, 70], count: 2 },
  { order: "with Rollcall's host in the middle", bootsS: [70, 40, 100], count: 2 },
  { order: "with Rollcall's host last", bootsS: [100, 40, 70], count: 1 },
])(
  'hosts that boot $order are one incident with the crash and the power supply',
  async ({ bootsS, count }) => {
    const chat = await play(powerCuts(bootsS));
    expect(chat).toHaveLength(count);
    expect(chat[0]).toContain('without a clean shutdown');
    expect(chat.at(-1)).toMatch(/resolved.+10 instances.+power supply/s);
  },
);

test('a message in between has the blackout if the first named only the host that is still away', async () => {
  expect(await play(powerCuts([40, 40, 200]))).toEqual([
    expect.stringContaining('node-3 is unreachable'),
    expect.stringMatching(/the cluster was down, node-3 is still unreachable/),
    expect.stringContaining('resolved'),
  ]);
});

// The silence also suppresses the incident's resolution, which the checker would fault.
test('a silence of the host that is still away does not hide the blackout', async () => {
  const silence: Step = { kind: 'silence', atS: 2, member: 'node-3', forS: 300 };
  const [first] = await play([silence, ...powerCuts([40, 40, 140])], {}, { isChecked: false });
  expect(first).toContain('the cluster went down');
});

test('the first message names the silent hosts without access to the instances', async () => {
  const chat = await play(powerCuts([45, 130, 100]), { version: 'incus-7', access: 'restricted' });
  expect(chat).toEqual([
    expect.stringContaining('node-2 and node-3 do not respond'),
    expect.stringContaining('power supply'),
  ]);
});

test.each([
  ['is no member', powerCuts([45, 130, 100]), { runsOn: undefined }],
  [
    'shut down cleanly',
    [45, 130, 100].map((forS, index): Step => ({
      kind: 'reboot',
      atS: 10,
      member: `node-${index + 1}`,
      forS,
    })),
    {},
  ],
])("the advice about the network stays if Rollcall's host %s", async (_host, steps, setup) => {
  const chat = await play(steps, setup);
  expect(chat).toHaveLength(3);
  expect(chat[0]).toContain("Check the network from Rollcall's host");
  expect(chat.join()).not.toMatch(/uncleanly|clean shutdown/);
});

test('the removal of a dead host warns of a loss without access to the instances', async () => {
  const { steps } = VARIANTS['host-dies']?.scenario ?? expect.unreachable();
  expect(await play([...steps], { version: 'incus-7', access: 'restricted' })).toEqual([
    expect.stringContaining('node-3 is unreachable'),
    expect.stringMatching(/was removed.+Recreate any that were on node-3/s),
  ]);
});
