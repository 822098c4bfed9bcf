/** Reads the stored usage of instances. */

import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { ParsedRows, UsagePoint, UsageQuery } from '#core/history/store.ts';
import type { UnreadableRow } from '#core/history/stored/read.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { STORED_SERIES, type StoredSeriesName, byFigureSeries } from '#core/wire/usage-series.ts';
import type { Sql } from '../tables.ts';
import { type Tier, floorTo } from './tiers.ts';
import {
  MEMORY,
  MINUTES_COLUMN,
  PEAK_COLUMNS,
  USAGE_METRIC,
  USAGE_TIERS,
  type UsageTrack,
  columnOf,
  shardOf,
  unpackUsage,
} from './usage-format.ts';

function valueAt(
  track: UsageTrack,
  series: StoredSeriesName,
  step: number,
  column?: string,
): number | undefined {
  const { name, resolution } = STORED_SERIES[series].stored;
  const units = track.columns.get(column ?? name)?.[step];
  // Dividing avoids the rounding error of a fraction such as 0.001.
  if (typeof units === 'number') return resolution < 1 ? units / (1 / resolution) : units * resolution;
  return undefined;
}

/** Returns undefined for a step without a reading. */
function pointAt(track: UsageTrack, step: number, atMs: number, stepMs: number): UsagePoint | undefined {
  const { project, name, member, peaks } = track;
  const cpuCores = valueAt(track, 'cpuCores', step) ?? null;
  const memoryBytes = valueAt(track, 'memoryBytes', step) ?? null;
  const figures = byFigureSeries((series) => valueAt(track, series, step));
  if (cpuCores === null && memoryBytes === null && Object.keys(figures).length === 0) return undefined;
  const memoryTotalBytes = valueAt(track, 'memoryTotalBytes', step) ?? null;
  const point: UsagePoint = {
    project,
    name,
    member,
    atMs,
    stepMs,
    cpuCores,
    memoryBytes,
    memoryTotalBytes,
    ...figures,
  };
  const [peak, minutes] = [peaks[0][step], columnOf(track, MINUTES_COLUMN)[step]];
  if (typeof peak === 'number')
    point.memoryPeak = { bytes: peak * MEMORY.resolution, atMs: atMs + (peaks[1][step] ?? 0) * MINUTE_MS };
  for (const series of ['cpuCores', 'processes'] as const) {
    const highest = valueAt(track, series, step, PEAK_COLUMNS[series]);
    if (highest !== undefined) point.peaks = { ...point.peaks, [series]: highest };
  }
  const sizeMeasure = valueAt(track, 'sizeMeasure', step);
  if (sizeMeasure !== undefined) point.sizeMeasure = sizeMeasure;
  if (typeof minutes === 'number') point.runningMs = minutes * MINUTE_MS;
  return point;
}

const shardsOf = (db: Sql, cluster: string, instance?: InstanceRef) =>
  db
    .selectFrom('series')
    .select('id')
    .where('cluster', '=', cluster)
    .where('metric', '=', USAGE_METRIC)
    .$if(instance !== undefined, (query) => query.where('member', '=', instance ? shardOf(instance) : ''));

/** Returns the rows that overlap the range, oldest first. One query reads all tiers, because rows move between them. */
export async function readUsageRows(
  db: Sql,
  { cluster, fromMs, toMs, instance }: UsageQuery,
): Promise<{ id: number; from_ms: number; tier: Tier; data: Uint8Array }[]> {
  const shards = (await shardsOf(db, cluster, instance).execute()).map(({ id }) => id);
  if (shards.length === 0) return [];
  const rows = await USAGE_TIERS.map(({ chunkMs }) =>
    db
      .selectFrom('samples')
      .select(['id', 'step_ms', 'from_ms', 'data'])
      .where('series', 'in', shards)
      .where('step_ms', '=', chunkMs)
      .where('from_ms', '>=', floorTo(fromMs, chunkMs))
      .where('from_ms', '<', toMs),
  )
    .reduce((all, ofTier) => all.unionAll(ofTier))
    .execute();
  return USAGE_TIERS.toReversed()
    .flatMap((tier) => rows.flatMap((row) => (row.step_ms === tier.chunkMs ? { ...row, tier } : [])))
    .toSorted((a, b) => a.from_ms - b.from_ms);
}

export async function readUsage(db: Sql, query: UsageQuery): Promise<ParsedRows<UsagePoint>> {
  const { fromMs, toMs } = query;
  const items: UsagePoint[] = [];
  const unreadable: UnreadableRow[] = [];
  const rows = await readUsageRows(db, query);
  for (const row of rows.toSorted((a, b) => a.tier.stepMs - b.tier.stepMs)) {
    const { stepMs, chunkMs } = row.tier;
    const tracks = unpackUsage(row.data, query);
    if (tracks === null)
      unreadable.push({ kind: USAGE_METRIC, name: String(row.id), problem: 'invalid data' });
    const startMs = Math.max(row.from_ms, floorTo(fromMs, stepMs));
    const endMs = Math.min(row.from_ms + chunkMs, toMs);
    for (const track of tracks ?? []) {
      for (let atMs = startMs; atMs < endMs; atMs += stepMs) {
        const point = pointAt(track, (atMs - row.from_ms) / stepMs, atMs, stepMs);
        if (point !== undefined) items.push(point);
      }
    }
  }
  return { items, unreadable };
}

/** Counts the instances that have usage in the row that contains `atMs`, or in the row before it. */
export async function countUsageInstances(db: Sql, cluster: string, atMs: number): Promise<number> {
  const [{ chunkMs }] = USAGE_TIERS;
  const rows = await db
    .selectFrom('samples')
    .select('data')
    .where('series', 'in', shardsOf(db, cluster))
    .where('step_ms', '=', chunkMs)
    .where('from_ms', '>', atMs - 2 * chunkMs)
    .execute();
  return new Set(rows.flatMap(({ data }) => unpackUsage(data)?.map(instanceKey) ?? [])).size;
}
