/** What the person on call receives in common outages, with default settings. */
import { afterAll, expect, test } from 'vitest';
import { allViolations } from './output.ts';
import { Runner } from './runner.ts';
import type { InstanceSetup, Setup, Step } from './scenario.ts';

const runner = new Runner();
afterAll(() => runner.close());

const instance = (id: string, member: string, more: Partial<InstanceSetup> = {}): InstanceSetup => ({
  id,
  project: 'default',
  member,
  type: 'container',
  storage: 'local',
  autostart: null,
  watch: true,
  ...more,
});

const ON_NODE_3 = ['postgres', 'ci-runner', 'gitlab', 'web'];
const instancesWith = (runnerOptions: Partial<InstanceSetup> = {}): InstanceSetup[] => [
  instance('postgres', 'node-3', { project: 'shop' }),
  instance('ci-runner', 'node-3', runnerOptions),
  instance('gitlab', 'node-3', { storage: 'remote' }),
  instance('web', 'node-3', { project: 'shop', storage: 'remote' }),
  instance('redis', 'node-2', { project: 'shop' }),
];

const TIME = /\d\d:\d\d UTC/;
const powerLoss = (member: string, forS: number): Step => ({
  kind: 'power-loss',
  atS: 10,
  members: [member],
  forS,
});

/** Returns the title and the text of each message of the only incident. */
async function messagesOf(
  steps: Step[],
  setup: Partial<Setup> = {},
): Promise<{ title: string; all: string }[]> {
  const result = await runner.run({
    seed: 1,
    setup: {
      version: 'incus-7',
      access: 'admin',
      members: 3,
      instances: instancesWith(),
      healing: false,
      ...setup,
    },
    steps,
  });
  expect(allViolations(1, result)).toEqual([]);
  expect(result.messages).toHaveLength(1);
  return result.messages.flat().map(({ title, text }) => ({ title, all: `${title}\n${text}` }));
}

function expectFacts(text: string | undefined, ...facts: (string | RegExp)[]): void {
  for (const fact of facts) expect(text).toMatch(fact);
}

test('a container that dies is two messages', async () => {
  const [first, last, ...more] = await messagesOf([
    { kind: 'instance-dies', atS: 10, instance: 'redis', forS: 130 },
  ]);
  expect(more).toEqual([]);
  expectFacts(first?.title, 'shop/redis');
  expectFacts(first?.all, 'node-2', TIME, /request/, /start/);
  expectFacts(last?.title, 'resolved', 'shop/redis');
  expectFacts(last?.all, /2 min 1\d s/, /started by/);
});

test('a host that loses power and returns is two messages', async () => {
  const [first, last, ...more] = await messagesOf([powerLoss('node-3', 90)]);
  expect(more).toEqual([]);
  expectFacts(first?.title, 'node-3', '4 instances');
  expectFacts(first?.all, ...ON_NODE_3, TIME, /voter/, /power/);
  expectFacts(last?.title, 'resolved', 'node-3', '4 instances');
  expectFacts(last?.all, 'rebooted', /up to 1 min \d+ s/);
});

test('an instance that does not start with its host adds one message', async () => {
  const [first, second, last, ...more] = await messagesOf(
    [powerLoss('node-3', 90), { kind: 'start', atS: 252, instance: 'ci-runner' }],
    { instances: instancesWith({ autostart: false }) },
  );
  expect(more).toEqual([]);
  expectFacts(first?.all, ...ON_NODE_3);
  expectFacts(second?.title, 'ci-runner', 'rebooted');
  expectFacts(second?.all, TIME, 'boot.autostart', /Start/, /node-3 is back/, 'gitlab');
  expectFacts(last?.title, 'resolved', 'ci-runner');
  expectFacts(last?.all, /ci-runner was down for 3 min 59 s/, /started by/);
});

const healing = (forS: number): Step[] => [
  powerLoss('node-3', forS),
  { kind: 'restore', atS: 400, member: 'node-3' },
];

test('healing is four messages if the host stays away', async () => {
  const [first, second, third, last, ...more] = await messagesOf(healing(260), { healing: true });
  expect(more).toEqual([]);
  expectFacts(first?.all, ...ON_NODE_3);
  expectFacts(second?.title, 'shop/postgres', 'ci-runner', 'down', 'node-3');
  expectFacts(second?.all, /gitlab.* on node-[12]/, /shop\/web on node-[12]/, 'local storage');
  expectFacts(third?.all, 'node-3 is back', 'Restore node-3', 'shop/postgres', 'ci-runner', TIME);
  expectFacts(last?.title, 'resolved');
  expectFacts(last?.all, /postgres were down for (up to )?6 min/, /restored by/);
});

test('healing is three messages if the host returns within a minute', async () => {
  const [, second, ...more] = await messagesOf(healing(90), { healing: true });
  expect(more).toHaveLength(1);
  expectFacts(second?.all, 'Restore node-3', ...ON_NODE_3);
});

test('two hosts that lose power and return 45 s apart are two messages', async () => {
  const [first, last, ...more] = await messagesOf([powerLoss('node-2', 75), powerLoss('node-3', 120)]);
  expect(more).toEqual([]);
  expectFacts(first?.title, 'quorum', 'node-2', 'node-3');
  expectFacts(first?.all, TIME, 'redis', ...ON_NODE_3, 'node-2 or node-3');
  expectFacts(last?.title, 'resolved', 'node-2', 'node-3', '5 instances');
  expectFacts(last?.all, 'rebooted', /Quorum was lost for 1 min/, /up to 1 min 5\d s/);
});

test('restored quorum is a message of its own if the other host stays away', async () => {
  const [, second, ...more] = await messagesOf([powerLoss('node-2', 75), powerLoss('node-3', 240)]);
  expect(more).toHaveLength(1);
  expectFacts(second?.title, 'quorum is restored', 'node-3');
});

test('an evacuated member that went down unseen is reported with the doubt', async () => {
  const [first] = await messagesOf(
    [{ kind: 'restart-rollcall', atS: 5, clean: true, forS: 200 }, powerLoss('node-3', 300)],
    { healing: true },
  );
  expectFacts(first?.title, 'node-3', 'evacuated');
  expectFacts(
    first?.all,
    /between \d\d:\d\d UTC and \d\d:\d\d UTC/,
    /Rollcall was not/,
    'shop/postgres',
    'ci-runner',
    'dismiss',
  );
});
