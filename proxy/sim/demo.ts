import { startActivity } from './activity.ts';
import { installCompany } from './demo/install-company.ts';
import { startScenario } from './scenario.ts';
import type { Scenario } from './scenario.ts';
import { startSim } from './sim.ts';
import type { Sim, SimOptions } from './sim.ts';

/** `script` controls the faults and the activity together. */
export type DemoSim = Sim & { script: Omit<Scenario, 'stop'>; startedAtMs: number };

const demoMembers = [
  { name: 'ash', failureDomain: 'hall-a', description: 'Rack A2, top', groups: ['general'] },
  { name: 'birch', failureDomain: 'hall-b', description: 'Rack B1', groups: ['general'] },
  {
    name: 'cedar',
    failureDomain: 'hall-c',
    description: 'Rack C4, with two graphics cards',
    groups: ['gpu'],
  },
  { name: 'elm', failureDomain: 'hall-a', description: 'Rack A3', groups: ['general'] },
  { name: 'rowan', failureDomain: 'hall-b', description: 'Rack B2, with one graphics card', groups: ['gpu'] },
];

/**
 * This seed generates hardware that matches the demo's member descriptions: two GPUs in the third member and
 * one in the fifth.
 */
const demoSeed = 788;

/** Starts the demo cluster and runs its scripted faults and activity until it is closed. */
export async function startDemo(
  options: Pick<SimOptions, 'version' | 'speed' | 'seed' | 'basePort'> = {},
): Promise<DemoSim> {
  const demoOptions = { version: 'lxd-6.10', seed: demoSeed, ...options } as const;
  const memberNames = demoMembers.map(({ name }) => name);
  // A pool on Ceph would need a manager that reports its health.
  const sim = await startSim({
    ...demoOptions,
    name: 'demo',
    memberNames,
    instances: 0,
    username: 'ops',
    sharedDriver: 'powerflex',
  });
  const { control } = sim;
  await control.setGroupDescription('general', 'General purpose');
  await control.setGroupDescription('gpu', 'With graphics cards');
  for (const { name, failureDomain, description, groups } of demoMembers) {
    await control.setFailureDomain(name, failureDomain);
    await control.setDescription(name, description);
    await control.setGroups(name, groups);
  }
  const startedAtMs = Date.now();
  installCompany(control.state(), startedAtMs);
  await control.clearRequests();
  const stories = [startScenario(control, demoOptions), startActivity(control, demoOptions)];
  return {
    ...sim,
    startedAtMs,
    script: {
      suspend: async () => {
        await Promise.all(stories.map((story) => story.suspend()));
      },
      resume: () => stories.forEach((story) => story.resume()),
    },
    async close() {
      for (const story of stories) story.stop();
      await sim.close();
    },
  };
}
