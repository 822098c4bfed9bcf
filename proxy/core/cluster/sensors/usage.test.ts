import { describe, expect, test } from 'vitest';
import type { MonitoringConfig } from '#core/config/config.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { MINUTE, NOW_MS, instance, member, snapshotOf, vitals } from '#core/domain/testing/snapshots.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import { ok } from '#core/util/result.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { createInstanceUsage } from '../state/instance-usage.ts';
import { createInstances } from '../state/instances.ts';
import { type MetricInput, type MetricResult, createMetricSensor } from './metric-sensor.ts';
import { readSensors } from './sensor.ts';
import { createUsageSensors } from './usage.ts';

const DB: MonitoredInstance = {
  ...instance('db', 'node-1', { watch: true, limits: { memory: '1GiB' } }),
  placement: { rootPool: 'data' },
};
const POOL = { name: 'data', usedBytes: 9900, totalBytes: 10_000 };
const HEALTHY = { cpuSeconds: 0, memoryTotalBytes: 100, memoryAvailableBytes: 50, oomKills: 0 };
const FULL = { memoryAvailableBytes: 1 };

function setUp(list = [DB], driver = 'dir') {
  const instances = createInstances();
  instances.replace(list);
  const usage = createInstanceUsage(instances.list, () => [
    { name: 'data', driver, description: '', status: 'Created' },
  ]);
  let sensors = createUsageSensors({ instances, usage });
  let snapshot = snapshotOf({
    members: [member('node-1', { vitals: vitals({ fullestPool: POOL }) })],
    problems: [],
  });
  const pass = (
    minutes: number,
    values: Partial<InstanceCounters>,
    config?: MonitoringConfig,
  ): ProblemRecord[] => {
    for (let minute = 0; minute < minutes; minute += 1) {
      const next = { ...snapshot, observedAtMs: snapshot.observedAtMs + MINUTE };
      const counters = list.map(({ project, name }) => ({ project, name, ...HEALTHY, ...values }));
      usage.update('node-1', ok(counters), MINUTE, next.observedAtMs);
      snapshot = trackProblems(snapshot, {
        ...next,
        readings: readSensors(sensors, next, config, instances),
      });
    }
    return snapshot.problems?.filter(({ subject }) => subject.kind === 'instance') ?? [];
  };
  const restart = (): void => {
    usage.clear();
    sensors = createUsageSensors({ instances, usage });
  };
  const unmonitored = () => usage.list(snapshot.observedAtMs).value?.[0]?.unmonitored;
  return { instances, pass, restart, unmonitored };
}

const outcomes = (problems: ProblemRecord[]): string[] =>
  problems.map(({ end, state }) => end?.outcome ?? state);

test('reports full memory after a delay, until it is clearly below the threshold', () => {
  const { pass, restart } = setUp();
  expect(pass(5, FULL)).toEqual([]);
  expect(pass(1, FULL)).toMatchObject([
    { code: 'instance-memory-full', level: 'degraded', since: { atMs: NOW_MS + MINUTE, witnessed: false } },
  ]);
  restart();
  expect(outcomes(pass(3, { memoryAvailableBytes: 8 }))).toEqual(['present']);
  expect(outcomes(pass(1, {}))).toEqual(['recovered']);
});

test('applies the configured threshold', () => {
  expect(setUp().pass(6, {}, { instanceMemoryThreshold: 0.5 })).toMatchObject([
    { params: { threshold: 50 } },
  ]);
});

test("ignores QEMU's memory and containers without a limit", () => {
  expect(setUp().pass(9, { ...FULL, isHostSide: true })).toEqual([]);
  expect(setUp([{ ...DB, limits: {} }]).pass(9, FULL)).toEqual([]);
});

test('stops waiting for unreadable metrics after 10 minutes', () => {
  const { pass } = setUp();
  pass(6, FULL);
  expect(outcomes(pass(10, { isHostSide: true }))).toEqual(['unobserved']);
  expect(outcomes(pass(1, { isHostSide: true }))).toEqual(['unmonitored']);
});

test.each<[string, MonitoredInstance[], MonitoringConfig, string[]]>([
  ['is stopped', [{ ...DB, status: 'Stopped' }], {}, ['unmonitored']],
  ['is deleted', [], {}, ['removed']],
  ['is no longer watched', [{ ...DB, watch: false }], {}, ['unmonitored', 'present']],
  ['ignores the code', [{ ...DB, ignore: 'instance-memory-full' }], {}, ['unmonitored']],
  ['ignores another code', [{ ...DB, ignore: 'oom-kills,memory' }], {}, ['present']],
  ['has its code ignored', [DB], { ignore: ['instance-memory-full'] }, ['unmonitored']],
])('claims no recovery if the instance %s', (_title, list, config, expected) => {
  const { pass, instances } = setUp();
  pass(6, FULL);
  instances.replace(list);
  expect(outcomes(pass(1, FULL, config))).toEqual(expected);
});

describe('user.rollcall.ignore', () => {
  const ignoring = { ...DB, ignore: 'instance-memory-full' };

  test('leaves other instances and other checks alone', () => {
    const { pass } = setUp([ignoring, { ...DB, project: 'shop' }]);
    const problems = pass(6, { ...FULL, rootDisk: { type: 'ext4', size: 1000, avail: 10 } });
    expect(problems.map(({ code, subject }) => `${code} ${subject.project}`).toSorted()).toEqual([
      'instance-disk-full default',
      'instance-disk-full shop',
      'instance-memory-full shop',
    ]);
  });

  test('lets the problem return after its removal, with a new start', () => {
    const { pass, instances } = setUp();
    pass(6, FULL);
    instances.replace([ignoring]);
    pass(4, FULL);
    instances.replace([DB]);
    expect(pass(6, FULL).filter(({ end }) => !end)).toMatchObject([
      { since: { atMs: NOW_MS + 11 * MINUTE } },
    ]);
  });

  test('leaves the room for notices to other instances', () => {
    const many = Array.from({ length: 120 }, (_, index) => ({
      ...ignoring,
      name: `c${index}`,
      watch: false,
    }));
    expect(setUp([...many, { ...DB, watch: false }]).pass(8, FULL)).toMatchObject([
      { subject: { name: 'db' } },
    ]);
  });
});

test('limits notices, but not the problems of watched instances', () => {
  const unwatched = Array.from({ length: 120 }, (_, index) => ({ ...DB, name: `c${index}`, watch: false }));
  expect(setUp([...unwatched, DB]).pass(8, FULL)).toHaveLength(101);
});

test.each([
  ['a quota', 'ext4', 1000, 10, 1],
  ['a ZFS quota', 'zfs', 1000, 10, 1],
  ['a dir pool without a quota', 'ext4', 10_000, 100, 0],
  ['a ZFS pool without a quota', 'zfs', 4000, 95, 0],
])('attributes a full disk correctly with %s', (_title, type, size, avail, count) => {
  expect(setUp().pass(6, { rootDisk: { type, size, avail } })).toHaveLength(count);
});

const VOLUME = { path: '/srv', device: '/dev/sdb', type: 'ext4', size: 1000, avail: 10 };
const WITH_VOLUME = { rootDisk: { type: 'ext4', size: 1000, avail: 900 }, mounts: [VOLUME] };

test('reports a full volume of a watched instance until it has room', () => {
  const { pass } = setUp([DB, { ...DB, name: 'scratch', watch: false }]);
  expect(pass(5, WITH_VOLUME)).toEqual([]);
  expect(pass(1, WITH_VOLUME)).toMatchObject([{ subject: { name: 'db' }, params: { path: '/srv' } }]);
  expect(outcomes(pass(1, { ...WITH_VOLUME, mounts: [{ ...VOLUME, avail: 500 }] }))).toEqual(['recovered']);
});

test.each([
  ['once for the containers that share it', 'container', 1],
  ['for each VM that has one of the same name', 'virtual-machine', 2],
])('reports a full device %s', (_title, type, count) => {
  const list = ['a', 'b'].map((name) => ({ ...DB, name, type }));
  expect(setUp(list).pass(6, WITH_VOLUME)).toHaveLength(count);
});

describe.each([
  ['root disk', { rootDisk: { type: 'ext4', size: 1000, avail: 10 } }],
  ['volume', WITH_VOLUME],
])('the problem of a full %s', (_disk, full) => {
  const running: MonitoredInstance = { ...DB, disks: [{ path: '/srv', pool: 'data', source: 'files' }] };
  const stopped: MonitoredInstance = { ...running, status: 'Stopped' };

  test('outlasts repeated backups that stop the instance, and a restart of Rollcall', () => {
    const { pass, instances, restart } = setUp([running]);
    const open = pass(6, full);
    for (const backup of [1, 2, 3]) {
      instances.replace([stopped]);
      if (backup === 3) restart();
      expect(outcomes(pass(8, {}))).toEqual(['unobserved']);
      instances.replace([running]);
      expect(outcomes(pass(1, {}))).toEqual(['unobserved']);
      expect(pass(1, full)).toEqual(open);
    }
  });

  test.each<[string, MonitoredInstance[], number, string]>([
    ['is deleted', [], 1, 'removed'],
    ['is no longer watched', [{ ...stopped, watch: false }], 1, 'unmonitored'],
    ['stays stopped', [stopped], 10, 'unmonitored'],
  ])('ends if the stopped instance %s', (_title, list, minutes, outcome) => {
    const { pass, instances } = setUp([running]);
    pass(6, full);
    instances.replace([stopped]);
    pass(1, {});
    instances.replace(list);
    expect(outcomes(pass(minutes, {}))).toEqual([outcome]);
  });
});

test('leaves a volume without a quota to the problem of its pool', () => {
  const mounts = [{ ...VOLUME, size: POOL.totalBytes, avail: 100 }];
  expect(setUp([{ ...DB, pools: ['data'] }]).pass(6, { ...WITH_VOLUME, mounts })).toEqual([]);
});

test.each<[string, NonNullable<MonitoredInstance['limits']>, string, string[] | undefined]>([
  ['a quota on a btrfs pool', { disk: '1GiB' }, 'btrfs', ['disk']],
  ['no quota on a btrfs pool', { memory: '1GiB' }, 'btrfs', undefined],
  ['a btrfs file system on LVM', { disk: '1GiB' }, 'lvm', undefined],
  ['a soft memory limit', { memory: '1GiB', softMemory: true }, 'lvm', ['memory']],
])('lists what it cannot check with %s', (_title, limits, driver, expected) => {
  const { pass, unmonitored } = setUp([{ ...DB, limits }], driver);
  pass(1, { rootDisk: { type: 'btrfs', size: 10_000, avail: 5000 } });
  expect(unmonitored()).toEqual(expected);
});

test('reports OOM kills that repeat, until none was observed for 15 minutes', () => {
  const { pass, restart } = setUp();
  pass(1, { oomKills: 7 });
  expect(pass(3, { oomKills: 9 })).toEqual([]);
  expect(pass(1, { oomKills: 10 })).toMatchObject([{ code: 'oom-kills' }]);
  restart();
  expect(outcomes(pass(15, { oomKills: 10 }))).toEqual(['recovering']);
  expect(outcomes(pass(1, { oomKills: 10 }))).toEqual(['recovered']);
});

test('applies a rule only on the members whose instances or metrics have changed', () => {
  const [web, config] = [instance('web', 'node-2'), {}];
  const instances = createInstances();
  instances.replace([DB, web]);
  const usage = createInstanceUsage(instances.list, () => []);
  const read = ({ project, name, location }: MonitoredInstance) =>
    usage.update(location, ok([{ project, name, ...HEALTHY }]), MINUTE, NOW_MS);
  const assessed: string[] = [];
  const sensor = createMetricSensor(
    'instance-memory-full',
    { instances, usage },
    (input: MetricInput): MetricResult => {
      assessed.push(input.instance.name);
      return 'recovering';
    },
  );
  const assessedAt = (seconds: number) => {
    sensor({ ...snapshotOf({}), observedAtMs: NOW_MS + seconds * 1000 }, config);
    return assessed.splice(0);
  };
  read(DB);
  read(web);
  expect(assessedAt(0)).toEqual(['db', 'web']);
  expect(assessedAt(10)).toEqual([]);
  read(web);
  expect(assessedAt(20)).toEqual(['web']);
  instances.put({ ...DB, limits: {} });
  expect(assessedAt(30)).toEqual(['db']);
});
