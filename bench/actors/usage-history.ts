/** Builds a month of usage for the site's largest cluster, by repeating the rows of one hour. */

import Database from 'better-sqlite3';
import { type Metric, toStoredValue } from '#core/domain/resources/metrics.ts';
import { instance as instanceOf } from '#core/domain/testing/snapshots.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { instanceKind, instanceName } from '#core/history/facts.ts';
import { historyFile } from '#core/history/location/location.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Tier } from '#core/history/sql/samples/tiers.ts';
import { USAGE_TIERS } from '#core/history/sql/samples/usage-format.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import type { Batch, Fact, UsageSample } from '#core/history/store.ts';
import { batch, fact, sample, usageSample } from '#core/history/testing/batches.ts';
import { memberFacts } from '#core/history/testing/member-facts.ts';
import { DEFAULT_RETENTION } from '#core/history/upkeep/retention.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { createPastFigures } from '#features/demo/usage-figures.ts';
import { seededUsage } from '#sim/instances/usage.ts';
import type { Sim } from '#sim/sim.ts';
import { CLUSTER_KEY as cluster } from './rollcall.ts';
import { CI_PROJECT, SITE_MEMBER, SITE_RACK } from './simulated-site.ts';

const MONTH_MS = 30 * DAY_MS;
/** The member's part of 30,000. */
const JOBS = 1250;
const POOL = 'default';
/** Only this member reports the pool as shared, so one history serves to measure both kinds. */
export const SHARING_MEMBER = SITE_RACK[0] ?? '';

const timesOf = (fromMs: number, toMs: number, stepMs: number): number[] =>
  Array.from({ length: (toMs - fromMs) / stepMs }, (_, index) => fromMs + index * stepMs);

function instanceFact(
  { project, name }: InstanceRef,
  member: string,
  atMs: number,
  status = 'Running',
): Fact {
  const value = {
    ...instanceOf(name, member, { project, status, createdAtMs: atMs }),
    placement: { rootPool: POOL },
  };
  return fact(instanceName(value), atMs, value, instanceKind(member));
}

function jobAt(index: number, atMs: number, stepMs: number): { facts: Fact[]; usage: UsageSample } {
  const ref = { project: CI_PROJECT, name: `job-${index}` };
  const created = instanceFact(ref, SITE_MEMBER, atMs, 'Stopped');
  return {
    facts: [
      created,
      instanceFact(ref, SITE_MEMBER, atMs + 1000),
      { ...created, fromMs: atMs + 2 * MINUTE_MS },
      { ...created, fromMs: atMs + 2 * MINUTE_MS + 1000, value: null },
    ],
    usage: usageSample(atMs, { ...ref, member: SITE_MEMBER, stepMs, sizeBytes: 2 ** 30 }),
  };
}

/** `endMs` must be a whole hour. */
export async function writeUsageMonth(directory: string, { control }: Sim, endMs: number): Promise<void> {
  const state = control.state();
  const figures = createPastFigures(state);
  const placed = state.instances
    .list()
    .map((each) => ({ each, member: state.world.get(each.memberId)?.name ?? '' }));
  const [minutes, fiveMinutes] = USAGE_TIERS;
  const [startMs, recentMs] = [endMs - MONTH_MS, endMs - 2 * HOUR_MS];
  const store = await unwrap(openSqlite(historyFile(directory)));
  const database = new Database(historyFile(directory));
  let seq = 0;
  const write = (contents: Partial<Batch>): Promise<void> =>
    unwrap(store.write(batch((seq += 1), endMs, { cluster, ...contents })));

  const fill = async ({ stepMs, chunkMs }: Tier, fromMs: number, toMs: number): Promise<void> => {
    const usage = timesOf(fromMs, fromMs + chunkMs, stepMs).flatMap((atMs) =>
      placed.map(({ each, member }): UsageSample => {
        const used = seededUsage(each, state.seed, atMs, atMs + stepMs);
        return {
          ...usageSample(atMs, { project: each.project, name: each.name, member, stepMs }),
          ...used,
          ...figures.running(each, atMs, atMs + stepMs),
          ...(stepMs > MINUTE_MS && { memoryPeak: { bytes: used.memoryBytes, atMs } }),
        };
      }),
    );
    await write({ usage });
    const copy = database.prepare(
      'insert into samples (series, step_ms, from_ms, data) select series, step_ms, ?, data from samples where step_ms = ? and from_ms = ?',
    );
    database.transaction(() => {
      for (const atMs of timesOf(fromMs + chunkMs, toMs, chunkMs)) copy.run(atMs, chunkMs, fromMs);
    })();
  };

  await write({
    facts: [
      ...[...new Set(placed.map(({ member }) => member))].flatMap((member) =>
        memberFacts(member, startMs, [{ name: POOL, driver: 'btrfs', remote: member === SHARING_MEMBER }]),
      ),
      ...placed.map(({ each, member }) => instanceFact(each, member, startMs)),
    ],
  });
  await fill(fiveMinutes, startMs, recentMs);
  await fill(minutes, recentMs, endMs);
  const jobs = Array.from({ length: JOBS }, (_, index) => {
    const { stepMs } = fiveMinutes;
    return jobAt(
      index,
      startMs + Math.floor(((recentMs - startMs) * index) / JOBS / stepMs) * stepMs,
      stepMs,
    );
  });
  const readings: [Metric, number][] = [
    ['answered', 1],
    ['memoryUsed', 2 ** 36],
    [`pool:${POOL}`, 2 ** 44],
  ];
  const samples = timesOf(startMs, endMs, 15 * MINUTE_MS).flatMap((atMs) =>
    readings.map(([metric, reading]) => {
      const sum = toStoredValue(metric, reading);
      return sample(atMs, { member: SITE_MEMBER, metric, sum, min: sum, max: sum });
    }),
  );
  await write({ facts: jobs.flatMap(({ facts }) => facts), usage: jobs.map(({ usage }) => usage), samples });
  while (await unwrap(store.upkeep(DEFAULT_RETENTION, endMs)));
  database.close();
  await store.close();
}
