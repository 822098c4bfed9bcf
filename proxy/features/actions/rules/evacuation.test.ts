import { describe, expect, it } from 'vitest';
import { rulesFor } from '#core/domain/placement/rules.ts';
import {
  type ServerName,
  instance,
  member,
  members,
  outcomesOf,
  stateOf,
} from '#core/domain/placement/testing/state.ts';
import type { EvacuationMode, PlacementInstance, PlacementState } from '#core/domain/placement/types.ts';
import { planEvacuation } from './evacuation.ts';

const ALL = ['LXD 5.0', 'LXD 5.21', 'LXD 6.9', 'Incus 6', 'Incus 7'] as const;
const NEWER_LXD = ['LXD 5.21', 'LXD 6.9'] as const;
const VM = { type: 'virtual-machine' };
const HOST_DIRECTORY = { data: { type: 'disk', path: '/data', source: '/srv' } };

const evacuate = (
  server: ServerName,
  instances: PlacementInstance[],
  options: Partial<PlacementState> = {},
  mode: EvacuationMode = 'auto',
) => planEvacuation(stateOf(server, instances, options), 'node-3', mode);
const planOf = (
  server: ServerName,
  one: PlacementInstance,
  options: Partial<PlacementState> = {},
  mode: EvacuationMode = 'auto',
) => evacuate(server, [one], options, mode).instances[0];
const stopped = (location: string, count: number) =>
  Array.from({ length: count }, (_, index) =>
    instance(`${location}-${index}`, { location, status: 'Stopped' }),
  );

describe('a disk without a pool', () => {
  it.each([
    ['5.0.2', true],
    ['5.0.9', true],
    ['5.21.7', true],
    ['6.1', true],
    ['6.7', true],
    ['6.8', false],
    ['6.10', false],
  ])('on LXD %s crashes the daemon: %s', (version, crashes) => {
    expect(rulesFor({ product: 'lxd', version }).crashesOnDiskWithoutPool).toBe(crashes);
  });

  it.each(['auto', 'stop'] as const)('crashes LXD 5.21 in mode %s', (mode) => {
    const files = instance('files', { devices: HOST_DIRECTORY });
    expect(evacuate('LXD 5.21', [files, instance('web')], {}, mode).crashes).toEqual([files]);
  });

  it('is safe with cluster.evacuate=stop', () => {
    const plan = evacuate('LXD 5.21', [
      instance('files', { devices: HOST_DIRECTORY, config: { 'cluster.evacuate': 'stop' } }),
    ]);
    expect([plan.crashes, outcomesOf(plan)]).toEqual([[], { files: 'stops' }]);
  });

  it.each(['LXD 6.9', 'Incus 6', 'Incus 7'] as const)('stops the instance on %s', (server) => {
    const plan = evacuate(server, [instance('files', { devices: HOST_DIRECTORY })]);
    expect([plan.crashes, outcomesOf(plan)]).toEqual([[], { files: 'stops' }]);
  });
});

describe.each(ALL)('on %s', (server) => {
  it('an ephemeral instance is deleted and fails the evacuation', () => {
    const plan = evacuate(server, [instance('runner', { ephemeral: true })]);
    expect(outcomesOf(plan)).toEqual({ runner: 'deleted' });
    expect(plan.failure?.memberStatus).toBe(server === 'LXD 6.9' ? 'Evacuated' : 'Online');
  });

  it('an ephemeral instance is deleted without an error in mode stop', () => {
    const plan = evacuate(server, [instance('runner', { ephemeral: true })], {}, 'stop');
    expect([outcomesOf(plan), plan.failure]).toEqual([{ runner: 'deleted' }, null]);
  });

  it('a stateful VM migrates live, even if it is ephemeral', () => {
    const vm = instance('vm', { ...VM, ephemeral: true, config: { 'migration.stateful': 'Yes' } });
    expect(planOf(server, vm)?.outcome).toBe('live-migrates');
  });

  it.each([{}, VM])('an impossible live migration fails and leaves the instance running: %j', (type) => {
    expect(planOf(server, instance('a', type), {}, 'live-migrate')).toMatchObject({
      outcome: 'fails',
      keepsRunning: true,
    });
  });

  it.each(['true', '1', 'yes', 'on'])(
    'a stopped instance with boot.autostart=%s starts, except on LXD 5.0',
    (value) => {
      const dormant = instance('dormant', { status: 'Stopped', config: { 'boot.autostart': value } });
      expect(planOf(server, dormant)?.outcome).toBe(server === 'LXD 5.0' ? 'moves-stopped' : 'starts');
    },
  );

  it('an instance without a member of its architecture stays stopped', () => {
    const plan = evacuate(server, [instance('arm', { architecture: 'aarch64' })]);
    expect(outcomesOf(plan)).toEqual({ arm: server === 'Incus 6' ? 'fails' : 'stops' });
    expect(plan.instances[0]?.reason).toContain('aarch64');
  });

  it('a 32-bit instance runs on a 64-bit member', () => {
    expect(planOf(server, instance('old', { architecture: 'i686' }))?.eligible).toEqual(['node-1', 'node-2']);
  });

  it.each([
    { status: 'Offline' },
    { status: 'Evacuated' },
    { config: { 'scheduler.instance': 'manual' } },
    { config: { 'scheduler.instance': 'group' } },
  ])('a member with %j is not a target', (settings) => {
    expect(planOf(server, instance('web'), { members: members(settings) })?.eligible).toEqual(['node-2']);
  });

  it('the target is the member with the fewest instances, stopped ones included', () => {
    const plan = evacuate(server, [
      instance('web'),
      ...stopped('node-1', 2),
      instance('db', { location: 'node-2' }),
    ]);
    expect(plan.instances[0]).toMatchObject({ eligible: ['node-1', 'node-2'], possibleTargets: ['node-2'] });
  });
});

it.each<[string, Record<string, string>, readonly ServerName[]]>([
  ['TPM', { type: 'tpm' }, ALL],
  ['GPU', { type: 'gpu' }, []],
  ['remote volume', { type: 'disk', pool: 'ceph', source: 'data', path: '/data' }, ALL],
  ['local volume', { type: 'disk', pool: 'local', source: 'data', path: '/data' }, []],
  ['agent disk', { type: 'disk', source: 'agent:config' }, ['Incus 6', 'Incus 7']],
  ['cloud-init disk', { type: 'disk', source: 'cloud-init:config' }, ['Incus 6', 'Incus 7']],
  ['tmpfs disk', { type: 'disk', source: 'tmpfs:', path: '/tmp' }, ['Incus 7']],
  ['NIC on a managed network', { type: 'nic', network: 'managed' }, ALL],
  ['NIC on a physical network', { type: 'nic', network: 'uplink' }, ['Incus 7']],
  ['NIC with a managed parent', { type: 'nic', nictype: 'bridged', parent: 'managed' }, ALL.slice(1)],
  ['NIC with an unmanaged parent', { type: 'nic', nictype: 'bridged', parent: 'unmanaged' }, []],
])('an instance with a %s moves only on the servers that support it', (_name, device, servers) => {
  const moves = (server: ServerName) =>
    planOf(server, instance('a', { devices: { device } }))?.outcome === 'restarts';
  expect(ALL.filter(moves)).toEqual(servers);
});

describe('a forced move with a volume on a local pool', () => {
  const options = {
    config: { 'cluster.evacuate': 'migrate' },
    devices: { data: { type: 'disk', pool: 'local', source: 'data', path: '/data' } },
  };

  it('fails before the move on LXD 5.0', () => {
    expect(planOf('LXD 5.0', instance('db', options))).toMatchObject({ outcome: 'fails', eligible: [] });
  });

  it.each(['LXD 6.10', 'Incus 6', 'Incus 7'] as const)('fails after the move on %s', (server) => {
    const plan = planOf(server, instance('db', options));
    expect(plan).toMatchObject({ outcome: 'fails', eligible: ['node-1', 'node-2'] });
  });

  it.each(['Incus 6', 'Incus 7'] as const)(
    'succeeds with a warning for a stopped instance on %s',
    (server) => {
      const plan = planOf(server, instance('db', { ...options, status: 'Stopped' }));
      expect(plan).toMatchObject({
        outcome: 'moves-stopped',
        caveat: { text: expect.stringContaining('cannot start') },
      });
    },
  );
});

describe('an instance of the same name in another project, on the only target', () => {
  const devices = { eth0: { type: 'nic', network: 'managed' } };
  it.each([
    ['on the same bridge', {}, devices, true, 'fails'],
    ['on a bridge without DNS', {}, devices, false, 'restarts'],
    ['on another network', {}, { eth0: { type: 'nic', network: 'ovn' } }, true, 'restarts'],
    ['if this one is stopped', { status: 'Stopped' }, devices, true, 'moves-stopped'],
    [
      'if this one autostarts',
      { status: 'Stopped', config: { 'boot.autostart': 'true' } },
      devices,
      true,
      'fails',
    ],
  ])('%s', (_, own, otherDevices, hasDns, outcome) => {
    const other = instance('web', { project: 'shop', location: 'node-1', devices: otherDevices });
    const plan = evacuate('LXD 6.10', [instance('web', { devices, ...own }), other], {
      members: [member('node-1'), member('node-3')],
      networks: [{ name: 'managed', type: 'bridge', managed: true, hasDns }],
    });
    expect(outcomesOf(plan)).toEqual({ web: outcome });
  });
});

describe('after an error', () => {
  const instances = [instance('c'), instance('b', { ephemeral: true }), instance('a')];
  it.each([
    ['LXD 5.0', 'unchanged'],
    ['LXD 5.21', 'unchanged'],
    ['LXD 6.9', 'unchanged'],
    ['Incus 6', 'stops'],
    ['Incus 7', 'restarts'],
  ] as const)('the next instance by name on %s: %s', (server, next) => {
    expect(outcomesOf(evacuate(server, instances))).toEqual({ a: 'restarts', b: 'deleted', c: next });
  });

  it('instances of another project are unknown, except those of default', () => {
    const plan = evacuate('LXD 6.9', [
      instance('runner', { project: 'ci', ephemeral: true }),
      instance('db', { project: 'shop' }),
      instance('web'),
    ]);
    expect(outcomesOf(plan)).toEqual({ web: 'restarts', runner: 'deleted', db: 'unknown' });
  });

  it('instances that Incus 6 moves in parallel are unknown', () => {
    const large = [member('node-1'), member('node-3', { cpuThreads: 64 })];
    expect(outcomesOf(evacuate('Incus 6', instances, { members: large }))).toEqual({
      a: 'unknown',
      b: 'deleted',
      c: 'unknown',
    });
  });
});

describe('cluster groups', () => {
  const gpu = { groups: ['default', 'gpu'] };
  const trainer = instance('trainer', { config: { 'volatile.cluster.group': 'gpu' } });
  const projects = [
    { name: 'shop', config: { restricted: 'true', 'restricted.cluster.groups': 'edge, gpu' } },
  ];
  const shop = instance('web', { project: 'shop' });

  it.each(NEWER_LXD)('%s ignores the group of an instance, and the plan warns of it', (server) => {
    expect(planOf(server, trainer, { members: members(gpu) })).toMatchObject({
      eligible: ['node-1', 'node-2'],
      caveat: { text: expect.stringContaining('gpu') },
    });
  });

  it.each(['Incus 6', 'Incus 7'] as const)('%s keeps an instance in its group', (server) => {
    expect(planOf(server, trainer, { members: members(gpu) })).toMatchObject({
      eligible: ['node-1'],
      caveat: null,
    });
  });

  it('only Incus 7 uses a member with scheduler.instance=group for its own group', () => {
    const options = { members: members({ ...gpu, config: { 'scheduler.instance': 'group' } }) };
    expect(ALL.filter((server) => planOf(server, trainer, options)?.eligible.includes('node-1'))).toEqual([
      'Incus 7',
    ]);
  });

  it.each([...NEWER_LXD, 'Incus 7'] as const)('%s applies the restriction of a project', (server) => {
    expect(planOf(server, shop, { members: members({}, gpu), projects })).toMatchObject({
      outcome: 'restarts',
      possibleTargets: ['node-2'],
    });
  });

  it('Incus 6 ignores the restriction of a project', () => {
    expect(planOf('Incus 6', shop, { members: members({}, gpu), projects })?.eligible).toEqual([
      'node-1',
      'node-2',
    ]);
  });

  it('LXD 5.0 fails if it chooses a member that the project forbids', () => {
    const plan = evacuate('LXD 5.0', [shop, ...stopped('node-2', 1)], {
      members: members({}, gpu),
      projects,
    });
    expect(outcomesOf(plan)).toEqual({ web: 'fails' });
  });
});

describe('placement groups on LXD 6', () => {
  const inGroup = (name: string, location: string) =>
    instance(name, { location, config: { 'placement.group': 'g' } });
  const group = (policy: string, rigor: string) => ({
    placementGroups: [{ project: 'default', name: 'g', config: { policy, rigor } }],
  });
  const everywhere = [inGroup('a', 'node-1'), inGroup('b', 'node-2'), inGroup('c', 'node-3')];

  it('a strict spread group on every member leaves the instance stopped', () => {
    const plan = evacuate('LXD 6.9', everywhere, group('spread', 'strict'));
    expect([outcomesOf(plan), plan.failure]).toEqual([{ c: 'stops' }, null]);
  });

  it('a strict spread group moves to the member without a peer', () => {
    const plan = evacuate(
      'LXD 6.9',
      [...everywhere.slice(1), ...stopped('node-1', 5)],
      group('spread', 'strict'),
    );
    expect(plan.instances[0]?.possibleTargets).toEqual(['node-1']);
  });

  it('a permissive spread group moves', () => {
    expect(outcomesOf(evacuate('LXD 6.9', everywhere, group('spread', 'permissive')))).toEqual({
      c: 'restarts',
    });
  });

  it('a strict compact group moves to one member together', () => {
    const together = ['a', 'b', 'c', 'd'].map((name) => inGroup(name, 'node-3'));
    const plan = evacuate('LXD 6.9', [...together, ...stopped('node-1', 1)], group('compact', 'strict'));
    expect(plan.instances.map(({ possibleTargets }) => possibleTargets)).toEqual(
      together.map(() => ['node-2']),
    );
  });
});

describe('an unavailable pool', () => {
  const broken = { members: members({ unavailablePools: ['local'] }) };
  it.each([
    ['node-1', 'restarts'],
    ['node-2', 'fails'],
    ['node-9', 'unknown'],
  ])('with more instances on %s, the outcome is: %s', (busy, outcome) => {
    expect(outcomesOf(evacuate('LXD 6.9', [instance('web'), ...stopped(busy, 1)], broken))).toEqual({
      web: outcome,
    });
  });
});

describe('missing inputs', () => {
  it('a scriptlet makes every eligible member a possible target', () => {
    const plan = evacuate('Incus 7', [instance('web'), ...stopped('node-1', 5)], { hasScriptlet: true });
    expect(plan.instances[0]?.possibleTargets).toEqual(['node-1', 'node-2']);
    expect(plan.limits).toMatchObject([{ kind: 'scriptlet', major: true }]);
  });

  it.each([
    [{ hasScriptlet: null }, 'scriptlet'],
    [{ projects: null }, 'projects'],
    [{ placementGroups: null }, 'placement-groups'],
    [{ networks: null }, 'networks'],
  ])('%j is reported', (options, kind) => {
    const web = instance('web', {
      config: { 'placement.group': 'g' },
      devices: { eth0: { type: 'nic', network: 'managed' } },
    });
    expect(evacuate('LXD 6.9', [web], options).limits).toMatchObject([{ kind }]);
  });

  it('a bridged NIC has an unknown outcome without the list of networks', () => {
    const web = instance('web', { devices: { eth0: { type: 'nic', nictype: 'bridged', parent: 'br0' } } });
    expect(planOf('Incus 6', web, { networks: null })?.outcome).toBe('unknown');
  });
});

describe('on Incus 7.8', () => {
  const block = { type: 'disk', pool: 'local', source: 'data' };
  const files = { ...block, path: '/data' };
  const STATEFUL = { ...VM, config: { 'migration.stateful': 'true' } };
  const following = { followingDisks: ['data'] };

  it.each<[string, Parameters<typeof instance>[1], string]>([
    ['a plain volume', { devices: { data: files } }, 'stops'],
    ['a dependent volume', { devices: { data: { ...files, dependent: 'true' } } }, 'restarts'],
    ['a volume that follows its VM', { ...VM, ...following, devices: { data: files } }, 'restarts'],
    [
      'a block volume that follows a stateful VM',
      { ...STATEFUL, ...following, devices: { data: block } },
      'live-migrates',
    ],
    [
      'a file system that would follow a stateful VM',
      { ...STATEFUL, ...following, devices: { data: files } },
      'stops',
    ],
    ['an unreadable volume', { ...VM, followingDisks: 'unreadable', devices: { data: block } }, 'unknown'],
  ])('the outcome with %s in a local pool is as on the server', (_title, options, outcome) => {
    const outcomeOn = (server: ServerName) => outcomesOf(evacuate(server, [instance('app', options)]))['app'];
    expect([outcomeOn('Incus 7.7'), outcomeOn('Incus 7.8')]).toEqual(['stops', outcome]);
  });

  it('a forced move takes along a file system that could not follow a live one', () => {
    const vm = instance('app', { ...STATEFUL, ...following, devices: { data: files } });
    expect(outcomesOf(evacuate('Incus 7.8', [vm], {}, 'migrate'))).toEqual({ app: 'restarts' });
  });

  it('any instance can be the first to choose its target', () => {
    const instances = [instance('a'), instance('b'), instance('other', { location: 'node-2' })];
    const targetsOn = (server: ServerName) => evacuate(server, instances).instances[0]?.possibleTargets;
    expect([targetsOn('Incus 7'), targetsOn('Incus 7.8')]).toEqual([['node-1'], ['node-1', 'node-2']]);
  });

  it('a boot order stops the other instances of its project early', () => {
    const ordered = instance('db', { config: { 'boot.autostart.priority': '10' } });
    const kindsOf = (server: ServerName, other: PlacementInstance) =>
      evacuate(server, [ordered, other]).limits.map(({ kind }) => kind);
    expect(kindsOf('Incus 7.8', instance('web'))).toEqual(['boot-order']);
    expect(kindsOf('Incus 7.8', instance('web', { project: 'shop' }))).toEqual([]);
    expect(kindsOf('Incus 7', instance('web'))).toEqual([]);
  });
});
