import { describe, expect, it } from 'vitest';
import type { Device } from '../instances/instance.ts';
import { settingsOf } from '../instances/settings.ts';
import { maintain } from '../maintenance.ts';
import { perVersion, TestCluster } from '../testing/evacuation.ts';
import { named, createTestWorld } from '../testing/test-world.ts';
import { versionNames } from '../versions.ts';
import type { VersionName } from '../versions.ts';
import { rejectionOf } from './rejection.ts';

const share = { type: 'disk', source: '/srv/share', path: '/mnt' };
const STOP = { 'cluster.evacuate': 'stop' };
const ORIGIN = 'volatile.evacuate.origin';
const statefulVm = { type: 'virtual-machine', config: { 'migration.stateful': 'yes' } } as const;

describe('an instance with a host directory', () => {
  const crash = ['Lost', 'down', 'Running on node-2'];
  const outcomes = perVersion(['Success', 'up', 'Stopped on node-2'], {
    'lxd-5.0': crash,
    'lxd-5.21': crash,
  });

  describe.each(['', 'stop'])('in mode "%s"', (mode) => {
    it.each(outcomes)('on %s gives %j', (version, expected) => {
      const cluster = new TestCluster(version, { files: { devices: { share } } });
      const result = cluster.run('evacuate', mode);
      expect([result, named(cluster.scene.world, 'node-2').power, cluster.stateOf('files')]).toEqual(
        expected,
      );
    });
  });

  it.each(versionNames)('does not crash %s with cluster.evacuate=stop', (version) => {
    const cluster = new TestCluster(version, { files: { devices: { share }, config: STOP } });
    expect([cluster.run('evacuate'), cluster.stateOf('files')]).toEqual(['Success', 'Stopped on node-2']);
  });
});

describe('devices', () => {
  const incus7 = ['incus-7', 'incus-7.8'] as const;
  const incus = ['incus-6', ...incus7] as const;
  it.each<[string, Device, readonly VersionName[]]>([
    ['a TPM', { type: 'tpm' }, versionNames],
    ['a volume in a shared pool', { type: 'disk', pool: 'remote', source: 'v', path: '/v' }, versionNames],
    ['a volume in a local pool', { type: 'disk', pool: 'local', source: 'v', path: '/v' }, []],
    ['a GPU', { type: 'gpu' }, []],
    ['a cloud-init disk', { type: 'disk', source: 'cloud-init:config' }, incus],
    ['an agent disk', { type: 'disk', source: 'agent:config' }, incus],
    ['a tmpfs disk', { type: 'disk', source: 'tmpfs:', path: '/t' }, incus7],
    [
      'a NIC on a managed parent',
      { type: 'nic', nictype: 'bridged', parent: 'br0' },
      ['lxd-5.21', 'lxd-6', 'lxd-6.10', ...incus],
    ],
    ['a NIC on an unmanaged parent', { type: 'nic', nictype: 'bridged', parent: 'br9' }, []],
    ['a NIC on a physical network', { type: 'nic', network: 'uplink' }, incus7],
  ])('%s migrates on the expected versions', (_title, device, expected) => {
    const migrating = versionNames.filter((version) => {
      const cluster = new TestCluster(version, { app: { devices: { device } } });
      cluster.scene.networks.put({ name: 'uplink', project: 'default', type: 'physical', managed: true });
      cluster.run('evacuate');
      return cluster.stateOf('app') === 'Running on node-1';
    });
    expect(migrating).toEqual(expected);
  });
});

describe.each(versionNames)('on %s', (version) => {
  it('deletes an ephemeral instance that was to move, and fails', () => {
    const cluster = new TestCluster(version, { job: { ephemeral: true } });
    expect([cluster.run('evacuate'), cluster.stateOf('job')]).toEqual(['Failure', 'deleted']);
  });

  it('deletes an ephemeral instance that was to stop, and succeeds', () => {
    const cluster = new TestCluster(version, { job: { ephemeral: true, config: STOP } });
    expect([cluster.run('evacuate', 'stop'), cluster.stateOf('job')]).toEqual(['Success', 'deleted']);
  });

  it('keeps an ephemeral instance that migrates live', () => {
    const cluster = new TestCluster(version, { job: { ...statefulVm, ephemeral: true } });
    expect([cluster.run('evacuate'), cluster.stateOf('job')]).toEqual(['Success', 'Running on node-1']);
    expect([cluster.run('restore'), cluster.stateOf('job')]).toEqual(['Success', 'Running on node-2']);
  });

  it.each(['container', 'virtual-machine'] as const)('fails to migrate a stateless %s live', (type) => {
    const cluster = new TestCluster(version, {
      app: { type, config: { 'cluster.evacuate': 'live-migrate' } },
    });
    expect([cluster.run('evacuate'), cluster.stateOf('app')]).toEqual(['Failure', 'Running on node-2']);
  });

  it('keeps the origin of the first evacuation until the restore', () => {
    const cluster = new TestCluster(version, { app: {} });
    cluster.run('evacuate');
    cluster.run('evacuate', '', 'node-1');
    expect([cluster.stateOf('app'), cluster.instance('app')?.config[ORIGIN]]).toEqual([
      'Running on node-3',
      'node-2',
    ]);
    cluster.run('restore', '', 'node-1');
    expect(cluster.stateOf('app')).toBe('Running on node-3');
    cluster.run('restore');
    const [app] = cluster.scene.instances.list().map((instance) => settingsOf(instance, 1).config);
    expect(cluster.stateOf('app')).toBe('Running on node-2');
    expect(Object.keys(app ?? { [ORIGIN]: '' })).not.toContain(ORIGIN);
  });

  it('marks an instance that it stopped as RUNNING, without an origin', () => {
    const cluster = new TestCluster(version, { db: { config: STOP } });
    cluster.run('evacuate');
    const [config] = cluster.scene.instances.list().map((instance) => settingsOf(instance, 1).config);
    expect([config?.['volatile.last_state.power'], config?.[ORIGIN]]).toEqual(['RUNNING', undefined]);
  });

  it('evacuates and restores every member of the default population without an error or a loss', () => {
    const stage = createTestWorld(3, 1, 90, version);
    for (const member of stage.world.members()) {
      for (const action of ['evacuate', 'restore'] as const) {
        const { id } = maintain(action, member, stage);
        stage.clock.advance(3000);
        expect(stage.operations.get(id)?.operation).toMatchObject({ status: 'Success', err: '' });
      }
    }
    expect(stage.instances.list()).toHaveLength(90);
  });
});

it.each(perVersion('Running', { 'lxd-5.0': 'Stopped' }))(
  'on %s a stopped instance with boot.autostart is %s on the target and after the restore',
  (version, status) => {
    const cluster = new TestCluster(version, {
      auto: { status: 'Stopped', config: { 'boot.autostart': 'on' } },
      idle: { status: 'Stopped' },
    });
    const states = (): string[] => [cluster.stateOf('auto'), cluster.stateOf('idle')];
    cluster.run('evacuate');
    expect(states()).toEqual([`${status} on node-1`, 'Stopped on node-3']);
    cluster.run('restore');
    expect(states()).toEqual([`${status} on node-2`, 'Stopped on node-2']);
  },
);

it.each([
  ['lxd-5.0', 'Stopped on node-2'],
  ['incus-6', 'Stopped on node-1'],
  ['incus-7', 'Stopped on node-1'],
] as const)(
  'on %s a forced move without the local volume fails and leaves the instance %s',
  (version, state) => {
    const data = { type: 'disk', pool: 'local', source: 'data', path: '/data' };
    const cluster = new TestCluster(version, {
      app: { devices: { data }, config: { 'cluster.evacuate': 'migrate' } },
    });
    expect([cluster.run('evacuate'), cluster.stateOf('app')]).toEqual(['Failure', state]);
  },
);

it.each([
  ['lxd-5.0', 'Running on node-2'],
  ['incus-6', 'Frozen on node-1'],
  ['incus-7', 'Frozen on node-1'],
] as const)('a restore on %s leaves an instance that was frozen meanwhile %s', (version, state) => {
  const cluster = new TestCluster(version, { app: {} });
  cluster.run('evacuate');
  for (const instance of cluster.scene.instances.list())
    cluster.scene.instances.setStatus(instance, 'Frozen');
  cluster.run('restore');
  expect(cluster.stateOf('app')).toBe(state);
});

describe('without an eligible target', () => {
  const withoutTargets = (cluster: TestCluster): TestCluster => {
    for (const member of cluster.scene.world.members()) member.config = { 'scheduler.instance': 'manual' };
    return cluster;
  };

  it.each(perVersion('Success', { 'incus-6': 'Failure', 'incus-7': 'Failure', 'incus-7.8': 'Success' }))(
    '%s stops the instance and reports %s',
    (version, result) => {
      const cluster = withoutTargets(new TestCluster(version, { app: {} }));
      expect([cluster.run('evacuate'), cluster.stateOf('app')]).toEqual([result, 'Stopped on node-2']);
    },
  );

  it.each(['lxd-5.0', 'lxd-5.21', 'lxd-6'] as const)('%s starts it again in the restore', (version) => {
    const cluster = withoutTargets(new TestCluster(version, { app: {} }));
    cluster.run('evacuate');
    expect([cluster.run('restore'), cluster.stateOf('app')]).toEqual(['Success', 'Running on node-2']);
  });
});

describe('after a failure', () => {
  const failed = (version: VersionName): TestCluster => {
    const cluster = new TestCluster(version, { c: {}, b: { ephemeral: true }, a: {} });
    cluster.run('evacuate');
    return cluster;
  };

  it.each(perVersion('Online', { 'lxd-6': 'Evacuated' }))('the member on %s is %s', (version, status) => {
    expect(failed(version).memberStatus()).toBe(status);
  });

  it.each(
    perVersion('Running on node-2', { 'incus-6': 'Stopped on node-2', 'incus-7': 'Running on node-3' }),
  )('%s has moved the earlier names and leaves the later ones %s', (version, state) => {
    const cluster = failed(version);
    expect(['a', 'b', 'c'].map((name) => cluster.stateOf(name))).toEqual([
      'Running on node-1',
      'deleted',
      state,
    ]);
  });

  const restored = ['Success', 'Running on node-2'];
  it.each(perVersion(['Failure', 'Running on node-1'], { 'lxd-6': restored, 'incus-7': restored }))(
    'a restore on %s gives %j',
    (version, expected) => {
      const cluster = failed(version);
      expect([cluster.run('restore'), cluster.stateOf('a')]).toEqual(expected);
    },
  );
});

describe('a restore', () => {
  const ignored = ['Running on node-2', 'Running on node-2'];
  it.each(perVersion(['Running on node-1', 'Stopped on node-2'], { 'lxd-5.0': ignored, 'incus-6': ignored }))(
    'with mode skip on %s leaves %j',
    (version, expected) => {
      const cluster = new TestCluster(version, { app: {}, db: { config: STOP } });
      cluster.run('evacuate');
      expect([cluster.run('restore', 'skip'), cluster.memberStatus()]).toEqual(['Success', 'Online']);
      expect([cluster.stateOf('app'), cluster.stateOf('db')]).toEqual(expected);
    },
  );

  it.each(perVersion(['Evacuated', 'Online'], { 'incus-7': ['Evacuating', 'Restoring'] }))(
    'and an evacuation on %s start with the statuses %j',
    (version, expected) => {
      const cluster = new TestCluster(version, { app: {} });
      const statuses = (['evacuate', 'restore'] as const).map((action) => {
        cluster.start(action);
        const status = cluster.memberStatus();
        cluster.scene.clock.advance(3000);
        return status;
      });
      expect(statuses).toEqual(expected);
    },
  );

  it('that overlaps an evacuation on LXD 5.0 leaves the member Online and empty', () => {
    const cluster = new TestCluster('lxd-5.0', { app: {} });
    cluster.start('evacuate');
    expect(cluster.run('restore')).toBe('Success');
    expect([cluster.memberStatus(), cluster.stateOf('app')]).toEqual(['Online', 'Running on node-1']);
  });
});

describe('rejected requests', () => {
  const statusFor = ({ scene: stage }: TestCluster, name: string, force = false): number =>
    rejectionOf('evacuate', named(stage.world, name), stage, force)?.status ?? 202;

  it.each(perVersion(202, { 'lxd-6': 400 }))(
    '%s responds to evacuating the last voter with %i',
    (version, status) => {
      const cluster = new TestCluster(version);
      cluster.run('evacuate', '', 'node-2');
      expect(statusFor(cluster, 'node-3')).toBe(202);
      cluster.run('evacuate', '', 'node-3');
      expect([statusFor(cluster, 'node-1'), statusFor(cluster, 'node-1', true)]).toEqual([status, 202]);
    },
  );

  it.each([0, 30_000])('LXD 6 accepts a second voter %i ms after the third died', (ms) => {
    const cluster = new TestCluster('lxd-6');
    cluster.scene.world.powerOff(named(cluster.scene.world, 'node-3'), 'kill');
    cluster.scene.clock.advance(ms);
    expect(statusFor(cluster, 'node-2')).toBe(202);
  });

  it.each(perVersion<number | undefined>(undefined, { 'lxd-6.10': 409 }))(
    '%s rejects a restore during the evacuation of another member with %s',
    (version, status) => {
      const cluster = new TestCluster(version);
      cluster.run('evacuate', '', 'node-3');
      cluster.start('evacuate');
      const member = named(cluster.scene.world, 'node-3');
      expect(rejectionOf('restore', member, cluster.scene)?.status).toBe(status);
    },
  );

  it.each(perVersion<(number | undefined)[]>([undefined, undefined], { 'lxd-6.10': [409, 409] }))(
    '%s rejects a restore and an evacuation during the restore of another member with %j',
    (version, statuses) => {
      const cluster = new TestCluster(version);
      cluster.run('evacuate', '', 'node-3');
      cluster.run('evacuate');
      cluster.start('restore');
      const { scene } = cluster;
      expect([
        rejectionOf('restore', named(scene.world, 'node-3'), scene)?.status,
        rejectionOf('evacuate', named(scene.world, 'node-1'), scene, true)?.status,
      ]).toEqual(statuses);
    },
  );

  it.each(perVersion(202, { 'lxd-6': 400 }))(
    '%s responds to a concurrent evacuation with %i',
    (version, status) => {
      const cluster = new TestCluster(version);
      cluster.start('evacuate');
      expect(statusFor(cluster, 'node-3')).toBe(status);
    },
  );

  it.each(perVersion(202, { 'lxd-5.21': 400, 'lxd-6': 400 }))(
    '%s responds with %i while a pool is unavailable',
    (version, status) => {
      const cluster = new TestCluster(version);
      const { pools, world } = cluster.scene;
      for (const pool of pools.list()) pools.setAvailable(pool, named(world, 'node-2'), false);
      expect([statusFor(cluster, 'node-2'), statusFor(cluster, 'node-3')]).toEqual([status, 202]);
    },
  );
});

it.each(perVersion(['Failure', 'Stopped on node-1', 1], { 'lxd-5.0': ['Success', 'Running on node-2', 0] }))(
  'on %s, the restore of an instance with a stored backup gives %j',
  (version, expected) => {
    const cluster = new TestCluster(version, { db: { backups: ['backup0'] } });
    expect(cluster.run('evacuate')).toBe('Success');
    expect([cluster.run('restore'), cluster.stateOf('db'), cluster.instance('db')?.backups?.length]).toEqual(
      expected,
    );
  },
);

it.each(perVersion('Success', { 'incus-6': 'Failure', 'incus-7': 'Failure', 'incus-7.8': 'Success' }))(
  'on %s, the restore of a Ready instance ends with %s',
  (version, status) => {
    const config = { 'volatile.evacuate.origin': 'node-2' };
    const cluster = new TestCluster(version, { app: { on: 'node-1', status: 'Ready', config } });
    cluster.run('evacuate');
    expect(cluster.run('restore')).toBe(status);
  },
);

describe('Incus 7.8, unlike its predecessors,', () => {
  const PROTECTED = { ...STOP, 'security.protection.start': 'true' };

  it.each([
    ['incus-7', ['Failure', 'Evacuated', 'Running on node-1']],
    ['incus-7.8', ['Failure', 'Online', 'Running on node-2']],
  ] as const)('completes a restore that fails (%s)', (version, expected) => {
    const cluster = new TestCluster(version, { app: {}, db: { config: PROTECTED } });
    cluster.run('evacuate');
    expect([cluster.run('restore'), cluster.memberStatus(), cluster.stateOf('app')]).toEqual(expected);
  });

  it.each([
    ['incus-7', 'Stopped on node-2'],
    ['incus-7.8', 'Running on node-2'],
  ] as const)('starts what a failed evacuation left stopped elsewhere (%s)', (version, state) => {
    const data = { type: 'disk', pool: 'local', source: 'data', path: '/data' };
    const cluster = new TestCluster(version, { app: { devices: { data } }, off: { status: 'Stopped' } });
    cluster.run('evacuate', 'migrate');
    cluster.run('restore');
    expect([cluster.stateOf('app'), cluster.stateOf('off')]).toEqual([state, 'Stopped on node-2']);
  });

  it.each([
    ['incus-7', {}, ['Stopped on node-2', 'Running on node-2', 'Running on node-2']],
    ['incus-7.8', {}, ['Running on node-2', 'Running on node-1', 'Running on node-2']],
    [
      'incus-7.8',
      { 'boot.stop.priority': '1' },
      ['Running on node-2', 'Running on node-1', 'Stopped on node-2'],
    ],
  ] as const)('moves first, and stops an ordered project at once (%s, %j)', (version, config, expected) => {
    const cluster = new TestCluster(version, { a: { config: STOP }, b: { config }, c: {} });
    cluster.start('evacuate');
    cluster.scene.clock.advance(cluster.scene.world.timings.evacuationMs / 4);
    expect(['a', 'b', 'c'].map((name) => cluster.stateOf(name))).toEqual(expected);
    cluster.scene.clock.advance(cluster.scene.world.timings.evacuationMs);
    expect(cluster.stateOf('c')).toBe('Running on node-3');
  });
});
