/** A phase explains its own consequences, but must not hide a fault that comes on top of it. */

import { afterAll, expect, test } from 'vitest';
import { allViolations } from '../simulation/output.ts';
import { Runner } from '../simulation/runner.ts';
import { EVENTS } from './events.ts';

const runner = new Runner();
afterAll(() => runner.close());

type Scenario = Parameters<Runner['run']>[0];

async function play(steps: Scenario['steps'], setup: Partial<Scenario['setup']> = {}) {
  const base = EVENTS['slow-reboot']?.scenario;
  if (base === undefined) throw new Error('The event "slow-reboot" is missing.');
  const result = await runner.run({ ...base, setup: { ...base.setup, ...setup }, steps, transcribe: true });
  const chat = result.transcript?.split(/^## /m).find((section) => section.startsWith('Chat\n')) ?? '';
  const titles = Array.from(chat.matchAll(/^- `.+?` \*\*lab: (.+)\*\*$/gm), ([, title]) => title);

  return { titles, chat, transcript: result.transcript, violations: allViolations(base.seed, result) };
}

const upgrade = (pauseS: number) =>
  ({ kind: 'upgrade', atS: 10, first: 'node-3', downS: 6, pauseS }) as const;
const reboot = (forS: number) => ({ kind: 'reboot', atS: 10, member: 'node-3', forS }) as const;

test('reports a host that loses power while it waits for the upgrade of the others', async () => {
  const { titles, violations } = await play([
    upgrade(200),
    { kind: 'power-loss', atS: 60, members: ['node-3'], forS: 120 },
  ]);
  expect(titles[1]).toContain('node-3 is unreachable');
  expect(violations).toEqual([]);
});

test('ends with the outage, not the upgrade, if quorum was lost after it', async () => {
  const { titles } = await play([upgrade(14), { kind: 'crash', atS: 62, member: 'node-2', forS: 100 }]);
  expect(titles.at(-1)).toContain('node-2 is back');
});

test('sends another message if a member that was announced as starting is overdue', async () => {
  const { titles } = await play([{ kind: 'power-loss', atS: 10, members: ['node-3'], forS: 10 }], {
    disorder: { maxDelayMs: 0, bootS: 180 },
  });
  expect(titles).toEqual(
    ['is starting', 'is unreachable', 'resolved'].map((text) => expect.stringContaining(text)),
  );
});

test('names the voter that failed if quorum is lost while another member shuts down', async () => {
  const { titles } = await play([
    reboot(100),
    { kind: 'power-loss', atS: 16, members: ['node-2'], forS: 100 },
  ]);
  expect(titles[0]).toMatch(/quorum is lost, node-2/);
});

test('does not call a member shut down once it has rejoined the cluster', async () => {
  const { titles } = await play([reboot(40), { kind: 'block', atS: 16, member: 'node-3', forS: 250 }]);
  expect(titles[1]).toContain('node-3 is still unreachable');
});

test('calls a reboot a reboot if a partition follows it before it is resolved', async () => {
  const { titles, chat, transcript } = await play([
    reboot(40),
    { kind: 'partition', atS: 96, member: 'node-3', forS: 60 },
  ]);
  expect(chat).toContain('node-3 was unreachable for');
  expect(transcript).toContain('node-3 had more than one outage');
  expect(titles).toEqual(
    ['is shutting down', 'node-3 rebooted'].map((text) => expect.stringContaining(text)),
  );
});

test('does not call it a reboot if a power cut follows', async () => {
  const { titles, chat } = await play([
    reboot(40),
    { kind: 'power-loss', atS: 90, members: ['node-3'], forS: 60 },
  ]);
  expect(chat).toMatch(/were down for .* at a time/);
  expect(titles.at(-1)).toBe('resolved, node-3 and its 4 instances are back');
});

test('recognizes a shutdown just after Rollcall has regained its own network', async () => {
  const { titles } = await play(
    [
      { kind: 'lose-network', atS: 10, forS: 30 },
      { ...reboot(60), atS: 44 },
    ],
    { runsOn: undefined },
  );
  expect(titles.at(-1)).toContain('its 4 instances are back');
});

test('does not report a few seconds without a route to a member that waits for the upgrade', async () => {
  const { titles } = await play([upgrade(60), { kind: 'block', atS: 60, member: 'node-3', forS: 5 }]);
  expect(titles).toEqual((await play([upgrade(60)])).titles);
});

test("does not count the time without Rollcall's network as the downtime of a reboot", async () => {
  const { titles } = await play(
    [
      { kind: 'restart-rollcall', clean: true, atS: 10, forS: 30 },
      { kind: 'lose-network', atS: 15, forS: 150 },
      { ...reboot(20), atS: 110 },
    ],
    { runsOn: undefined },
  );
  expect(titles.at(-1)).toContain('the cluster is reachable again');
});

test('leads with a failed host, not with one that shuts down', async () => {
  const { titles } = await play(
    [
      { kind: 'power-loss', atS: 10, members: ['node-1'], forS: 60 },
      { ...reboot(30), atS: 22 },
    ],
    { members: 5, runsOn: undefined },
  );
  expect(titles[0]).toMatch(/^node-1 /);
});

test('does not call retried evacuations flapping', { tags: 'slow' }, async () => {
  const { transcript, violations } = await play(
    [10, 160, 310].map((atS) => ({ kind: 'evacuate', atS, member: 'node-3', forS: 80, fails: 'evacuation' })),
  );
  expect(transcript).not.toMatch(/flapping|stable/);
  expect(violations).toEqual([]);
});

test.each([
  ['down', 240],
  ['running', 320],
])(
  'ends the flapping of an instance that is deleted while it is %s',
  { tags: 'slow' },
  async (_state, deletedAtS) => {
    const { titles, transcript, violations } = await play([
      ...[10, 110, 210].map((atS) => ({ kind: 'instance-dies', atS, instance: 'redis', forS: 50 }) as const),
      { kind: 'delete', atS: deletedAtS, instance: 'redis' },
    ]);
    expect(titles.slice(-2)).toEqual([
      expect.stringContaining('flapping'),
      expect.stringMatching(/resolved.*removed/),
    ]);
    expect(transcript).not.toContain('was flapping');
    expect(violations).toEqual([]);
  },
);

test('does not count the short recoveries of a crash loop as certain downtime', async () => {
  const { chat, violations } = await play(
    [10, 70].map((atS) => ({ kind: 'instance-dies', atS, instance: 'redis', forS: 45 })),
  );
  expect(chat).toContain('was down for up to');
  expect(violations).toEqual([]);
});

test.each([
  { kind: 'reboot', atS: 10, member: 'node-1', forS: 40 },
  { kind: 'power-loss', atS: 10, members: ['node-1'], forS: 43 },
] satisfies Scenario['steps'])(
  "keeps the downtime of a $kind of Rollcall's host whose daemon then fails",
  async (step) => {
    const { chat, titles } = await play([step, { kind: 'crash', atS: 60, member: 'node-1', forS: 60 }]);
    expect(titles).toHaveLength(2);
    expect(chat).toContain('were down for');
    expect(chat).not.toContain('kept running');
  },
);

test("keeps the downtime of a reboot of Rollcall's host that then loses power", async () => {
  const { chat } = await play([
    { kind: 'reboot', atS: 10, member: 'node-1', forS: 300 },
    { kind: 'power-loss', atS: 320, members: ['node-1'], forS: 40 },
  ]);
  expect(chat).toMatch(/were down for [^.]*5 min/);
  expect(chat).not.toContain('booted at');
});

test.each([
  { members: ['node-1'], count: 1 },
  { members: ['node-2'], count: 0 },
])(
  "points to the previous boot's log $count times after a slow boot of $members",
  async ({ members, count }) => {
    const { chat, titles } = await play([{ kind: 'power-loss', atS: 10, members, forS: 30 }], {
      disorder: { maxDelayMs: 0, bootS: 30 },
    });
    expect(titles).toHaveLength(2);
    expect(chat.match(/log of the previous boot/g) ?? []).toHaveLength(count);
  },
);

test.each([
  { step: { kind: 'start-fails', atS: 5, instance: 'redis', forS: 150 }, count: 1 },
  { step: { kind: 'reboot', atS: 112, member: 'node-1', forS: 30 }, count: 0 },
] as const)(
  "omits the previous boot's log from the resolution after a crash and $step.kind",
  async ({ step, count }) => {
    const { chat } = await play([step, { kind: 'power-loss', atS: 10, members: ['node-1'], forS: 30 }], {
      disorder: { maxDelayMs: 0, bootS: 60 },
    });
    expect(chat.match(/log of the previous boot/g) ?? []).toHaveLength(count);
  },
);

const crash = (member: string) => ({ kind: 'crash', atS: 10, member, forS: 150 }) as const;

test.each([
  { daemons: ['node-3'], title: 'node-3 is unreachable' },
  { daemons: ['node-1', 'node-2', 'node-3'], title: 'the cluster is unreachable' },
])('reports a host that loses power while the daemons of $daemons are down', async ({ daemons, title }) => {
  const { titles } = await play([
    ...daemons.map(crash),
    { kind: 'power-loss', atS: 60, members: ['node-3'], forS: 60 },
  ]);
  expect(titles).toEqual(['daemon', title, 'resolved'].map((text) => expect.stringContaining(text)));
});

test('sends nothing if a host whose daemon is down is twice silent for a few seconds', async () => {
  const { titles } = await play([
    crash('node-3'),
    { kind: 'block', atS: 60, member: 'node-3', forS: 10 },
    { kind: 'block', atS: 120, member: 'node-3', forS: 10 },
  ]);
  expect(titles).toEqual(['daemon', 'resolved'].map((text) => expect.stringContaining(text)));
});

test.each([
  { laterS: 2, headline: 'node-2 and node-3 are starting' },
  { laterS: 6, headline: 'node-3 is starting' },
])('says "$headline" if node-3 gets its power back $laterS s after node-2', async ({ laterS, headline }) => {
  const { transcript } = await play(
    [
      { kind: 'power-loss', atS: 10, members: ['node-2'], forS: 30 },
      { kind: 'power-loss', atS: 10, members: ['node-3'], forS: 30 + laterS },
    ],
    { version: 'lxd-5.21' },
  );
  expect(transcript?.match(/\*\*(node.+? starting)/)?.[1]).toBe(headline);
});

test('keeps a starting member in the headline when the partition of another one ends', async () => {
  const { transcript } = await play(
    [
      { kind: 'power-loss', atS: 10, members: ['node-2'], forS: 30 },
      { kind: 'partition', atS: 10, member: 'node-3', forS: 36 },
    ],
    { version: 'lxd-5.21' },
  );
  expect(transcript).toContain('**node-2 is starting, node-3 is back');
});

test(
  'does not count the instances that were healed among those that a removal loses',
  { tags: 'slow' },
  async () => {
    const { titles, chat, violations } = await play(
      [
        { kind: 'power-loss', atS: 10, members: ['node-3'], forS: 170 },
        { kind: 'force-remove', atS: 160, member: 'node-3' },
      ],
      { version: 'lxd-6', healing: true },
    );
    expect(titles.at(-1), chat).toBe('node-3 was removed, and ci-runner and shop/postgres were lost with it');
    expect(violations).toEqual([]);
  },
);

test('a short loss of the network does not take over the delay of a stopped instance', async () => {
  const { titles } = await play(
    [
      { kind: 'instance-dies', atS: 10, instance: 'redis', forS: 60 },
      { kind: 'lose-network', atS: 20, forS: 8 },
    ],
    { runsOn: undefined },
  );
  expect(titles).toEqual(['shop/redis stopped unexpectedly', 'resolved, shop/redis is running again']);
});

test('an evacuation during a short loss of the network stays planned work', async () => {
  const { titles, violations } = await play(
    [
      { kind: 'lose-network', atS: 15, forS: 12 },
      { kind: 'evacuate', atS: 17, member: 'node-2', forS: 180, fails: null },
      { kind: 'reboot', atS: 90, member: 'node-2', forS: 40 },
    ],
    { version: 'lxd-6', runsOn: undefined },
  );
  expect([...titles, ...violations]).toEqual([]);
});

test('does not count the instances that were healed unseen among those that a removal loses', async () => {
  const { titles } = await play(
    [
      { kind: 'power-loss', atS: 10, members: ['node-3'], forS: 170 },
      { kind: 'lose-network', atS: 40, forS: 90 },
      { kind: 'force-remove', atS: 110, member: 'node-3' },
    ],
    { version: 'lxd-6', healing: true, runsOn: undefined },
  );
  expect(titles.at(-1)).toBe('node-3 was removed, and ci-runner and shop/postgres were lost with it');
});

test('a loss that has been told does not take the title of a later recovery', async () => {
  const { titles } = await play([
    { kind: 'power-loss', atS: 10, members: ['node-3'], forS: 90 },
    { kind: 'instance-dies', atS: 20, instance: 'redis', forS: 190 },
    { kind: 'force-remove', atS: 70, member: 'node-3' },
  ]);
  expect(titles.slice(-2)).toEqual([
    expect.stringContaining('lost'),
    'resolved, shop/redis is running again',
  ]);
});

test('does not say that an instance kept running if it died while Rollcall was cut off', async () => {
  const { chat, violations } = await play([
    { kind: 'partition', atS: 10, member: 'node-1', forS: 60 },
    { kind: 'instance-dies', atS: 30, instance: 'gitlab', forS: 100 },
  ]);
  expect(chat).toContain('6 instances kept running');
  expect(violations).toEqual([]);
});
