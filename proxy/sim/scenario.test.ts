import { afterEach, expect, it } from 'vitest';
import type { MemberView } from './control.ts';
import { startDemo } from './demo.ts';
import { startScenario } from './scenario.ts';
import type { ScenarioControl } from './scenario.ts';
import type { Sim } from './sim.ts';
import { sendRequest } from './testing/client.ts';
import { fakeClock } from './testing/fake-clock.ts';

let demo: Sim | undefined;
afterEach(() => demo?.close());

/** Flushes pending promises. */
const settle = async (): Promise<void> => {
  for (let round = 0; round < 20; round++) await Promise.resolve();
};

const member = (name: string, role: MemberView['role'], leader = false): MemberView => ({
  name,
  role,
  leader,
  url: `https://${name}`,
  power: 'up',
  frozen: false,
  status: 'Online',
  message: '',
  failureDomain: 'default',
  description: '',
  groups: [],
  slowMs: 0,
  garbage: null,
});

/** Records the scenario's calls on a cluster that always appears healthy. */
function recorder(): { control: ScenarioControl; calls: string[] } {
  const calls: string[] = [];
  const members = [
    member('a', 'voter', true),
    member('b', 'voter'),
    member('c', 'voter'),
    member('d', 'standby'),
  ];
  const does =
    (method: string) =>
    async (name = ''): Promise<void> => {
      calls.push(`${method} ${name}`);
    };
  const control: ScenarioControl = {
    members: async () => members,
    freeze: does('freeze'),
    thaw: does('thaw'),
    slow: does('slow'),
    stop: does('stop'),
    start: does('start'),
    changeLeader: async (to = '') => {
      await does('changeLeader')(to);
      return to;
    },
  };
  return { control, calls };
}

it('waits for over two minutes, injects one fault at a time, and repeats', async () => {
  const clock = fakeClock();
  const { control, calls } = recorder();
  const story = startScenario(control, { clock, seed: 3 });
  for (let second = 0; second < 129; second++) {
    clock.advance(1000);
    await settle();
  }
  expect(calls).toEqual([]);
  clock.advance(1000);
  await settle();
  expect(calls).toHaveLength(1);
  for (let second = 0; second < 800; second++) {
    clock.advance(1000);
    await settle();
  }
  const verbs = calls.map((method) => method.split(' ')[0]);
  const once = ['freeze', 'thaw', 'changeLeader', 'slow', 'slow', 'stop', 'start'];
  expect(verbs.slice(0, 2 * once.length)).toEqual([...once, ...once]);
  story.stop();
  const countBefore = calls.length;
  clock.advance(1_000_000);
  await settle();
  expect(calls).toHaveLength(countBefore);
  expect(clock.pending()).toBe(0);
});

it('never freezes or stops the leader', async () => {
  const clock = fakeClock();
  const { control, calls } = recorder();
  const story = startScenario(control, { clock, seed: 7 });
  for (let second = 0; second < 2000; second++) {
    clock.advance(1000);
    await settle();
  }
  story.stop();
  expect(calls.filter((method) => method.endsWith(' a') && !method.startsWith('slow'))).toEqual([]);
});

it('the demo has five members in three failure domains', async () => {
  demo = await startDemo({ speed: 20 });
  const { members } = await demo.control.world();
  expect(members.map(({ name, failureDomain }) => [name, failureDomain])).toEqual([
    ['ash', 'hall-a'],
    ['birch', 'hall-b'],
    ['cedar', 'hall-c'],
    ['elm', 'hall-a'],
    ['rowan', 'hall-b'],
  ]);
  const { certPem, keyPem } = demo.restrictedWithProjects;
  const ofMember = async (name: string, path: string): Promise<string> => {
    const url = members.find((each) => each.name === name)?.url ?? '';
    return (await sendRequest(`${url}${path}`, { client: { certPem, keyPem } })).text;
  };
  const cards = members.map(
    async ({ name }) => (await ofMember(name, '/1.0/resources')).split('"NVIDIA A10"').length - 1,
  );
  expect(await Promise.all(cards)).toEqual([0, 0, 2, 0, 1]);
  const pool = /"used":(\d+),"total":(\d+)/.exec(await ofMember('elm', '/1.0/storage-pools/local/resources'));
  expect(Number(pool?.[1]) / Number(pool?.[2])).toBeCloseTo(0.85, 3);
  expect(await demo.control.instances()).toHaveLength(26);
  expect(members.every(({ groups, description }) => groups.length > 0 && description !== '')).toBe(true);
});

it('undoes the current fault when it is suspended, and starts no other until it is resumed', async () => {
  const clock = fakeClock();
  const { control, calls } = recorder();
  const scenario = startScenario(control, { clock });
  const advance = async (seconds: number): Promise<string[]> => {
    for (let second = 0; second < seconds; second++) {
      clock.advance(1000);
      await settle();
    }
    return calls.map((call) => call.split(' ')[0] ?? '');
  };
  expect(await advance(135)).toEqual(['freeze']);
  await scenario.suspend();
  expect(calls.at(-1)).toMatch(/^thaw/);
  expect(await advance(600)).toHaveLength(2);
  scenario.resume();
  expect((await advance(1)).at(-1)).toBe('changeLeader');
  scenario.stop();
});
