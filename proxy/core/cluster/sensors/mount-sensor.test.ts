import { describe, expect, test } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import type { Disk, Mount } from '#core/domain/resources/file-systems.ts';
import { MINUTE, instance, member, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { ok } from '#core/util/result.ts';
import type { DiskDevice, MonitoredInstance } from '#core/wire/placement.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { createInstanceUsage } from '../state/instance-usage.ts';
import { createInstances } from '../state/instances.ts';
import { readSensors } from './sensor.ts';
import { createUsageSensors } from './usage.ts';

// The labels and figures are those that LXD 6.9 reports once writes fail.
const VOLUME = { type: 'ext4', size: 94_044_160, avail: 565_248, free: 7_905_280 };
const HOST_DISK = { type: 'ext4', size: 179_601_408, avail: 126_976, free: 14_807_040 };
const FUSE = { type: '0x65735546', size: 131_072, avail: 0, free: 0 };
const IDLE = { cpuSeconds: 0, memoryTotalBytes: 100, memoryAvailableBytes: 50, oomKills: 0 };

type User = MonitoredInstance & { mounts: Mount[]; rootDisk?: Disk };

const user = (name: string, disk: Omit<DiskDevice, 'path'>, figures: Omit<Mount, 'path'>): User => ({
  ...instance(name, 'node-1', { watch: true }),
  disks: [{ ...disk, path: '/data' }],
  mounts: [{ device: disk.source, ...figures, path: '/data' }],
});
const sharing = (name: string, figures = {}): User =>
  user(name, { pool: 'local', source: 'uploads' }, { ...VOLUME, ...figures });
const folder = (name: string, figures = {}): User =>
  user(name, { source: `/srv/${name}` }, { ...HOST_DISK, ...figures });
const stopped = (each: User): User => ({ ...each, status: 'Stopped', mounts: [] });
const ignoring = (each: User): User => ({ ...each, ignore: 'instance-disk-full' });

function setUp(problems: ProblemRecord[] = []) {
  const instances = createInstances();
  const usage = createInstanceUsage(instances.list, () => []);
  const sensors = createUsageSensors({ instances, usage });
  const pools = [{ name: 'local', driver: 'cephfs', remote: true, usedBytes: 0, totalBytes: 1, members: 2 }];
  let snapshot = snapshotOf({ members: [member('node-1'), member('node-2')], pools, problems });
  return (minutes: number, ...users: User[]): ProblemRecord[] => {
    instances.replace(users);
    for (let minute = 0; minute < minutes; minute += 1) {
      const next = { ...snapshot, observedAtMs: snapshot.observedAtMs + MINUTE };
      for (const [location, own] of Map.groupBy(users, (each) => each.location)) {
        const counters = own.map((each) => ({ ...each, ...IDLE }));
        usage.update(location, ok(counters), MINUTE, next.observedAtMs);
      }
      snapshot = trackProblems(snapshot, {
        ...next,
        readings: readSensors(sensors, next, undefined, instances),
      });
    }
    return snapshot.problems?.filter(({ code }) => code === 'instance-disk-full') ?? [];
  };
}

const states = (problems: ProblemRecord[]): string[] =>
  problems.map(({ subject, end, state }) => `${subject.name} ${end?.outcome ?? state}`);

describe('a full shared volume', () => {
  const [a, b] = [sharing('a'), sharing('b')];

  test('is one problem with its real percentage, also across members', () => {
    expect(setUp()(6, a, { ...b, location: 'node-2' })).toMatchObject([
      { level: 'degraded', params: { path: '/data', percent: 99, threshold: 95 } },
    ]);
  });

  test.each([
    ['another instance starts', [a, b], 'b present'],
    ['its instance stops while another runs', [a, stopped(b)], 'a present'],
    ['its instance is deleted while another runs', [a], 'a present'],
    ['a reading omits it', [{ ...b, mounts: [] }], 'b unobserved'],
    ['the other instance has no reading yet', [{ ...a, mounts: [] }, stopped(b)], 'b unobserved'],
    ['all of its instances stop', [stopped(a), stopped(b)], 'b unobserved'],
    ['it is detached from a stopped instance', [{ ...stopped(b), disks: [] }], 'b unmonitored'],
    ['it is detached', [{ ...b, disks: [], mounts: [] }], 'b unmonitored'],
    ['its instance ignores it, but another does not', [a, ignoring(b)], 'a present'],
    ['only the other instance ignores it', [ignoring(a), b], 'b present'],
    [
      'its instance ignores it, and the other has no reading',
      [{ ...a, mounts: [] }, ignoring(b)],
      'b unobserved',
    ],
    ['all of its instances ignore it', [ignoring(a), ignoring(b)], 'b unmonitored'],
    ['its stopped instance ignores it', [ignoring(stopped(b))], 'b unmonitored'],
    ['space is freed', [sharing('b', { avail: 5e7 })], 'b recovered'],
  ])('is followed when %s, with or without a restart of Rollcall', (_title, users, expected) => {
    const pass = setUp();
    const open = pass(6, stopped(a), b);
    expect(states(pass(1, ...users))).toEqual([expected]);
    expect(states(setUp(open)(1, ...users))).toEqual([expected]);
  });
});

test.each([
  ['two folders of one disk', [folder('a'), folder('b', { avail: 122_880 })], 1],
  ['two disks of one size', [folder('a'), folder('b', { avail: 5e6 })], 2],
  [
    'two equal disks with their own devices',
    [folder('a', { device: '/dev/sdb' }), folder('b', { device: '/dev/sdc' })],
    2,
  ],
  ['equal disks on two members', [folder('a'), { ...folder('b'), location: 'node-2' }], 2],
  ['two equal volumes', [sharing('a'), user('b', { pool: 'local', source: 'logs' }, VOLUME)], 2],
  ['a read-only device', [user('a', { source: '/srv/a', readonly: true }, HOST_DISK)], 0],
])('counts the problems of %s', (_title, users, count) => {
  expect(setUp()(6, ...users)).toHaveLength(count);
});

test('keeps the problem of a host disk when the instance that it names stops', () => {
  const pass = setUp();
  pass(6, folder('a'), folder('b'));
  expect(states(pass(1, stopped(folder('a')), folder('b')))).toEqual(['b present']);
});

test('reports a second disk of the same size that fills later, also after a restart of Rollcall', () => {
  const pass = setUp();
  pass(6, folder('a'), folder('b', { avail: 9e7, free: 1e8 }));
  const open = pass(6, folder('a'), folder('b'));
  expect(states(setUp(open)(2, folder('a'), folder('b'))).toSorted()).toEqual(['a present', 'b present']);
});

describe('a full mount of an unknown type', () => {
  test('is a notice if it never had space', () => {
    expect(setUp()(6, folder('a', FUSE))).toMatchObject([{ level: 'notice' }]);
  });

  test('is a fault if it had space, also after a restart of Rollcall', () => {
    const pass = setUp();
    pass(1, folder('a', { ...FUSE, avail: 65_536 }));
    expect(setUp(pass(2, folder('a', FUSE)))(7, folder('a', FUSE)).filter(({ end }) => !end)).toMatchObject([
      { level: 'degraded' },
    ]);
  });

  test('is a fault if it is a custom volume', () => {
    expect(setUp()(6, { ...sharing('a', FUSE), type: 'virtual-machine' })).toMatchObject([
      { level: 'degraded' },
    ]);
  });
});

describe('the work for many full mounts', () => {
  type Kind = (id: number) => { source?: string; figures: Partial<Mount> };

  /** Counts the reads of mounts and disk devices, while their problems open, lose their metrics and end. */
  function countReads(instances: number, kind: Kind): number {
    let reads = 0;
    const counted = <T extends object>(target: T): T =>
      new Proxy(target, { get: (_target, key) => ((reads += 1), Reflect.get(target, key)) });
    const usersWith = (differs: Partial<Mount>): User[] =>
      Array.from({ length: instances }, (_, number) => {
        const own = [0, 1, 2, 3].map((index) => ({ path: `/m${index}`, ...kind(4 * number + index) }));
        return {
          ...instance(`guest-${number}`, 'node-1', { watch: true }),
          type: own[0]?.source ? 'container' : 'virtual-machine',
          disks: own.flatMap(({ path, source }) => (source ? counted({ path, source }) : [])),
          mounts: own.map(({ path, source = '', figures }) =>
            counted({ ...HOST_DISK, path, device: source, ...figures, ...differs }),
          ),
        };
      });
    const [pass, full] = [setUp(), usersWith({})];
    expect(pass(7, ...full)).toHaveLength(4 * instances);
    pass(1, ...full.map((each) => ({ ...each, mounts: [] })));
    const ended = pass(1, ...usersWith({ avail: 1.5e8, free: 1.5e8 }));
    expect(new Set(ended.map(({ end }) => end?.outcome))).toEqual(new Set(['recovered']));
    return reads;
  }

  test.each<[string, Kind]>([
    ['that VMs have made', (id) => ({ figures: { device: `/dev/vd${id}` } })],
    ['of equal disks', (id) => ({ source: `/srv/${id}`, figures: { device: `/dev/sd${id}` } })],
    [
      'of folders on different disks',
      (id) => ({ source: `/srv/${id}`, figures: { size: 1.6e8 * 1.005 ** id, free: 126_976 } }),
    ],
  ])('grows with the mounts %s, not with their pairs', (_title, kind) => {
    expect(countReads(32, kind)).toBeLessThan(4.2 * countReads(8, kind));
  });
});
