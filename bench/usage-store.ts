/** Measures the rows that the usage of a large cluster takes in history, in every tier. */

import { join } from 'node:path';
import type { DatabaseSync } from 'node:sqlite';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { historyFile } from '#core/history/location/location.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { connectToRead } from '#core/history/sql/connect.ts';
import { USAGE_TIERS } from '#core/history/sql/samples/usage-format.ts';
import { USAGE_LEVELS } from '#core/history/sql/summaries/levels.ts';
import type { openSqlite } from '#core/history/sqlite.ts';
import type { UsageSample } from '#core/history/store.ts';
import { DAY_0, batch } from '#core/history/testing/batches.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import { seededUsage } from '#sim/instances/usage.ts';
import { createPastFigures } from '../proxy/features/demo/usage-figures.ts';
import { startLargest } from './actors/simulated-site.ts';
import { VERSIONS, type Version, prepareCheckouts } from './harness/baseline.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { BenchmarkResults } from './harness/report.ts';

/** Measured: the same space as the previous release. */
const MAX_RATIO = 1.15;
/** Measured: 74 kB. */
const MAX_SUMMARY_KB = 85;

type SamplesOf = (fromMs: number) => UsageSample[];

function measureSummaries(database: DatabaseSync): number[] {
  const ofLevel = database.prepare(
    'select sum(length(data)) as bytes from summaries where step_ms = ? and to_ms - from_ms = ?',
  );
  return USAGE_LEVELS.map(({ stepMs, periodMs }) => Number(ofLevel.get(stepMs, periodMs)?.['bytes']));
}

/** Returns the bytes of the rows of each tier, and of the summaries of each level, for the same `days` of readings. */
async function measureTiers(
  checkout: string,
  directory: string,
  days: number,
  hourOf: SamplesOf,
  hasSummaries: boolean,
): Promise<{ tiers: number[]; summaries: number[] }> {
  // Each version writes and summarizes with its own code.
  const own: { openSqlite: typeof openSqlite } = await import(join(checkout, 'proxy/core/history/sqlite.ts'));
  const store = await unwrap(own.openSqlite(historyFile(directory)));
  const endMs = DAY_0 + days * DAY_MS;
  const hours = days * 24;
  for (let hour = 0, atMs = DAY_0; hour < hours; hour += 1, atMs += HOUR_MS)
    await unwrap(store.write(batch(hour + 1, atMs, { usage: hourOf(atMs) })));
  await unwrap(store.write(batch(hours + 1, endMs + HOUR_MS)));
  // Two copies of SQLite in one process would not see each other's locks.
  const reader: { connectToRead: typeof connectToRead } = await import(
    join(checkout, 'proxy/core/history/sql/connect.ts')
  );
  const { database } = reader.connectToRead(historyFile(directory));
  const rowBytes = database.prepare('select sum(length(data)) as bytes from samples where step_ms = ?');
  const [tiers, summaries]: [number[], number[]] = [[], []];
  for (const [index, { chunkMs }] of USAGE_TIERS.entries()) {
    const finer = USAGE_TIERS[index - 1];
    if (finer !== undefined) {
      const expiredAtMs = endMs + finer.retentionMs(DEFAULT_RETENTION);
      while (await unwrap(store.upkeep(DEFAULT_RETENTION, expiredAtMs)));
    }
    tiers.push(Number(rowBytes.get(chunkMs)?.['bytes']));
    if (index === 1 && hasSummaries) summaries.push(...measureSummaries(database));
  }
  database.close();
  await store.close();
  return { tiers, summaries };
}

/** Each time is stored in only one tier. */
const keptDaysOf = (index: number): number =>
  ((USAGE_TIERS[index]?.retentionMs(DEFAULT_RETENTION) ?? 0) -
    (USAGE_TIERS[index - 1]?.retentionMs(DEFAULT_RETENTION) ?? 0)) /
  DAY_MS;

await runBenchmark({
  name: 'usage-store',
  summary: "Stored usage of the site's largest cluster, through both rollups.",
  option: ['days', 1],
  async measure(days, scope, progress): Promise<BenchmarkResults> {
    const checkouts = prepareCheckouts();
    const cluster = (await startLargest(scope)).control.state();
    const { seed, world } = cluster;
    const instances = cluster.instances.list();
    const figures = createPastFigures(cluster);
    const hourOf: SamplesOf = (fromMs) =>
      Array.from({ length: 60 }, (_, minute) => fromMs + minute * MINUTE_MS).flatMap((atMs) =>
        instances.map((instance) => ({
          project: instance.project,
          name: instance.name,
          member: world.get(instance.memberId)?.name ?? '',
          atMs,
          ...seededUsage(instance, seed, atMs, atMs + MINUTE_MS),
          memoryTotalBytes: 2 ** 30,
          ...figures.running(instance, atMs, atMs + MINUTE_MS),
        })),
      );
    const dailyBytes: Record<Version, number[]> = { baseline: [], current: [] };
    let summaryKb = 0;
    for (const version of VERSIONS) {
      progress(version);
      const directory = await scope.directory();
      const bytes = await measureTiers(checkouts[version], directory, days, hourOf, version === 'current');
      dailyBytes[version] = bytes.tiers.map((each) => each / days / instances.length);
      for (const [index, level] of USAGE_LEVELS.entries()) {
        const keptDays = level.keptMs(DEFAULT_RETENTION) / DAY_MS;
        summaryKb += ((bytes.summaries[index] ?? 0) * keptDays) / days / instances.length / 1000;
      }
    }
    const keptKbOf = (version: Version): number =>
      dailyBytes[version].reduce((sum, bytes, index) => sum + bytes * keptDaysOf(index), 0) / 1000;
    const ratio = keptKbOf('current') / keptKbOf('baseline');
    return {
      budgets: [
        {
          metric: 'usage of one instance, for the default retention',
          budget: `at most ${MAX_RATIO} x ${figure(keptKbOf('baseline'))} kB`,
          measured: `${ratio.toFixed(2)} x, ${figure(keptKbOf('current'))} kB`,
          met: ratio <= MAX_RATIO,
        },
        {
          metric: 'its summaries',
          budget: `at most ${MAX_SUMMARY_KB} kB`,
          measured: `${figure(summaryKb)} kB`,
          met: summaryKb <= MAX_SUMMARY_KB,
        },
      ],
      notes: USAGE_TIERS.map(({ stepMs }, index) => {
        const sizes = VERSIONS.map((version) => `${version} ${figure(dailyBytes[version][index] ?? 0)} B`);
        return `Steps of ${stepMs / MINUTE_MS} min, per instance and day: ${sizes.join(', ')}`;
      }),
    };
  },
});
