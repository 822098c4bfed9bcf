import { describe, expect, it } from 'vitest';
import { GIB, NOW_MS, SECOND, instance, member, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { err, ok } from '#core/util/result.ts';
import type { MemberState } from '#core/wire/detail.ts';
import { Hardware } from '#core/wire/hardware.ts';
import { serverFacts } from '#testing/server-facts.ts';
import { type MemberDetails, createMemberDetails } from './member-details.ts';

const URL_OF = (name: string): string => `https://${name}.example:8443`;

const state = (pools: Record<string, [used: number, total: number]> = { local: [10, 100] }): MemberState => ({
  sysinfo: {
    uptime: 3600,
    load_averages: [1, 2, 3],
    total_ram: 64 * GIB,
    free_ram: 32 * GIB,
    shared_ram: 0,
    buffered_ram: 2,
    total_swap: 0,
    free_swap: 0,
    processes: 300,
    logical_cpus: 16,
  },
  storage_pools: Object.fromEntries(
    Object.entries(pools).map(([name, [used, total]]) => [name, { space: { used, total }, inodes: null }]),
  ),
});
const hardware = Hardware.parse({
  cpu: { architecture: 'x86_64', sockets: [], total: 8 },
  memory: { used: 16 * GIB, total: 64 * GIB, nodes: [] },
});
const facts = (extensions = ['cluster_member_state']) => serverFacts({ api_extensions: extensions });

/** Creates member details for the members of a snapshot. */
function begin(scene = snapshotOf()): {
  register: MemberDetails;
  fill: () => ReturnType<MemberDetails['mergeInto']>;
} {
  const register = createMemberDetails();
  register.record(scene);
  return { register, fill: () => register.mergeInto(scene) };
}
const of = (snapshot: ReturnType<MemberDetails['mergeInto']>, name: string) =>
  snapshot.members.find(({ server_name }) => server_name === name)?.vitals;

describe('the pools of a member whose state fails', () => {
  const failure = { kind: 'lxd-error', message: 'the pool remote does not answer' } as const;
  const usage = new Map([['local', { space: { used: 20, total: 100 }, inodes: null }]]);
  const told = ({ register }: ReturnType<typeof begin>) => register.detail('node-1')?.pools;

  it('come from per-pool requests, with errors for those that fail', () => {
    const scene = begin();
    scene.register.updateState(URL_OF('node-1'), ok(state()), NOW_MS);
    scene.register.updateState(URL_OF('node-1'), err(failure), NOW_MS + SECOND);
    expect(told(scene)).toMatchObject({ part: { status: 'failed', failure, observedAtMs: NOW_MS } });
    const answer = { ok: true, value: usage, leftOut: failure } as const;
    scene.register.updatePools(URL_OF('node-1'), answer, NOW_MS + SECOND);
    expect(told(scene)).toMatchObject({
      part: { status: 'ok', failure, observedAtMs: NOW_MS + SECOND },
      value: [{ name: 'local', space: { used: 20, total: 100 } }],
    });
    scene.register.updateState(URL_OF('node-1'), ok(state()), NOW_MS + 2 * SECOND);
    expect(told(scene)).toMatchObject({ part: { failure: null }, value: [{ space: { used: 10 } }] });
  });

  it('report why they are unknown before any request', () => {
    const scene = begin();
    scene.register.updateState(URL_OF('node-1'), err(failure), NOW_MS);
    expect(told(scene)).toMatchObject({ part: { status: 'failed', failure } });
  });
});

describe('member metrics', () => {
  it('come from its state and its resources, each with its own time', () => {
    const { register, fill } = begin();
    register.updateState(URL_OF('node-1'), ok(state()), NOW_MS);
    register.updateHardware(URL_OF('node-1'), ok(hardware), NOW_MS - SECOND);
    expect(of(fill(), 'node-1')).toEqual({
      stateAtMs: NOW_MS,
      load: [1, 2, 3],
      uptimeS: 3600,
      resourcesAtMs: NOW_MS - SECOND,
      cpuThreads: 8,
      memory: { totalBytes: 64 * GIB, usedBytes: 16 * GIB, freeBytes: 32 * GIB },
      poolsAtMs: NOW_MS,
      fullestPool: { name: 'local', usedBytes: 10, totalBytes: 100 },
      instances: null,
    });
    expect(of(fill(), 'node-2')?.load).toBeNull();
  });

  it.each([
    ['more memory used than there is', { memory: { used: 65 * GIB } }, { memory: { usedBytes: null } }],
    ['no memory at all', { memory: { used: 16 * GIB, total: 0 } }, { memory: { usedBytes: 16 * GIB } }],
    ['no CPU', { cpu: { total: 0 } }, { cpuThreads: 16 }],
    ['a negative CPU count', { cpu: { total: -4 } }, { cpuThreads: 16 }],
  ])('come from its state when its resources report %s', (_what, told, expected) => {
    const { register, fill } = begin();
    register.updateState(URL_OF('node-1'), ok(state()), NOW_MS);
    register.updateHardware(URL_OF('node-1'), ok(Hardware.parse(told)), NOW_MS);
    const vitals = of(fill(), 'node-1');
    expect(vitals).toMatchObject(expected);
    expect(vitals?.memory).toMatchObject({ totalBytes: 64 * GIB, freeBytes: 32 * GIB });
  });

  it('keep their values and timestamp when it is unreachable', () => {
    const { register, fill } = begin();
    register.updateState(URL_OF('node-1'), ok(state()), NOW_MS);
    register.updateState(URL_OF('node-1'), err({ kind: 'timeout', message: 'no answer' }), NOW_MS + SECOND);
    expect(of(fill(), 'node-1')).toMatchObject({ stateAtMs: NOW_MS, load: [1, 2, 3] });
    expect(register.detail('node-1')?.state.part).toMatchObject({
      status: 'failed',
      observedAtMs: NOW_MS,
      failingSinceMs: NOW_MS + SECOND,
    });
  });

  it('reuse the same object while unchanged', () => {
    const { register, fill } = begin();
    register.updateState(URL_OF('node-1'), ok(state()), NOW_MS);
    expect(of(fill(), 'node-1')).toBe(of(fill(), 'node-1'));
  });

  it('fall back to per-pool data without member state, and report it', () => {
    const { register, fill } = begin();
    register.updateServer(URL_OF('node-1'), facts([]), NOW_MS);
    const usage = { space: { used: 90, total: 100 }, inodes: null };
    register.updatePools(URL_OF('node-1'), ok(new Map([['local', usage]])), NOW_MS);
    register.updateHardware(URL_OF('node-1'), ok(hardware), NOW_MS);
    expect(of(fill(), 'node-1')).toMatchObject({
      load: null,
      memory: { usedBytes: 16 * GIB, freeBytes: null },
      fullestPool: { name: 'local', usedBytes: 90, totalBytes: 100 },
    });
    expect(register.detail('node-1')?.state.part).toMatchObject({
      status: 'unsupported',
      failure: { kind: 'not-implemented', message: 'needs the API extension cluster_member_state' },
    });
  });

  it('are kept on a rename and dropped when the member leaves', () => {
    const { register } = begin();
    register.updateState(URL_OF('node-2'), ok(state()), NOW_MS);
    const renamed = snapshotOf({ members: [online('node-1'), member('node-x', { url: URL_OF('node-2') })] });
    register.record(renamed);
    expect(of(register.mergeInto(renamed), 'node-x')?.load).toEqual([1, 2, 3]);
    expect(register.detail('node-2')).toBeUndefined();
    register.record(snapshotOf({ members: [online('node-1')] }));
    register.record(snapshotOf());
    expect(register.detail('node-2')?.state.value).toBeNull();
  });
});

describe('pools', () => {
  const list = [
    { name: 'local', driver: 'zfs', description: 'fast', status: 'Created' },
    { name: 'shared', driver: 'ceph', description: '', status: 'Created' },
  ];
  const everywhere = (register: MemberDetails): void => {
    for (const [index, name] of ['node-1', 'node-2', 'node-3'].entries()) {
      const pools = { local: [index + 1, 100], shared: [50, 1000] } satisfies Record<
        string,
        [number, number]
      >;
      register.updateState(URL_OF(name), ok(state(pools)), NOW_MS);
      register.updateServer(URL_OF(name), facts(), NOW_MS);
    }
  };

  it('are summed across members, except shared pools', () => {
    const { register, fill } = begin();
    register.setPools(list);
    everywhere(register);
    expect(fill().pools).toEqual([
      { name: 'local', driver: 'zfs', remote: false, usedBytes: 6, totalBytes: 300, members: 3 },
      { name: 'shared', driver: 'ceph', remote: true, usedBytes: 50, totalBytes: 1000, members: 3 },
    ]);
  });

  it('have no driver and unknown sharing when unlisted', () => {
    const { register } = begin();
    everywhere(register);
    expect(register.poolNames()).toEqual(['local', 'shared']);
    expect(register.detail('node-1')?.pools.value).toMatchObject([
      { name: 'local', pool: null, remote: null, space: { used: 1, total: 100 } },
      { name: 'shared', pool: null, remote: null },
    ]);
  });

  it('have no space data when listed but not reported', () => {
    const { register } = begin();
    register.setPools(list);
    expect(register.detail('node-1')?.pools.value).toMatchObject([
      { name: 'local', space: null },
      { name: 'shared', space: null },
    ]);
  });
});

it('reports instances as unknown before the first list', () => {
  const { register } = begin();
  expect(register.instancesOn('node-1')?.value).toBeNull();
  register.instances.replace([]);
  expect(register.instancesOn('node-1')?.value).toEqual([]);
  expect(register.instancesOn('nobody')).toBeUndefined();
});

it('samples each probe once, however often a snapshot with it is published', () => {
  const { register } = begin();
  for (let times = 0; times < 5; times += 1) register.record(snapshotOf());
  const other = { ...online('node-1').probe, latencyMs: 4.4, observedAtMs: NOW_MS + 1 };
  register.record(snapshotOf({ members: [online('node-1', undefined, { probe: other })] }));
  // The mean of 2.4 ms and 4.4 ms.
  expect(register.series('node-1', 'hour', NOW_MS)?.latencyMs.at(-1)).toBe(3.4);
});

describe('the measured reserve of a pool whose only container has stopped', () => {
  const LOCAL = { name: 'local', driver: 'dir', description: '', status: 'Created' };
  const DB = { ...instance('db', 'node-1'), placement: { rootPool: 'local' } };
  const COUNTERS = { ...DB, cpuSeconds: 0, memoryTotalBytes: 100, memoryAvailableBytes: 60, oomKills: 0 };

  function measure(reservedBytes: number, driver = 'dir') {
    const { register, fill } = begin();
    const publish = (totalBytes = 1000): number | undefined => {
      register.updateState(URL_OF('node-1'), ok(state({ local: [880, totalBytes] })), NOW_MS);
      const snapshot = fill();
      register.record(snapshot);
      return of(snapshot, 'node-1')?.fullestPool?.reservedBytes;
    };
    const report = (bytes: number): void => {
      const rootDisk = { type: 'xfs', size: 1000, free: 120, avail: 120 - bytes };
      register.usage.update('node-1', ok([{ ...COUNTERS, rootDisk }]), 60 * SECOND, NOW_MS);
    };
    register.setPools([{ ...LOCAL, driver }]);
    register.instances.replace([DB]);
    report(reservedBytes);
    expect(publish()).toBe(reservedBytes);
    register.usage.update('node-1', ok([]), 60 * SECOND, NOW_MS);
    return { register, publish, report };
  }

  it.each([0, 50])('stays %i', (bytes) => {
    const { publish } = measure(bytes);
    expect([publish(), publish()]).toEqual([bytes, bytes]);
  });

  it('survives failed metrics, an unknown pool list and a clock jump', () => {
    const { register, publish } = measure(0);
    register.usage.update('node-1', err({ kind: 'lxd-error', message: 'failed' }), 60 * SECOND, NOW_MS);
    register.setPools(null);
    expect(publish()).toBe(0);
    register.onClockJump(3600 * SECOND);
    expect(publish()).toBe(0);
  });

  it('is known to a process that takes over', () => {
    const other = begin();
    for (const detail of measure(0).register.share()) other.register.applyShared(detail);
    expect(of(other.fill(), 'node-1')?.fullestPool?.reservedBytes).toBe(0);
  });

  it('gives way to a new measurement', () => {
    const { register, publish, report } = measure(0);
    report(50);
    expect(publish()).toBe(50);
    register.usage.update('node-1', ok([]), 60 * SECOND, NOW_MS);
    expect(publish()).toBe(50);
  });

  it('is revoked by another size', () => {
    const { publish } = measure(0);
    expect([publish(2000), publish(1000)]).toEqual([undefined, undefined]);
  });

  it('is revoked by the removal of the pool', () => {
    const { register, publish } = measure(0);
    register.setPools([]);
    publish();
    register.setPools([LOCAL]);
    expect(publish()).toBeUndefined();
  });

  it('is not kept for btrfs, where it changes with the metadata', () => {
    expect(measure(50, 'btrfs').publish()).toBeUndefined();
  });
});
