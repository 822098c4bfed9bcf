// The preview and the simulator implement the servers' rules independently, so a mismatch is a bug in one of them.

import { describe, expect, it } from 'vitest';
import type { Action } from '#core/wire/action.ts';
import type { InstancePlan } from '#core/wire/instance-plan.ts';
import type { InstanceView } from '#sim/control.ts';
import { pick, type Random, seededRandom } from '#sim/random.ts';
import { versionNames } from '#sim/versions.ts';
import {
  EVACUATE,
  RESTORE,
  previewOf,
  serve,
  sim,
  startCluster,
  useHarness,
} from '#testing/actions-harness.ts';

type Config = Record<string, string>;
type NewInstance = Parameters<typeof sim.control.createInstance>[0];

const SEEDS = [1, 2];
const INSTANCES_PER_SEED = 24;

const DEVICES: readonly Config[] = [
  { type: 'tpm' },
  { type: 'gpu' },
  { type: 'disk', pool: 'remote', source: 'shared', path: '/shared' },
  { type: 'disk', pool: 'local', source: 'scratch', path: '/scratch' },
  { type: 'nic', nictype: 'bridged', parent: 'br0' },
  { type: 'nic', nictype: 'bridged', parent: 'br-host' },
  { type: 'nic', network: 'uplink' },
];
const DISKS_WITHOUT_POOL: readonly Config[] = [
  { type: 'disk', source: '/srv/share', path: '/share' },
  { type: 'disk', source: 'cloud-init:config' },
];

useHarness();

/** An instance that neither fails an evacuation nor crashes the daemon, so that the later ones are reached. */
function randomInstance(name: string, random: Random, version: string): NewInstance {
  const sometimes = (config: Config, share = 0.25): Config => (random() < share ? config : {});
  const isVm = random() < 0.4;
  const isStateful = isVm && random() < 0.5;
  const devices = version.startsWith('lxd-5') ? DEVICES : [...DEVICES, ...DISKS_WITHOUT_POOL];
  const device = random() < 0.5 ? pick(random, devices) : undefined;
  const forcedModes = isStateful ? ['migrate', 'live-migrate'] : ['migrate'];
  const modes = ['auto', 'stop', ...(device?.['pool'] === 'local' ? [] : forcedModes)];
  // The live migration of a frozen VM has not been observed on a real server.
  const statuses = [
    'Running',
    'Running',
    'Running',
    'Stopped',
    'Stopped',
    isStateful ? 'Running' : 'Frozen',
  ] as const;
  return {
    name,
    member: random() < 0.8 ? 'node-2' : `node-${pick(random, [1, 3, 4])}`,
    project: random() < 0.3 ? 'web' : 'default',
    type: isVm ? 'virtual-machine' : 'container',
    status: pick(random, statuses),
    pool: pick(random, ['local', 'remote']),
    devices: device ? { extra: device } : {},
    config: {
      ...(isStateful ? { 'migration.stateful': 'true' } : {}),
      ...sometimes({ 'cluster.evacuate': pick(random, modes) ?? 'auto' }, 0.4),
      ...sometimes({ 'boot.autostart': pick(random, ['true', 'on', 'false']) ?? '' }, 0.4),
      ...sometimes({ 'volatile.cluster.group': 'gpu' }),
      ...(version.startsWith('lxd-6') ? sometimes({ 'placement.group': 'apart' }) : {}),
    },
  };
}

async function populate(version: (typeof versionNames)[number], seed: number, count: number): Promise<void> {
  await startCluster({ version, members: 5, instances: 0, speed: 10, seed });
  const { control } = sim;
  const random = seededRandom(seed);
  await control.setNetwork({ name: 'uplink', type: 'physical' });
  await control.setArchitecture('node-5', 'aarch64');
  for (const member of ['node-2', 'node-3', 'node-4']) await control.setGroups(member, ['gpu']);
  await control.setConfig('node-4', { 'scheduler.instance': seed % 2 === 0 ? 'manual' : 'group' });
  // LXD 5.0 fails unpredictably if it has the choice of a member outside these groups.
  if (version !== 'lxd-5.0')
    await control.setProjectConfig('web', { restricted: 'true', 'restricted.cluster.groups': 'gpu' });
  await control.setPlacementGroup({ name: 'apart', policy: 'spread', rigor: 'strict' });
  await control.setPlacementGroup({ name: 'apart', project: 'web', policy: 'compact', rigor: 'permissive' });
  for (let index = 0; index < count; index++)
    await control.createInstance(randomInstance(`i${String(index).padStart(2, '0')}`, random, version));
  for (const project of ['default', 'web'])
    await control.createVolume({ member: 'node-2', pool: 'local', name: 'scratch', project });
  await serve();
}

/** Whether the instance's state after the operation agrees with its plan. */
function agrees(
  plan: InstancePlan | undefined,
  before: InstanceView,
  after: InstanceView | undefined,
): boolean {
  if (after === undefined) return plan?.outcome === 'deleted';
  const hasMoved = after.member !== before.member;
  if (plan === undefined || plan.outcome === 'unchanged') return !hasMoved && after.status === before.status;
  const targets = plan.target === null ? plan.eligible : [plan.target];
  if (hasMoved ? !targets.includes(after.member) : targets.length > 0) return false;
  const wasUp = before.status !== 'Stopped';
  return {
    deleted: false,
    unknown: false,
    fails: targets.length === 0 ? !hasMoved : hasMoved && after.status === 'Stopped',
    stops: wasUp && after.status === 'Stopped',
    restarts: wasUp && after.status === 'Running',
    starts: !wasUp && after.status === 'Running',
    'live-migrates': wasUp && hasMoved && after.status === before.status,
    'moves-stopped': !wasUp && hasMoved && after.status === 'Stopped',
  }[plan.outcome];
}

/** Previews through Rollcall and acts directly on the simulator, so that no guard rail prevents a failure. */
async function mismatchesOf(
  action: Extract<Action, { kind: 'evacuate' | 'restore' }>,
  mayBeUnknown: readonly string[] = [],
): Promise<string[]> {
  const { instances: plans } = await previewOf(action);
  expect(plans.length).toBeGreaterThan(0);
  const before = await sim.control.instances();
  // A failure shows in the states of the instances.
  await Promise.allSettled([sim.control[action.kind](action.member)]);
  const after = await sim.control.instances();
  return before.flatMap((instance) => {
    const plan = plans.find(({ name }) => name === instance.name);
    const result = after.find(({ name }) => name === instance.name);
    if (agrees(plan, instance, result)) return [];
    if (plan?.outcome === 'unknown' && mayBeUnknown.includes(instance.name)) return [];
    const actual = result ? `${result.status} on ${result.member}` : 'deleted';
    return `${instance.project}/${instance.name}: ${actual}, but the plan was ${JSON.stringify(plan)}`;
  });
}

describe.each(versionNames)('on the simulated %s', (version) => {
  it.each(SEEDS)('predicts an evacuation and a restore (seed %i)', async (seed) => {
    await populate(version, seed, INSTANCES_PER_SEED);
    expect(await mismatchesOf(EVACUATE)).toEqual([]);
    expect(await mismatchesOf(RESTORE)).toEqual([]);
  });

  it('predicts that a protected instance that stopped in place fails the restore', async () => {
    await populate(version, 3, 0);
    const config = { 'security.protection.start': 'true', 'cluster.evacuate': 'stop' };
    await sim.control.createInstance({ name: 'a', member: 'node-2', status: 'Running' });
    await sim.control.createInstance({ name: 'b', member: 'node-2', status: 'Running', config });
    expect(await mismatchesOf(EVACUATE)).toEqual([]);
    expect(await mismatchesOf(RESTORE)).toEqual([]);
  });

  it('predicts which local volumes move', async () => {
    await populate(version, 3, 0);
    const block = { type: 'disk', pool: 'local', source: 'data', dependent: 'true' };
    const running = { member: 'node-2', status: 'Running' } as const;
    const vm = { ...running, type: 'virtual-machine', config: { 'migration.stateful': 'true' } } as const;
    await sim.control.createInstance({
      ...running,
      name: 'a',
      devices: { data: { ...block, path: '/data' } },
    });
    await sim.control.createInstance({ ...vm, name: 'b', devices: { data: { ...block, path: '/data' } } });
    await sim.control.createInstance({ ...vm, name: 'c', devices: { data: block } });
    for (const [name, followsInstance] of [
      ['d', true],
      ['e', false],
    ] as const) {
      await sim.control.createVolume({ member: 'node-2', pool: 'local', name, followsInstance });
      await sim.control.createInstance({
        ...vm,
        name,
        devices: { data: { type: 'disk', pool: 'local', source: name } },
      });
    }
    expect(await mismatchesOf(EVACUATE)).toEqual([]);
    expect(await mismatchesOf(RESTORE)).toEqual([]);
  });

  it.each<[string, Partial<NewInstance>]>([
    ['an ephemeral instance', { ephemeral: true }],
    ['a protected instance', { config: { 'security.protection.start': 'true' } }],
    ['an impossible live migration', { config: { 'cluster.evacuate': 'live-migrate' } }],
  ])('predicts where %s fails the evacuation', async (_title, options) => {
    await populate(version, 3, 0);
    for (const name of ['a', 'b', 'c'])
      await sim.control.createInstance({
        name,
        member: 'node-2',
        status: 'Running',
        ...(name === 'b' ? options : {}),
      });
    // Incus 6 may work in parallel, so the preview cannot know which instances move before the failure.
    expect(await mismatchesOf(EVACUATE, version === 'incus-6' ? ['a', 'c'] : [])).toEqual([]);
  });
});
