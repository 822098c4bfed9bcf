/** What must be reported although an upgrade is in progress, and what must not. */

import { afterAll, describe, expect, test } from 'vitest';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import type { Setup, Step } from '../simulation/scenario.ts';
import { EVENTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

const INCUS = { version: 'incus-7', access: 'admin' } as const;
/** node-3 is upgraded by 20 s and node-2 by 40 s. node-1 is held back. */
const heldBack = (holdS: number, keepsSchema = false): Step => ({
  kind: 'upgrade',
  atS: 10,
  first: 'node-3',
  downS: 6,
  pauseS: 14,
  holdS,
  ...(keepsSchema && { keepsSchema }),
});

/** Returns the chat, with the seconds since the start of the run. */
async function chatOf(steps: Step[], overrides: Partial<Setup> = {}, { isChecked = true } = {}) {
  const { setup } = EVENTS['upgrade']?.scenario ?? expect.unreachable();
  const result = await runner.run({ seed: 1, setup: { ...setup, ...overrides }, steps, transcribe: true });
  if (isChecked) expect(allViolations(1, result)).toEqual([]);
  const chat = result.transcript?.split(/^## /m).find((section) => section.startsWith('Chat\n')) ?? '';
  return Array.from(
    chat.matchAll(/^- `(\d+):(\d+):(\d+)` \*\*(.+)\*\*\n {2}- (.+)$/gm),
    ([, hour, minute, second, title = '', text = '']) => ({
      atS: (Number(hour) - 9) * 3600 + Number(minute) * 60 + Number(second),
      title,
      text,
    }),
  );
}

describe.each([
  ['LXD', {}, false],
  ['Incus with a new schema', INCUS, false],
  ['Incus with the same schema', INCUS, true],
] as const)('during an upgrade of %s', (_server, setup, keepsSchema) => {
  test.each([
    ['an upgraded host', 'node-2', {}],
    ['the last outdated host', 'node-1', { runsOn: undefined }],
  ])('%s that falls silent is reported with the usual delay', async (_host, member, place) => {
    const powerCut: Step = { kind: 'power-loss', atS: 55, members: [member], forS: 60 };
    const chat = await chatOf([heldBack(90, keepsSchema), powerCut], { ...setup, ...place });
    const message = chat.find(({ text }) => text.includes(`No response from ${member}`));
    expect(message?.atS).toBeLessThanOrEqual(55 + 25);
  });

  test('an instance that stops on a Blocked member is reported with the usual delay', async () => {
    const crash: Step = { kind: 'instance-dies', atS: 55, instance: 'redis', forS: 60 };
    const chat = await chatOf([heldBack(90, keepsSchema), crash], setup);
    expect(chat.find(({ title }) => title.includes('shop/redis stopped'))?.atS).toBeLessThanOrEqual(55 + 25);
  });
});

const crashes = (members: string[], atS: number, forS: number): Step[] =>
  members.map((member) => ({ kind: 'crash', member, atS, forS }));

// The start of a crash cannot be told from that of the waiting before it, so the checker would fault its time.
test('a crash of the waiting daemons is a loss of quorum', async () => {
  const steps = [heldBack(150), ...crashes(['node-2', 'node-3'], 100, 60)];
  const chat = await chatOf(steps, {}, { isChecked: false });
  expect(chat.find(({ title }) => title.includes('quorum is lost'))?.atS).toBeLessThanOrEqual(100 + 25);
});

test('a crash of all outdated daemons is not taken for their upgrade', async () => {
  const upgrade: Step = { kind: 'upgrade', atS: 10, first: 'node-3', downS: 6, pauseS: 150 };
  const chat = await chatOf([upgrade, ...crashes(['node-1', 'node-2'], 90, 50)], {}, { isChecked: false });
  expect(chat.find(({ title }) => title.includes('daemons are down'))?.atS).toBeLessThanOrEqual(90 + 25);
});

test('a download of two minutes is not a stall', async () => {
  expect(await chatOf([heldBack(120)])).toHaveLength(2);
});

test('a daemon that was down before the upgrade is to be brought back first', async () => {
  const upgrade: Step = { kind: 'upgrade', atS: 60, first: 'node-3', downS: 6, pauseS: 30 };
  const [, began, standstill, resolved] = await chatOf([...crashes(['node-1'], 5, 140), upgrade]);
  expect(began?.text).toMatch(
    /node-2 still runs .* node-1 does not respond, and holds up .* Bring node-1 back first/,
  );
  expect(standstill?.text).toMatch(/^node-1 does not respond\. node-2 and node-3 wait .* serve no requests/);
  expect(standstill?.text).not.toContain('still runs');
  expect(standstill?.atS).toBeLessThanOrEqual(96 + 25);
  expect(resolved?.text).toContain('All daemons were down');
});

test('a member that fails after its upgrade does not hold up the others', async () => {
  const chat = await chatOf([heldBack(200), ...crashes(['node-3'], 60, 180)], {}, { isChecked: false });
  expect(chat.find(({ title }) => title.includes('waits for node-1'))?.text).toContain('Upgrade node-1, or');
});

test('an evacuated member whose daemon is down is to be upgraded next', async () => {
  const chat = await chatOf(
    [
      { kind: 'evacuate', member: 'node-1', atS: 5, forS: 240, fails: null },
      ...crashes(['node-1'], 30, 90),
      { kind: 'upgrade', atS: 60, first: 'node-3', downS: 6, pauseS: 40 },
    ],
    { runsOn: undefined },
  );
  expect(chat[0]?.text).toContain('Upgrade node-1 next, and then node-2');
});

test('no message advises an upgrade while quorum is lost', async () => {
  const upgrade: Step = { kind: 'upgrade', atS: 10, first: 'node-5', downS: 6, pauseS: 14 };
  const chat = await chatOf([upgrade, ...crashes(['node-2', 'node-3'], 45, 220)], { members: 5 });
  expect(chat.filter(({ atS }) => atS > 45 && atS < 265)).toMatchObject([
    { text: expect.stringMatching(/Start the daemon on node-2 or node-3\.$/) },
  ]);
});

test.each([
  ['', []],
  [', also after a restart of Rollcall', [{ kind: 'restart-rollcall', atS: 90, clean: true, forS: 5 }]],
] as const)('an evacuated member is named first, and alone once it is left behind%s', async (_also, more) => {
  const evacuation: Step = { kind: 'evacuate', member: 'node-1', atS: 5, forS: 200, fails: null };
  const chat = await chatOf([evacuation, { ...heldBack(90), atS: 30 }, ...more], { runsOn: undefined });
  expect(chat).toMatchObject([
    { text: expect.stringContaining('Upgrade node-1 next, and then node-2') },
    {
      title: 'lab: the upgrade waits for node-1',
      text: expect.not.stringMatching(/no requests|certificate/),
    },
    { title: expect.stringContaining('on all members') },
  ]);
});

test('an evacuated member that follows last within seconds is part of a routine upgrade', async () => {
  const evacuation: Step = { kind: 'evacuate', member: 'node-1', atS: 5, forS: 200, fails: null };
  expect(await chatOf([evacuation, { ...heldBack(0), atS: 30 }], { runsOn: undefined })).toMatchObject([
    { title: 'lab: the cluster is being upgraded' },
    { title: expect.stringContaining('LXD 6.10.4 on all members') },
  ]);
});

test('a member that waits after a slow restart is not called back', async () => {
  const upgrade: Step = { kind: 'upgrade', atS: 10, first: 'node-3', downS: 50, pauseS: 14 };
  const chat = await chatOf([upgrade], { runsOn: undefined }, { isChecked: false });
  expect(chat.find(({ title }) => title.includes('daemons are down'))?.text).not.toMatch(/(is|are) back/);
});

test('an instance is not called unresponsive because a load balancer chose a waiting member', async () => {
  const setup = { runsOn: undefined, gateway: 'balancer' } as const;
  expect(await chatOf([{ ...heldBack(230), atS: 30 }], setup, { isChecked: false })).toMatchObject([
    { title: 'lab: the cluster is being upgraded' },
    { title: expect.stringContaining('waits for node-1') },
    { title: expect.stringContaining('resolved, the cluster') },
  ]);
});

test('the resolution includes the crash of a waiting daemon', async () => {
  const chat = await chatOf([heldBack(150), ...crashes(['node-2'], 60, 50)], INCUS);
  expect(chat.at(-1)?.text).toMatch(/node-2 was (unreachable|offline)/);
});

// No probe shows when a member without a route stops serving, so the checker would fault its availability.
test('behind a gateway, an upgrade of Incus is not assumed to work', async () => {
  const setup = { ...INCUS, runsOn: undefined, gateway: 'port' } as const;
  expect(await chatOf([heldBack(210)], setup, { isChecked: false })).toMatchObject([
    { title: 'lab: the cluster is being upgraded' },
    { title: 'lab: the state of backup, ci-runner and 5 others is unknown' },
    { title: 'lab: the upgrade waits for node-1' },
    { title: expect.stringContaining('on all members') },
  ]);
});

describe('during an upgrade of LXD behind', () => {
  const behind = (gateway: 'port' | 'balancer') =>
    chatOf([heldBack(210)], { runsOn: undefined, gateway }, { isChecked: false });

  test('a forwarded port, the instances of waiting members cause no message', async () => {
    expect(await behind('port')).toMatchObject([
      { title: 'lab: the cluster is being upgraded' },
      { title: expect.stringContaining('waits for node-1') },
      { title: expect.stringContaining('LXD 6.10.4 on all members') },
    ]);
  });

  test('a load balancer, no message is repeated or names the old version', async () => {
    const chat = await behind('balancer');
    expect(chat).toHaveLength(3);
    expect(chat.at(-1)?.title).toMatch(
      /^lab: resolved, the cluster (is no longer held up|runs LXD 6\.10\.2)/,
    );
  });
});

test('an instance that stops on a waiting member is reported as soon as that member is back', async () => {
  const chat = await chatOf([heldBack(30), { kind: 'instance-dies', atS: 60, instance: 'dns-2', forS: 45 }]);
  expect(chat).toMatchObject([
    { title: 'lab: the cluster is being upgraded' },
    { atS: expect.toSatisfy((atS: number) => atS <= 100), title: expect.stringContaining('dns-2') },
    { title: expect.stringContaining('resolved') },
  ]);
});

test('an upgrade that ends while Rollcall is not running has a bound as its length', async () => {
  const chat = await chatOf([heldBack(60), { kind: 'restart-rollcall', atS: 60, clean: true, forS: 300 }]);
  expect(chat.at(-1)).toMatchObject({
    title: expect.stringContaining('on all members'),
    text: expect.stringContaining('did not observe when it ended'),
  });
});

test('an upgrade with waiting members escalates after an hour', { tags: 'slow' }, async () => {
  const chat = await chatOf([heldBack(3700)]);
  expect(chat.filter(({ atS }) => atS > 3600 && atS < 3700).at(0)?.text).toContain('been waiting for 1 h');
});

test('an upgrade in which all members work is reported only after an hour', { tags: 'slow' }, async () => {
  const chat = await chatOf([heldBack(3700, true)], INCUS);
  expect(chat).toMatchObject([
    {
      atS: expect.closeTo(3635, -2),
      title: 'lab: the upgrade waits for node-1',
      text: expect.stringContaining('The upgrade began 1 h'),
    },
    { title: expect.stringContaining('on all members'), text: expect.stringContaining('for at least') },
  ]);
});
