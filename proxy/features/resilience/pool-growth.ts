/** Measures how fast storage pools grow, from the recorded usage of the last week. */

import { fromStoredValue, poolMetric, poolOfMetric } from '#core/domain/resources/metrics.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { reportsStoredCephBytes } from '#core/domain/server-behavior.ts';
import { DAY_MS, HOUR_MS } from '#core/domain/time.ts';
import type { HistoryReader } from '#core/history/history.ts';
import type { SampleRow, StoreFailure } from '#core/history/store.ts';
import { type Result, ok } from '#core/util/result.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import type { PoolGrowth } from './rules/types.ts';

const WINDOW_MS = 7 * DAY_MS;
export const GROWTH_STEP_MS = HOUR_MS;

/** Bytes per day, by member and pool. A pool is missing if it has no samples that are one day apart. */
export type GrowthRates = ReadonlyMap<string, number>;

const keyOf = (member: string, pool: string): string => JSON.stringify([member, pool]);

const median = (values: readonly number[]): number | undefined =>
  values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)];

/**
 * Returns the median change over 24 hours. Unlike a fitted line, it ignores daily cycles such as backups, and
 * single events such as an import or a cleanup.
 */
function dailyGrowth(rows: readonly SampleRow[]): number | undefined {
  const used = new Map(
    rows.map(({ atMs, metric, sum, count }) => [atMs, fromStoredValue(metric, sum / count)]),
  );
  return median(
    [...used].flatMap(([atMs, bytes]) => {
      const before = used.get(atMs - DAY_MS);
      return before === undefined ? [] : bytes - before;
    }),
  );
}

type VersionHistory = {
  view(atMs: number): Promise<Result<{ view: { snapshot: Pick<ClusterSnapshot, 'cluster'> } }, StoreFailure>>;
};

/**
 * Returns the first step from which the server has reported Ceph's stored bytes, or `toMs` if there is none. It
 * searches the recorded versions, which also show an upgrade that happened while Rollcall was stopped.
 */
async function readStoredBytesStart(
  history: VersionHistory,
  fromMs: number,
  toMs: number,
): Promise<Result<number, StoreFailure>> {
  let [lowMs, highMs] = [fromMs, toMs];
  // The upgrade is usually older than the window, so its start is tried first.
  for (let atMs = lowMs; lowMs < highMs;) {
    const past = await history.view(atMs);
    if (!past.ok) return past;
    if (reportsStoredCephBytes(past.value.view.snapshot.cluster)) highMs = atMs;
    else lowMs = atMs + GROWTH_STEP_MS;
    atMs = lowMs + Math.floor((highMs - lowMs) / GROWTH_STEP_MS / 2) * GROWTH_STEP_MS;
  }
  return ok(highMs);
}

export async function readGrowthRates(
  history: Pick<HistoryReader, 'samples'> & VersionHistory,
  { cluster, pools }: Pick<ClusterSnapshot, 'cluster' | 'pools'>,
  atMs: number,
): Promise<Result<GrowthRates, StoreFailure>> {
  const rates = new Map<string, number>();
  if (pools.length === 0) return ok(rates);
  // Only complete steps are read, because the current one would include samples from after `atMs`.
  const toMs = atMs - (atMs % GROWTH_STEP_MS);
  const fromMs = toMs - WINDOW_MS;
  const metrics = pools.map(({ name }) => poolMetric(name));
  const rows = await history.samples({ metrics, fromMs, toMs, stepMs: GROWTH_STEP_MS, namedAtMs: atMs });
  if (!rows.ok) return rows;
  // Earlier samples of these pools include the replicas, so they grew several times as fast.
  const rescaled = new Set(
    pools.flatMap(({ name, driver }) => (driver === 'ceph' && reportsStoredCephBytes(cluster) ? name : [])),
  );
  const start = rescaled.size === 0 ? ok(fromMs) : await readStoredBytesStart(history, fromMs, toMs);
  if (!start.ok) return start;
  const isComparable = (row: SampleRow): boolean =>
    row.atMs >= start.value || !rescaled.has(poolOfMetric(row.metric) ?? '');
  const series = Map.groupBy(
    rows.value.filter((row) => row.count > 0 && isComparable(row)),
    ({ member, metric }) => keyOf(member, poolOfMetric(metric) ?? ''),
  );
  for (const [key, samples] of series) {
    const rate = dailyGrowth(samples);
    if (rate !== undefined) rates.set(key, rate);
  }
  return ok(rates);
}

/** Combines the rates with the current usage of `members`. A remote pool is listed once. */
export function poolGrowthOf(
  members: readonly Member[],
  { pools }: Pick<ClusterSnapshot, 'pools'>,
  rates: GrowthRates,
): PoolGrowth[] {
  const remote = new Set(pools.flatMap((pool) => (pool.remote === true ? pool.name : [])));
  const growth = new Map<string, PoolGrowth>();
  for (const { server_name, vitals } of members)
    for (const { name: pool, usedBytes, totalBytes } of poolSpacesOf(vitals)) {
      const bytesPerDay = rates.get(keyOf(server_name, pool));
      const member = remote.has(pool) ? null : server_name;
      if (bytesPerDay !== undefined)
        growth.set(keyOf(member ?? '', pool), { pool, member, usedBytes, totalBytes, bytesPerDay });
    }
  return [...growth.values()];
}
