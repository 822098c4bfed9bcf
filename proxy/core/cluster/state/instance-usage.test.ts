import { expect, test } from 'vitest';
import { instance } from '#core/domain/testing/snapshots.ts';
import type { InstanceCounters } from '#core/lxd/read/metrics.ts';
import { err, ok } from '#core/util/result.ts';
import { createInstanceUsage } from './instance-usage.ts';

const MINUTE = 60_000;
const START_MS = Date.UTC(2026, 0, 1);
const DB = { project: 'default', name: 'db-1' };

function setUp(threads: number | null = null) {
  const usage = createInstanceUsage(
    () => null,
    () => null,
    () => ({}),
    () => threads,
  );
  const at = (minute: number): number => START_MS + minute * MINUTE;
  const read = (minute: number, more: Partial<InstanceCounters> = {}, member = 'node-1') => {
    const counters = { ...DB, cpuSeconds: 0, memoryTotalBytes: 900, memoryAvailableBytes: 600, oomKills: 0 };
    usage.update(member, ok([{ ...counters, ...more }]), MINUTE, at(minute));
    return usage.list(at(minute)).value;
  };
  return { usage, at, read };
}

test('computes CPU cores between two readings, but not across a counter reset or a long pause', () => {
  const { read } = setUp();
  expect(read(0, { cpuSeconds: 100 })).toMatchObject([{ cpuCores: null, memoryBytes: 300 }]);
  expect(read(1, { cpuSeconds: 190 })).toMatchObject([{ cpuCores: 1.5 }]);
  expect(read(2, { cpuSeconds: 6 })).toMatchObject([{ cpuCores: null }]);
  expect(read(3, { cpuSeconds: 12 })).toMatchObject([{ cpuCores: 0.1 }]);
  expect(read(30, { cpuSeconds: 900 })).toMatchObject([{ cpuCores: null }]);
});

test.each([
  [8, 8 * 60, 8],
  // The previous counter came from the server's cache.
  [8, 8 * 68, 9.067],
  [8, 8 * 90, null],
  [null, 512 * 60, 512],
  [null, 1e15, null],
])(
  'on a host with %s threads, takes %d s of CPU time in a minute as %s cores',
  (threads, cpuSeconds, cpuCores) => {
    const { read } = setUp(threads);
    read(0);
    expect(read(1, { cpuSeconds })).toMatchObject([{ cpuCores, memoryBytes: 300 }]);
    expect(read(2, { cpuSeconds: cpuSeconds + 60 })).toMatchObject([{ cpuCores: 1 }]);
  },
);

test('lists a moved instance once, without a rate from the other member', () => {
  const { read } = setUp();
  read(0, { cpuSeconds: 1 });
  expect(read(1, { cpuSeconds: 50 }, 'node-2')).toMatchObject([{ member: 'node-2', cpuCores: null }]);
});

test('does not list stale readings, or those of a member whose request failed', () => {
  const { usage, at, read } = setUp();
  read(0);
  expect(usage.list(at(2))).toMatchObject({ part: { status: 'failed', observedAtMs: at(0) }, value: null });
  read(2, { name: 'web-1' }, 'node-2');
  usage.update('node-1', err({ kind: 'timeout', message: 'no response' }), MINUTE, at(2));
  expect(usage.list(at(2))).toMatchObject({
    part: { status: 'ok', failure: { kind: 'timeout' } },
    value: [{ name: 'web-1' }],
  });
});

test('reports when the OOM counter last increased, also after the instance stopped', () => {
  const { usage, at, read } = setUp();
  read(0, { oomKills: 3 });
  read(1, { oomKills: 3 });
  expect(usage.lastOomKillAtMs(DB)).toBeNull();
  read(2, { oomKills: 4 });
  usage.update('node-1', ok([]), MINUTE, at(3));
  expect(usage.lastOomKillAtMs(DB)).toBe(at(2));
});

test('another proxy lists the shared readings', () => {
  const { usage, at, read } = setUp();
  read(0);
  const follower = createInstanceUsage(
    () => null,
    () => null,
  );
  for (const part of usage.share()) follower.applyShared(structuredClone(part));
  expect(follower.list(at(1))).toEqual(usage.list(at(1)));
  expect(follower.list(at(1)).value).toHaveLength(1);
});

test('memory is unknown if the server reports more available than total memory', () => {
  expect(setUp().read(0, { memoryAvailableBytes: 901 })).toMatchObject([{ memoryBytes: null }]);
});

test("a change between QEMU's and the agent's counters causes no CPU spike and no OOM kill", () => {
  const { usage, read } = setUp();
  read(0, { cpuSeconds: 1e6, oomKills: 3 });
  expect(read(1, { cpuSeconds: null, oomKills: null, isHostSide: true })).toMatchObject([
    { cpuCores: null, unmonitored: ['memory', 'disk', 'oom'] },
  ]);
  expect(read(2, { cpuSeconds: 1e6 + 60, oomKills: 3 })).toMatchObject([{ cpuCores: null }]);
  expect(usage.lastOomKillAtMs(DB)).toBeNull();
});

test('gives a container with a quota on btrfs no growth of its files, which are those of its pool', () => {
  const db = instance('db-1', 'node-1', { limits: { disk: '5GiB' } });
  const usage = createInstanceUsage(
    () => [db],
    () => null,
    () => ({}),
    () => null,
  );
  const counters = { ...DB, cpuSeconds: 0, memoryTotalBytes: 900, memoryAvailableBytes: 600, oomKills: 0 };
  const rootDisk = { type: 'btrfs', size: 2 ** 32, free: 2 ** 31, avail: 2 ** 31 };
  usage.update('node-1', ok([{ ...counters, rootDisk }]), MINUTE, START_MS);
  expect(usage.fileGrowthOf(db)).toBe(0);
});

test.each([
  ['has the new total', [1800], ['20%']],
  ["is from the server's cache", [900, 1800], ['10%', '20%']],
  ['keeps its total for good', [900, 900], ['10%', '20%']],
])('names the memory limit of a reading after an edit that %s', (_title, totals, expected) => {
  let listed = [instance(DB.name, 'node-1', { limits: { memory: '10%' } })];
  const usage = createInstanceUsage(
    () => listed,
    () => null,
  );
  const read = (minute: number, memoryTotalBytes: number) => {
    const atMs = START_MS + minute * MINUTE;
    const counters = { ...DB, cpuSeconds: 0, memoryTotalBytes, memoryAvailableBytes: 10, oomKills: 0 };
    usage.update('node-1', ok([counters]), MINUTE, atMs);
    return usage.list(atMs).value?.[0]?.memorySetting;
  };
  expect(read(0, 900)).toBe('10%');
  listed = [instance(DB.name, 'node-1', { limits: { memory: '20%' } })];
  expect(totals.map((total, at) => read(at + 1, total))).toEqual(expected);
});
