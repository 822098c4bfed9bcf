import { expect, it } from 'vitest';
import { problemOf } from '#core/domain/testing/problem-records.ts';
import { DAY, NOW_MS, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import { NO_METRICS } from '#core/wire/member-metrics.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { situationOf } from '../situation.ts';
import { instanceError } from './instances.ts';

const GIB = 1024 ** 3;
const RECORD = problemOf('instance-error', 'instance', 'db', 'default');
const PROBLEM: InstanceProblem = {
  project: 'default',
  name: 'db',
  kind: 'error',
  member: 'node-2',
  since: { atMs: NOW_MS, witnessed: true },
  watched: true,
};
const FULL = {
  type: 'virtual-machine',
  pools: ['data'],
  driver: 'zfs',
  usedBytes: 100 * GIB,
  totalBytes: 100 * GIB,
  poolsAtMs: NOW_MS,
  problems: [] as ProblemRecord[],
};

function paramsOf(scene: Partial<typeof FULL>) {
  const { type, pools, driver, usedBytes, totalBytes, poolsAtMs, problems } = { ...FULL, ...scene };
  const fullestPool = { name: 'data', usedBytes, totalBytes };
  const members = [online('node-2', undefined, { vitals: { ...NO_METRICS, poolsAtMs, fullestPool } })];
  const snapshot = {
    ...snapshotOf({ members, instanceProblems: [PROBLEM], problems }),
    pools: [{ ...fullestPool, driver, remote: false, members: 1 }],
    findInstance: () => ({ type, pools }),
  };
  return instanceError.detect(situationOf(snapshot, NOW_MS))[0]?.params;
}

it.each<[string, Partial<typeof FULL>]>([
  ['is full', {}],
  [
    'has only the reserve of btrfs left',
    { driver: 'btrfs', usedBytes: 235_663_360, totalBytes: 314_572_800 },
  ],
  ['has only the reserve of ext4 left', { driver: 'dir', usedBytes: 95 * GIB }],
  [
    'was full before space was freed',
    { usedBytes: GIB, problems: [{ ...RECORD, params: { isVm: true, fullPool: 'data' } }] },
  ],
])('names the pool of a VM in Error if it %s', (_, scene) => {
  expect(paramsOf(scene)).toEqual({ isVm: true, fullPool: 'data' });
});

it.each<[string, Partial<typeof FULL>]>([
  ['it has space', { usedBytes: 95 * GIB }],
  ['a large btrfs pool is at 75%', { driver: 'btrfs', usedBytes: 75 * GIB }],
  ['the VM does not use it', { pools: ['other'] }],
  ['the reading is stale', { poolsAtMs: NOW_MS - DAY }],
  ['the instance is a container', { type: 'container' }],
])('names no pool if %s', (_, scene) => {
  expect(paramsOf(scene)).not.toHaveProperty('fullPool');
});

it.each<ProblemRecord['params']>([
  {},
  { fullPool: 'data' },
  { needs: 'data', needsKind: 'pool' },
  { cause: 'evacuate', causeMember: 'node-2' },
  { cause: 'restore', causeMember: 'node-2', failed: true },
])('advises a forced stop before the start of a VM with %j', (params) => {
  const step = instanceError.nextStep?.({ ...RECORD, params: { isVm: true, ...params } });
  expect(step).toMatch(/force a stop.*unsaved data.*start/);
});
