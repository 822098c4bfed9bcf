import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, it } from 'vitest';
import { settingsOf } from '#sim/instances/settings.ts';
import { startSim } from '#sim/sim.ts';
import type { Sim } from '#sim/sim.ts';
import { sendRequest } from '#sim/testing/client.ts';
import { fakeClock } from '#sim/testing/fake-clock.ts';
import type { ClusterStep, InstanceSetup, Setup } from '../scenario.ts';
import type { TestedCluster } from '../truth.ts';
import { prepareCluster, simOptionsOf } from './cluster.ts';

const clock = fakeClock();
let sim: Sim;
let cluster: TestedCluster;
afterEach(() => sim.close());

const db: InstanceSetup = {
  id: 'db',
  project: 'web',
  member: 'node-2',
  type: 'virtual-machine',
  storage: 'local',
  autostart: null,
  watch: true,
};

async function start(overrides: Partial<Setup> = {}): Promise<void> {
  const setup: Setup = {
    version: 'lxd-6',
    access: 'admin',
    members: 3,
    healing: false,
    instances: [db],
    ...overrides,
  };
  sim = await startSim({ ...simOptionsOf({ seed: 1, setup, steps: [] }), clock });
  cluster = await prepareCluster(sim, setup);
}

/** Advances the clock until `work` is done. */
async function finish<Result>(work: Result): Promise<Awaited<Result>> {
  while ((await Promise.race([work, setImmediate('pending')])) === 'pending') clock.step(1000);
  return Promise.resolve(work);
}

const apply = (step: ClusterStep) => finish(cluster.apply(step));
const instance = () => cluster.truth().instances[0];
const member = () => cluster.truth().members[1];

it.each([
  ['lxd-6', 'failed'],
  ['lxd-5.21', 'none'],
  ['incus-7', 'none'],
] as const)('repairs a failed evacuation on %s', async (version, evacuation) => {
  await start({ version });
  await apply({ kind: 'evacuate', member: 'node-2', forS: 1, fails: 'evacuation' });
  expect([member()?.evacuation, instance()?.stopped]).toEqual([evacuation, 'failed-work']);
  await finish(cluster.repair());
  expect(instance()).toMatchObject({ member: 'node-2', stopped: null });
});

it('counts a stop as planned until the restore fails', async () => {
  await start();
  const undo = await apply({ kind: 'evacuate', member: 'node-2', forS: 1, fails: 'restore' });
  expect([member()?.evacuation, instance()?.stopped]).toEqual(['done', 'planned']);
  await finish(undo?.());
  expect([member()?.evacuation, instance()?.stopped]).toEqual(['failed', 'failed-work']);
});

it('leaves a local instance stopped when its healed host returns', async () => {
  await start({ healing: true });
  const undo = await apply({ kind: 'power-loss', members: ['node-2'], forS: 1 });
  clock.advance(120_000);
  await finish(undo?.());
  expect([member()?.evacuation, instance()?.stopped]).toEqual(['healed', 'host']);
});

it('keeps a host off when an earlier crash ends', async () => {
  await start();
  const undo = await apply({ kind: 'crash', member: 'node-2', forS: 1 });
  await apply({ kind: 'power-loss', members: ['node-2'], forS: 1 });
  await finish(undo?.());
  expect(member()?.isHostUp).toBe(false);
});

it.each([
  ['lxd-5.21', 'Blocked'],
  ['incus-7', 'Online'],
] as const)('leaves an evacuated member behind until it is upgraded on %s', async (version, status) => {
  await start({ version });
  const auth = (): Promise<unknown[]> =>
    Promise.all(
      sim.endpoints.map(
        async (url) =>
          Object((await sendRequest(`${url}/1.0`, { client: sim.restricted })).json).metadata.auth,
      ),
    );
  await apply({ kind: 'evacuate', member: 'node-2', forS: 1, fails: null });
  for (const name of ['node-3', 'node-1']) await finish(sim.control.upgrade(name));
  clock.advance(60_000);
  expect(member()).toMatchObject({ isDaemonUp: false, upgrade: 'left-behind' });
  expect((await sim.control.members()).map((each) => each.status)).toEqual([status, 'Evacuated', status]);
  await finish(sim.control.restore('node-2'));
  expect(await auth()).toEqual(['trusted', 'untrusted', 'trusted']);
  await finish(sim.control.upgrade('node-2'));
  expect(await auth()).toEqual(['trusted', 'trusted', 'trusted']);
});

it('starts a stopped daemon with the new version', async () => {
  await start();
  await apply({ kind: 'crash', member: 'node-2', forS: 1 });
  await apply({ kind: 'upgrade', first: 'node-2', downS: 1, pauseS: 1, startsStopped: true });
  expect(member()?.isDaemonUp).toBe(true);
});

it('keeps the identity of an instance across a rename and a move', async () => {
  await start();
  const uuids = () =>
    sim.control
      .state()
      .instances.list()
      .map((each) => settingsOf(each, 1).config['volatile.uuid']);
  const before = uuids();
  await apply({ kind: 'rename', instance: 'db' });
  await apply({ kind: 'move', instance: 'db', member: 'node-3' });
  expect(instance()).toMatchObject({ id: 'db', name: 'db-new', member: 'node-3', stopped: null });
  expect(uuids()).toEqual(before);
});

it.each([
  ['lxd-5.21', 'stop', ['instance-shutdown by nobody']],
  ['incus-7', 'stop', ['instance-shutdown by tls']],
  ['lxd-5.21', 'instance-reboots', ['instance-shutdown by nobody', 'instance-restarted by nobody']],
  ['incus-7', 'instance-reboots', ['instance-restarted by nobody']],
] as const)('sends the VM events of %s for %s', async (version, kind, expected) => {
  await start({ version });
  const events: string[] = [];
  sim.control.state().events.subscribe(({ metadata }) => {
    if ('action' in metadata)
      events.push(`${metadata.action} by ${metadata.requestor?.protocol ?? 'nobody'}`);
  });
  await apply({ kind, instance: 'db' });
  expect(events).toEqual(expected);
});
