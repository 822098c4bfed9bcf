import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { startActivity } from './activity.ts';
import type { ActivityControl } from './activity.ts';
import { startSim } from './sim.ts';
import type { Sim } from './sim.ts';
import { fakeClock } from './testing/fake-clock.ts';

let sim: Sim;
beforeEach(async () => {
  sim = await startSim({ members: 3, speed: 100, instances: 30 });
});
afterEach(() => sim.close());

/** Flushes pending promises and yields to the cluster's real timers. */
const settle = async (): Promise<void> => {
  for (let round = 0; round < 50; round++) await Promise.resolve();
  await setImmediate();
};

it('runs activities in sequence and leaves the instances unchanged', async () => {
  const clock = fakeClock();
  const done: string[] = [];
  const spied = <Input, Output>(verb: string, act: (input: Input) => Promise<Output>) =>
    vi.fn((input: Input) => {
      done.push(verb);
      return act(input);
    });
  const { control } = sim;
  const watched: ActivityControl = {
    members: control.members,
    instances: control.instances,
    cancelOperation: control.cancelOperation,
    startOperation: spied('operation', control.startOperation),
    createInstance: spied('create', control.createInstance),
    startInstance: spied('start', control.startInstance),
    stopInstance: spied('stop', control.stopInstance),
    deleteInstance: spied('delete', control.deleteInstance),
  };
  const before = await control.instances();
  const bustle = startActivity(watched, { clock });
  const until = async (verbs: number): Promise<void> => {
    while (done.length < verbs) {
      clock.advance(1000);
      await settle();
    }
  };
  const once = [
    'operation',
    'operation',
    'create',
    'start',
    'stop',
    'delete',
    'operation',
    'operation',
    'stop',
    'start',
  ];
  await until(2 * once.length);
  // The cluster uses real timers, so on a busy machine the next activity may have started.
  expect(done.slice(0, 2 * once.length)).toEqual([...once, ...once]);
  expect(await control.instances()).toEqual(before);
  bustle.stop();
  expect(clock.pending()).toBe(0);
});

it('keeps running while all members are down', async () => {
  const clock = fakeClock();
  for (const name of ['node-1', 'node-2', 'node-3']) await sim.control.kill(name);
  const bustle = startActivity(sim.control, { clock });
  for (let second = 0; second < 100; second++) {
    clock.advance(1000);
    await settle();
  }
  expect(clock.pending()).toBe(1);
  bustle.stop();
});
