import { expect, it } from 'vitest';
import { scheduleHealing } from './healing.ts';
import { stopWithHost } from './instances/boot.ts';
import { type InstanceSpec, TestCluster, perVersion } from './testing/evacuation.ts';
import { named } from './testing/test-world.ts';
import type { VersionName } from './versions.ts';

const MINUTE_MS = 60_000;
const WEB = { web: { pool: 'remote' } };

function clusterOf(
  version: VersionName,
  instances: Record<string, InstanceSpec>,
  seconds = '30',
): TestCluster {
  const cluster = new TestCluster(version, instances);
  scheduleHealing({ ...cluster.scene, serverConfig: { 'cluster.healing_threshold': seconds } });
  return cluster;
}

/** Switches the hosts off and lets two minutes pass. */
function failHosts({ scene }: TestCluster, ...names: string[]): void {
  for (const member of names.map((name) => named(scene.world, name))) {
    scene.crash(member);
    stopWithHost(member, scene);
    member.isHostOff = true;
  }
  scene.clock.advance(2 * MINUTE_MS);
}

it.each(perVersion('Running on node-1', { 'lxd-5.0': 'Stopped on node-2', 'lxd-6.10': 'Stopped on node-2' }))(
  'leaves an instance of a failed host on %s as %s',
  (version, state) => {
    const cluster = clusterOf(version, WEB);
    failHosts(cluster, 'node-2');
    expect(cluster.stateOf('web')).toBe(state);
  },
);

it.each(perVersion('Offline', { 'lxd-5.21': 'Evacuated', 'lxd-6': 'Evacuated', 'lxd-6.10': 'Offline' }))(
  'leaves a member whose host still responds on %s as %s',
  (version, status) => {
    const cluster = clusterOf(version, WEB);
    cluster.scene.crash(named(cluster.scene.world, 'node-2'));
    cluster.scene.clock.advance(2 * MINUTE_MS);
    expect(cluster.memberStatus()).toBe(status);
  },
);

it('moves only instances that can migrate, and starts only those that should autostart', () => {
  const cluster = clusterOf('incus-7', {
    local: {},
    gpu: { pool: 'remote', devices: { card: { type: 'gpu' } } },
    manual: { pool: 'remote', config: { 'boot.autostart': 'false' } },
    stopped: { pool: 'remote', status: 'Stopped', config: { 'boot.autostart': 'true' } },
  });
  failHosts(cluster, 'node-2');
  expect(['local', 'gpu', 'manual', 'stopped'].map((name) => cluster.stateOf(name))).toEqual([
    'Stopped on node-2',
    'Stopped on node-2',
    'Stopped on node-1',
    'Running on node-3',
  ]);
});

it('waits for the threshold', () => {
  const cluster = clusterOf('lxd-6', WEB, '200');
  failHosts(cluster, 'node-2');
  expect(cluster.stateOf('web')).toBe('Stopped on node-2');
  cluster.scene.clock.advance(2 * MINUTE_MS);
  expect(cluster.stateOf('web')).toBe('Running on node-1');
});

it.each([
  ['if the threshold is 0', '0', ['node-2']],
  ['without quorum', '30', ['node-2', 'node-3']],
])('does not heal %s', (_title, seconds, failed) => {
  const cluster = clusterOf('lxd-6', WEB, seconds);
  failHosts(cluster, ...failed);
  expect(cluster.stateOf('web')).toBe('Stopped on node-2');
});

it.each([
  ['lxd-5.21', 'auto', 'lost', 'Stopped on node-2'],
  ['lxd-5.21', 'stop', 'ready', 'Running on node-1'],
  ['lxd-6', 'auto', 'ready', 'Running on node-1'],
] as const)(
  'on %s, a host directory with cluster.evacuate=%s leaves the database %s',
  (version, mode, database, web) => {
    const devices = { share: { type: 'disk', source: '/srv', path: '/mnt' } };
    const cluster = clusterOf(version, { files: { devices, config: { 'cluster.evacuate': mode } }, ...WEB });
    failHosts(cluster, 'node-2');
    expect([cluster.scene.world.databaseState(), cluster.stateOf('web')]).toEqual([database, web]);
  },
);

it('does not move an instance with a stored backup', () => {
  const cluster = clusterOf('lxd-6', { web: { pool: 'remote', backups: ['backup0'] } });
  failHosts(cluster, 'node-2');
  expect(cluster.stateOf('web')).toBe('Stopped on node-2');
});
