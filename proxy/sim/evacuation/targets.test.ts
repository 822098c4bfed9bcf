import { describe, expect, it } from 'vitest';
import type { Member } from '../member.ts';
import type { PlacementGroup } from '../placement-groups.ts';
import { perVersion, TestCluster } from '../testing/evacuation.ts';
import type { InstanceSpec } from '../testing/evacuation.ts';
import { named } from '../testing/test-world.ts';
import { versionNames } from '../versions.ts';

/** Evacuates node-2 and returns the state of `app`. Without any rule it goes to node-1. */
function evacuate(cluster: TestCluster, members: Record<string, Partial<Member>> = {}): string {
  for (const [name, change] of Object.entries(members))
    Object.assign(named(cluster.scene.world, name), change);
  cluster.run('evacuate');
  return cluster.stateOf('app');
}

describe.each(versionNames)('on %s', (version) => {
  it('chooses the member with the fewest instances, counting stopped and just moved ones', () => {
    const stopped = { on: 'node-1', status: 'Stopped' } as const;
    const cluster = new TestCluster(version, { x: stopped, y: stopped, app: {}, b: {}, c: {} });
    expect([evacuate(cluster), cluster.stateOf('b'), cluster.stateOf('c')]).toEqual([
      'Running on node-3',
      'Running on node-3',
      'Running on node-1',
    ]);
  });

  it.each<[string, Partial<Member>]>([
    ['of another architecture', { architecture: 'aarch64' }],
    ['with scheduler.instance=manual', { config: { 'scheduler.instance': 'manual' } }],
    ['with scheduler.instance=group', { config: { 'scheduler.instance': 'group' } }],
    ['that is evacuated', { evacuation: 'evacuated' }],
    ['that is down', { responsive: false }],
  ])('skips a member %s', (_title, change) => {
    expect(evacuate(new TestCluster(version, { app: {} }), { 'node-1': change })).toBe('Running on node-3');
  });

  it('runs an i686 instance on an x86_64 member', () => {
    expect(evacuate(new TestCluster(version, { app: { architecture: 'i686' } }))).toBe('Running on node-1');
  });
});

describe('cluster groups', () => {
  const app = { config: { 'volatile.cluster.group': 'gpu' } };

  it.each(perVersion('node-1', { 'incus-6': 'node-3', 'incus-7': 'node-3' }))(
    '%s moves an instance of the group of node-3 to %s',
    (version, target) => {
      const state = evacuate(new TestCluster(version, { app }), { 'node-3': { groups: ['gpu'] } });
      expect(state).toBe(`Running on ${target}`);
    },
  );

  it.each(perVersion('node-3', { 'incus-7': 'node-1' }))(
    '%s chooses %s when node-1 accepts only instances of their common group',
    (version, target) => {
      const state = evacuate(new TestCluster(version, { app }), {
        'node-1': { groups: ['gpu'], config: { 'scheduler.instance': 'group' } },
        'node-3': { groups: ['gpu'] },
      });
      expect(state).toBe(`Running on ${target}`);
    },
  );

  it.each(
    perVersion('Running on node-3', { 'lxd-5.0': 'Stopped on node-2', 'incus-6': 'Running on node-1' }),
  )('%s leaves an instance of a project restricted to node-3 %s', (version, state) => {
    const cluster = new TestCluster(version, { app: { project: 'web' } });
    const config = { restricted: 'true', 'restricted.cluster.groups': 'edge, gpu' };
    cluster.scene.projects.configure('web', config, 'node-1');
    expect(evacuate(cluster, { 'node-3': { groups: ['gpu'] } })).toBe(state);
  });

  it('ignores restricted.cluster.groups in a project that is not restricted', () => {
    const cluster = new TestCluster('lxd-6', { app: { project: 'web' } });
    cluster.scene.projects.configure('web', { 'restricted.cluster.groups': 'gpu' }, 'node-1');
    expect(evacuate(cluster, { 'node-3': { groups: ['gpu'] } })).toBe('Running on node-1');
  });
});

describe('placement groups on LXD 6', () => {
  const inGroup = (on: string): InstanceSpec => ({ on, config: { 'placement.group': 'g' } });
  const clusterWith = (
    config: PlacementGroup['config'],
    instances: Record<string, InstanceSpec>,
  ): TestCluster => {
    const cluster = new TestCluster('lxd-6', { app: inGroup('node-2'), ...instances });
    cluster.scene.placementGroups.put({ name: 'g', project: 'default', config });
    return cluster;
  };

  it.each([
    ['strict', 'Stopped on node-2'],
    ['permissive', 'Running on node-1'],
  ] as const)('a %s spread group with an instance on every other member leaves it %s', (rigor, state) => {
    const cluster = clusterWith({ policy: 'spread', rigor }, { x: inGroup('node-1'), y: inGroup('node-3') });
    expect(evacuate(cluster)).toBe(state);
  });

  it('a strict compact group moves to one member together', () => {
    const cluster = clusterWith({ policy: 'compact', rigor: 'strict' }, { b: inGroup('node-2') });
    expect([evacuate(cluster), cluster.stateOf('b')]).toEqual(['Running on node-1', 'Running on node-1']);
  });
});
