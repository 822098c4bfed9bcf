import { describe, expect, it } from 'vitest';
import { GIB, instance } from '#core/domain/placement/testing/state.ts';
import { predictFailure } from './failure.ts';
import { healing, host, hosts, inputOf, remote } from './testing/inputs.ts';
import type { ResilienceInput } from './types.ts';

const outcomeOf = (input: ResilienceInput, failed = ['node-3']) => predictFailure(input, failed).outcomes[0];

/** Maps each instance to its cause, or to its outcome if it has none. */
const resultsOf = (input: ResilienceInput, failed?: string[]): Record<string, string> =>
  Object.fromEntries(
    outcomeOf(input, failed)?.instances.map(({ name, cause, outcome }) => [name, cause ?? outcome]) ?? [],
  );

const sized = (name: string, limit: string) => remote(name, { config: { 'limits.memory': limit } });
const MANUAL = { config: { 'scheduler.instance': 'manual' } };

describe('quorum', () => {
  it('holds with two of three voters', () => {
    expect(predictFailure(inputOf([]), ['node-3']).quorum).toEqual({
      state: 'holds',
      voters: 3,
      remaining: 2,
      needed: 2,
    });
  });

  it('counts a voter that is already down, and heals nothing without quorum', () => {
    const input = inputOf([remote('web')], { members: hosts({ isDown: true, status: 'Offline' }) });
    expect(predictFailure(input, ['node-3']).quorum).toMatchObject({ state: 'lost', remaining: 1 });
    expect(resultsOf(input)).toEqual({ web: 'no-quorum' });
  });

  it('does not count on a stand-by being promoted', () => {
    const members = [...hosts(), host('node-4', { vote: null })];
    expect(predictFailure(inputOf([], { members }), ['node-1', 'node-2', 'node-1'])).toMatchObject({
      kind: 'selection',
      members: ['node-1', 'node-2'],
      summary: 'If node-1 and node-2 fail: quorum is lost, no running instance is affected.',
    });
  });

  it('makes restarts unknown if no voter is known', () => {
    const members = hosts({ vote: null }, { vote: null }, { vote: null });
    expect(resultsOf(inputOf([remote('web')], { members }))).toEqual({ web: 'unknown' });
  });
});

describe('with healing', () => {
  it('reports why each running instance stays down', () => {
    const instances = [
      remote('web'),
      remote('ephemeral', { ephemeral: true }),
      remote('stopped', { status: 'Stopped' }),
      instance('local'),
      remote('volume', { devices: { data: { type: 'disk', path: '/data', pool: 'local' } } }),
      remote('gpu', { devices: { card: { type: 'gpu' } } }),
      remote('pinned', { config: { 'cluster.evacuate': 'stop' } }),
      remote('manual', { config: { 'boot.autostart': 'false' } }),
      remote('arm', { architecture: 'aarch64' }),
      remote('elsewhere', { location: 'node-1' }),
      remote('locked', { config: { 'security.protection.start': 'true' } }),
    ];
    expect(resultsOf(inputOf(instances))).toEqual({
      web: 'restarts',
      ephemeral: 'restarts',
      local: 'local-storage',
      volume: 'local-storage',
      gpu: 'local-device',
      pinned: 'stop-mode',
      manual: 'no-autostart',
      locked: 'start-protected',
      arm: 'no-target',
    });
  });

  it('does not guess if an input is missing', () => {
    const instances = [
      { ...remote('devices'), expanded_devices: {} },
      instance('pool', { devices: { root: { type: 'disk', path: '/', pool: 'other' } } }),
      remote('group', { config: { 'placement.group': 'spread' } }),
      remote('status', { status: 'Unknown' }),
      remote('forced', { config: { 'cluster.evacuate': 'migrate' }, devices: { card: { type: 'gpu' } } }),
    ];
    expect(outcomeOf(inputOf(instances, { placementGroups: null }))).toMatchObject({
      restarts: 0,
      unknown: 5,
    });
  });

  it('doubts a restart only if an unread project could exclude every target', () => {
    const input = inputOf([remote('web')], { projects: null });
    expect(resultsOf(input)).toEqual({ web: 'restarts' });
    expect(resultsOf({ ...input, members: hosts({}, {}, { groups: ['gpu'] }) })).toEqual({ web: 'unknown' });
  });

  it('doubts a restart on a member whose pool is unavailable', () => {
    const members = hosts({ unavailablePools: ['ceph'] });
    expect(resultsOf(inputOf([remote('web')], { members }))).toEqual({ web: 'unknown' });
  });

  it.each([
    ['Incus 6', 'unknown'],
    ['Incus 7', 'restarts'],
  ] as const)('accounts for how %s handles an instance without a target', (server, web) => {
    const instances = [remote('arm', { architecture: 'aarch64', status: 'Stopped' }), remote('web')];
    expect(resultsOf(inputOf(instances, {}, server))).toEqual({ web });
  });

  it('chooses the member with the fewest instances, including stopped ones', () => {
    const input = inputOf([remote('web'), instance('idle', { location: 'node-1', status: 'Stopped' })]);
    expect(outcomeOf(input)?.instances[0]?.targets).toEqual(['node-2']);
  });

  it.each([true, null])('lists every candidate if hasScriptlet is %s', (hasScriptlet) => {
    const instances = [remote('web'), instance('other', { location: 'node-1' })];
    const input = inputOf(instances, { hasScriptlet }, 'Incus 7');
    expect(outcomeOf(input)?.instances[0]?.targets).toEqual(['node-1', 'node-2']);
  });

  it('leaves an instance down if its strict placement group is on every other member', () => {
    const config = { 'placement.group': 'db' };
    const instances = ['node-1', 'node-2', 'node-3'].map((location) =>
      remote(location, { location, config }),
    );
    const placementGroups = [
      { project: 'default', name: 'db', config: { policy: 'spread', rigor: 'strict' } },
    ];
    expect(resultsOf(inputOf(instances, { placementGroups }))).toEqual({ 'node-3': 'no-target' });
  });
});

describe('memory', () => {
  it('reports a certain overload if there is one target', () => {
    const input = inputOf([sized('a', '32GiB'), sized('b', '24GiB'), instance('c')], {
      members: hosts(MANUAL),
    });
    expect(predictFailure(input, ['node-3']).summary).toBe(
      'If node-3 fails: quorum holds, 2 instances restart elsewhere, 1 stays down (local storage), node-2 reaches 113% of its memory.',
    );
  });

  it('reports a target without huge pages for a VM that needs them', () => {
    const vm = remote('a', { type: 'virtual-machine', config: { 'limits.memory.hugepages': 'true' } });
    expect(outcomeOf(inputOf([vm]))?.summary).toContain('node-1 may run out of huge pages');
  });

  it('reports the worst case for each member of a tie', () => {
    const input = inputOf([sized('a', '64GiB'), sized('b', '8GiB')]);
    expect(outcomeOf(input)?.overloads).toEqual([
      { member: 'node-1', share: 1.25, isCertain: false },
      { member: 'node-2', share: 1.25, isCertain: false },
    ]);
  });

  it('does not assume that one member receives every instance, unless a scriptlet decides', () => {
    const instances = ['a', 'b', 'c', 'd'].map((name) => sized(name, '20GiB'));
    expect(outcomeOf(inputOf(instances, {}, 'Incus 7'))?.overloads).toEqual([]);
    expect(outcomeOf(inputOf(instances, { hasScriptlet: true }, 'Incus 7'))?.overloads[0]?.share).toBe(1.5);
  });

  it('includes a stopped instance that healing starts, sized for its target', () => {
    const config = { 'limits.memory': '100%', 'boot.autostart': 'true' };
    const members = hosts(MANUAL, { memory: { totalBytes: 8 * GIB, usedBytes: 4 * GIB } });
    expect(outcomeOf(inputOf([remote('a', { status: 'Stopped', config })], { members }))).toMatchObject({
      restarts: 0,
      overloads: [{ member: 'node-2', share: 1.5, isCertain: true }],
    });
  });
});

describe('healing setting', () => {
  it('moves nothing if healing is off', () => {
    expect(resultsOf(inputOf([remote('web'), instance('db')], healing('off')))).toEqual({
      web: 'healing-off',
      db: 'local-storage',
    });
  });

  it('ignores the setting on LXD 5.0', () => {
    expect(resultsOf(inputOf([remote('web')], {}, 'LXD 5.0'))).toEqual({ web: 'healing-off' });
  });

  it('shows both outcomes if the setting is unknown', () => {
    expect(predictFailure(inputOf([remote('web')], healing('unknown')), ['node-3']).summary).toBe(
      'If node-3 fails: quorum holds. With healing, 1 instance restarts elsewhere. Without healing, 1 instance stays down (no healing).',
    );
  });

  it('shows one outcome if the setting makes no difference', () => {
    expect(predictFailure(inputOf([instance('db')], healing('unknown')), ['node-3']).outcomes).toHaveLength(
      1,
    );
  });
});

it('predicts only quorum if instances cannot be read', () => {
  expect(predictFailure(inputOf([remote('web')], { instancesReadable: false }), ['node-3'])).toMatchObject({
    outcomes: [],
    summary: 'If node-3 fails: quorum holds, the effect on instances is unknown.',
  });
});

it('does not mention quorum for a standalone server', () => {
  const input = inputOf([instance('db')], { isStandalone: true, members: [host('node-3')] });
  expect(predictFailure(input, ['node-3']).summary).toBe(
    'If node-3 fails: 1 instance stays down (local storage).',
  );
});

it('heals an instance with cluster.evacuate=refresh-migrate', () => {
  const config = { 'cluster.evacuate': 'refresh-migrate' };
  expect(outcomeOf(inputOf([remote('a', { config })], {}, 'Incus 7'))?.restarts).toBe(1);
});
