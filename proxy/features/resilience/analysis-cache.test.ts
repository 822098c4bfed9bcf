import { writeFile } from 'node:fs/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { OPEN_VIEWER } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import { firstSnapshot } from '#core/cluster/state/snapshot.ts';
import { NOW_MS, TOO_OLD_MS, instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { readReleased } from '#testing/released.ts';
import { createAnalysisCache } from './analysis-cache.ts';
import { resilienceOf } from './analysis.ts';
import { resilienceGauges } from './gauges.ts';

function setUp(parts: Partial<Pick<Cluster, 'history'>> = {}, nowMs = NOW_MS) {
  const clock = { nowMs };
  const clusters = createTestClusters([snapshotOf()], () => parts);
  const cluster = clusters.get('prod');
  if (cluster === undefined) throw new Error('the test cluster is missing');
  cluster.members.instances.replace([instance('web', 'node-1')]);
  const cache = createAnalysisCache(cluster, () => clock.nowMs);
  const collect = (viewer = OPEN_VIEWER) =>
    resilienceGauges(clusters, () => cache).flatMap((gauge) => gauge.collect(viewer));
  return { clock, clusters, cluster, cache, collect };
}

test('reuses the analysis until an instance or a member changes', async () => {
  const { clusters, cluster, cache } = setUp();
  const { analysis: first } = await cache.live();
  clusters.publish(snapshotOf());
  expect((await cache.live()).analysis).toBe(first);

  cluster.members.instances.put(instance('db', 'node-2'));
  const { analysis: second } = await cache.live();
  expect(second.input?.instances).toHaveLength(2);

  const members = snapshotOf().members.map((member) => ({ ...member, failure_domain: member.server_name }));
  clusters.publish(snapshotOf({ members }));
  expect(resilienceOf(await cache.live()).scenarios.filter(({ kind }) => kind === 'domain')).toHaveLength(3);
});

test('marks a cached analysis as stale and stops exporting it', async () => {
  const { clock, cache, collect } = setUp();
  expect(collect()).not.toEqual([]);
  clock.nowMs += TOO_OLD_MS;
  const { observedAtMs, limits } = resilienceOf(await cache.live());
  expect(observedAtMs).toBe(NOW_MS);
  expect(limits[0]).toContain('stale');
  expect(collect()).toEqual([]);
});

test('exports nothing for a cluster that the viewer cannot access', () => {
  expect(setUp().collect({ ...OPEN_VIEWER, clusters: ['other'] })).toEqual([]);
});

test('serves live data while the history does not respond', async () => {
  const { clusters, cluster, cache } = setUp();
  const samples = vi.spyOn(cluster.history, 'samples').mockReturnValue(new Promise(() => {}));
  onTestFinished(() => samples.mockRestore());
  const pools = [{ name: 'local', driver: 'dir', remote: false, usedBytes: 1, totalBytes: 2, members: 3 }];
  clusters.publish(snapshotOf({ pools }));
  await cache.live();
  const { scenarios, limits } = resilienceOf(await cache.live());
  expect(scenarios).toHaveLength(3);
  expect(limits).toContainEqual(expect.stringContaining('history could not be read'));
  expect(samples).toHaveBeenCalledOnce();
});

test('does not predict restarts from the history of a released version', async () => {
  const scratch = await makeScratch();
  await writeFile(scratch.path('released.db'), readReleased('rollcall.db'));
  const store = valueOf(await openSqlite(scratch.path('released.db')));
  onTestFinished(async () => {
    await store.close();
    await scratch.dispose();
  });
  const endMs = valueOf(await store.last('lxd'))?.atMs ?? 0;
  const watched = { key: 'lxd', name: 'lxd', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };
  const history = createHistoryReader({
    store,
    cluster: 'lxd',
    empty: (atMs) => firstSnapshot(watched, atMs),
    runningOperations: () => [],
    onUnreadable: (rows) => expect(rows).toEqual([]),
    now: () => endMs,
  });
  const { healing, scenarios, limits } = resilienceOf(
    valueOf(await setUp({ history }, endMs).cache.past(endMs)),
  );
  const healed = scenarios.flatMap(({ outcomes }) => outcomes).filter((outcome) => outcome.healing);
  expect(healing.state).toBe('unknown');
  expect(healed.some(({ unknown }) => unknown > 0)).toBe(true);
  expect(healed.every(({ restarts }) => restarts === 0)).toBe(true);
  expect(limits).toContainEqual(expect.stringContaining('unknown whether healing can move'));
});
