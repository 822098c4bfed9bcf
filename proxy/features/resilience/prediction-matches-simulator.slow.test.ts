// The prediction and the simulator implement healing independently, so a mismatch is a bug in one of them.

import { describe, expect, it } from 'vitest';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { InstanceView } from '#sim/control.ts';
import { type Random, pick, seededRandom } from '#sim/random.ts';
import { holdableClock } from '#sim/testing/holdable-clock.ts';
import { type VersionName, versionNames } from '#sim/versions.ts';
import { serve, service, sim, startCluster, useHarness } from '#testing/actions-harness.ts';
import { waitFor } from '#testing/wait-for.ts';
import { type InstanceImpact, Resilience, ScenarioDetail } from './wire/resilience.ts';

type Config = Record<string, string>;
type NewInstance = Parameters<typeof sim.control.createInstance>[0];

const INSTANCES = 60;
const DEVICES: readonly Config[] = [
  { type: 'tpm' },
  { type: 'gpu' },
  { type: 'disk', pool: 'remote', source: 'shared', path: '/shared' },
  { type: 'disk', pool: 'local', source: 'scratch', path: '/scratch' },
  { type: 'disk', source: 'cloud-init:config' },
  { type: 'nic', nictype: 'bridged', parent: 'br0' },
  { type: 'nic', nictype: 'bridged', parent: 'br-host' },
  { type: 'nic', network: 'uplink' },
];

useHarness();

function randomInstance(name: string, random: Random, version: VersionName): NewInstance {
  const sometimes = (key: string, ...values: string[]): Config =>
    random() < 0.25 ? { [key]: pick(random, values) ?? '' } : {};
  const device = random() < 0.4 ? pick(random, DEVICES) : undefined;
  return {
    name,
    member: `node-${pick(random, [1, 2, 2, 2, 2, 3, 4, 4, 5, 6])}`,
    project: random() < 0.3 ? 'web' : 'default',
    type: random() < 0.4 ? 'virtual-machine' : 'container',
    status: pick(random, ['Running', 'Running', 'Running', 'Frozen', 'Stopped'] as const),
    pool: random() < 0.8 ? 'remote' : 'local',
    devices: device ? { extra: device } : {},
    config: {
      // A forced migration with a host-specific device has an unknown outcome.
      ...sometimes('cluster.evacuate', 'stop', ...(device ? [] : ['migrate', 'live-migrate'])),
      // A crash of the leader would make every restart unknown.
      ...(version === 'lxd-5.21' &&
        device?.['source'] === 'cloud-init:config' && { 'cluster.evacuate': 'stop' }),
      ...sometimes('boot.autostart', 'true', 'false'),
      ...sometimes('volatile.cluster.group', 'gpu'),
      ...(version.startsWith('lxd-6') ? sometimes('placement.group', 'apart') : {}),
    },
  };
}

async function populate(version: VersionName, seed: number): Promise<void> {
  const { control } = sim;
  const random = seededRandom(seed);
  await control.setNetwork({ name: 'uplink', type: 'physical' });
  for (const member of ['node-2', 'node-3', 'node-4', 'node-5']) await control.setGroups(member, ['gpu']);
  await control.setConfig('node-5', { 'scheduler.instance': seed % 2 === 0 ? 'manual' : 'group' });
  await control.setProjectConfig('web', { restricted: 'true', 'restricted.cluster.groups': 'gpu' });
  await control.setPlacementGroup({ name: 'apart', policy: 'spread', rigor: 'strict' });
  await control.setPlacementGroup({ name: 'apart', project: 'web', policy: 'compact', rigor: 'permissive' });
  for (let index = 0; index < INSTANCES; index++)
    await control.createInstance(randomInstance(`i${String(index).padStart(2, '0')}`, random, version));
}

const get = async (path: string): Promise<unknown> =>
  (await service.app.inject(`/api/clusters/prod/resilience${path}`)).json();

/** Waits until Rollcall has read every input, and returns its prediction. */
async function predict(failed: readonly string[]): Promise<ScenarioDetail> {
  await waitFor(async () => {
    const { healing, instancesReadable, limits } = Resilience.parse(await get(''));
    expect(healing.state).not.toBe('unknown');
    expect(instancesReadable).toBe(true);
    expect(limits.filter((limit) => /not be(?:en)? read|unknown whether/.test(limit))).toEqual([]);
  });
  return ScenarioDetail.parse(await get(`/scenario?${failed.map((name) => `member=${name}`).join('&')}`));
}

function agrees({ outcome, member, targets }: InstanceImpact, after: InstanceView | undefined): boolean {
  const isInPlace = (targets.length === 0 ? [member] : targets).includes(after?.member ?? '');
  return (
    outcome !== 'unknown' && isInPlace && after?.status === (outcome === 'restarts' ? 'Running' : 'Stopped')
  );
}

// node-1, node-2 and node-3 are the voters.
describe.each(versionNames)('on the simulated %s', (version) => {
  it.each([
    { seed: 1, healing: true, failed: ['node-2'], quorum: 'holds' },
    { seed: 2, healing: true, failed: ['node-1', 'node-4'], quorum: 'holds' },
    { seed: 3, healing: true, failed: ['node-2', 'node-3'], quorum: 'lost' },
    { seed: 4, healing: false, failed: ['node-2'], quorum: 'holds' },
  ])('predicts the failure of $failed with healing $healing', async ({ seed, healing, failed, quorum }) => {
    const clock = holdableClock();
    await startCluster({ version, members: 6, instances: 0, seed, clock });
    await populate(version, seed);
    if (healing) await sim.control.setServerConfig({ 'cluster.healing_threshold': '30' });
    await serve(null, null, sim.admin);
    const prediction = await predict(failed);
    const before = await sim.control.instances();

    await Promise.all(failed.map((name) => sim.control.cutPower(name)));
    clock.pass(3 * MINUTE_MS);

    const after = await sim.control.instances();
    const impacts = prediction.outcomes.flatMap(({ instances }) => instances);
    const affected = before.filter(({ member, status }) => failed.includes(member) && status !== 'Stopped');
    expect(impacts.map(({ name }) => name).toSorted()).toEqual(affected.map(({ name }) => name).toSorted());
    const mismatches = impacts
      .map((impact) => ({ impact, actual: after.find(({ name }) => name === impact.name) }))
      .filter(({ impact, actual }) => !agrees(impact, actual));
    expect(mismatches).toEqual([]);

    expect(prediction.quorum.state).toBe(quorum);
    expect((await sim.control.world()).database).toBe(quorum === 'holds' ? 'ready' : 'lost');
    const canHeal = healing && quorum === 'holds' && version !== 'lxd-5.0' && version !== 'lxd-6.10';
    expect(impacts.some(({ outcome }) => outcome === 'restarts')).toBe(canHeal);
  });
});
