import { expect, test } from 'vitest';
import { poolMetric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { GIB, online, snapshotOf, vitals } from '#core/domain/testing/snapshots.ts';
import type { SamplesQuery } from '#core/history/store.ts';
import { DAY_0, HOUR, batch } from '#core/history/testing/batches.ts';
import { openMemory } from '#core/history/testing/memory-store.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { ok } from '#core/util/result.ts';
import { poolGrowthOf, readGrowthRates } from './pool-growth.ts';

const NAMES = ['node-1', 'node-2'];
const SPACE = { name: 'data', usedBytes: 50 * GIB, totalBytes: 100 * GIB };
const WEEK = 7 * 24;

type Setup = { remote?: boolean; driver?: string; upgradeHour?: number };

/** Records two weeks of usage on two members, and returns the growth as of `atHour`. */
async function growthAt(
  atHour: number,
  gibAt: (hour: number) => number,
  { remote = true, driver = 'ceph', upgradeHour = Infinity }: Setup = {},
) {
  const store = openMemory();
  const metric = poolMetric(SPACE.name);
  const samples = NAMES.flatMap((member) =>
    Array.from({ length: 2 * WEEK }, (_, hour) => {
      const value = toStoredValue(metric, gibAt(hour) * GIB);
      return { member, metric, atMs: DAY_0 + hour * HOUR, count: 1, min: value, sum: value, max: value };
    }),
  );
  valueOf(await store.write(batch(1, DAY_0, { samples })));
  const snapshotAt = (atMs: number) => {
    const serverVersion = atMs < DAY_0 + upgradeHour * HOUR ? '6.9' : '6.10.2';
    const snapshot = snapshotOf({ pools: [{ ...SPACE, driver, remote, members: 2 }] });
    return { ...snapshot, cluster: { ...snapshot.cluster, product: 'lxd' as const, serverVersion } };
  };
  const history: Parameters<typeof readGrowthRates>[0] = {
    view: (atMs) => Promise.resolve(ok({ view: { snapshot: snapshotAt(atMs) } })),
    samples: (query: Omit<SamplesQuery, 'cluster'>) => store.samples({ cluster: 'prod', ...query }),
  };
  const snapshot = snapshotAt(DAY_0 + atHour * HOUR);
  const rates = valueOf(await readGrowthRates(history, snapshot, DAY_0 + atHour * HOUR));
  const members = NAMES.map((name) => online(name, [], { vitals: vitals({ fullestPool: SPACE }) }));
  return poolGrowthOf(members, snapshot, rates).map(({ member, bytesPerDay }) => [member, bytesPerDay / GIB]);
}

test.each<[string, (hour: number) => number, number]>([
  ['steady growth', (hour) => hour / 8, 3],
  ['a nightly backup that is deleted again', (hour) => (hour % 24 > 20 ? 30 : 10), 0],
  ['a single import', (hour) => (hour > 100 ? 60 : 10), 0],
  ['growth that a cleanup interrupted', (hour) => hour / 8 + (hour > 100 ? 0 : 40), 3],
  ['growth that starts after the requested time', (hour) => Math.max(0, hour - WEEK), 0],
])('measures %s', async (_name, gibAt, gibPerDay) => {
  expect(await growthAt(WEEK, gibAt)).toEqual([[null, gibPerDay]]);
});

test('lists a local pool for each member', async () => {
  expect(await growthAt(WEEK, (hour) => hour / 8, { remote: false, driver: 'zfs' })).toEqual(
    NAMES.map((name) => [name, 3]),
  );
});

test('reports no growth from less than a day of history', async () => {
  expect(await growthAt(23, (hour) => hour)).toEqual([]);
});

/** The data grows by 3 GiB a day, and counts three times before the upgrade. */
const withReplicasUntil = (upgradeHour: number) => (hour: number) =>
  (hour / 8) * (hour < upgradeHour ? 3 : 1);

test.each([
  [0.5, [[null, 9]]],
  [0, []],
  [-0.5, []],
  [-24, []],
  [-25, [[null, 3]]],
  [-WEEK - 10, [[null, 3]]],
])('starts again for Ceph at an upgrade to LXD 6.10, %d hours from now', async (hours, expected) => {
  const upgradeHour = WEEK + 20 + hours;
  expect(await growthAt(WEEK + 20, withReplicasUntil(upgradeHour), { upgradeHour })).toEqual(expected);
});

test('keeps the growth of another driver across that upgrade', async () => {
  const setup = { driver: 'cephfs', upgradeHour: WEEK - 2 };
  expect(await growthAt(WEEK, (hour) => hour / 8, setup)).toEqual([[null, 3]]);
});
