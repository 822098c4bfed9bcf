/** Reads the stored usage of instances. */

import { instanceKey } from '#core/domain/instances/instance-events.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { ParsedRows, UsagePoint, UsageQuery } from '#core/history/store.ts';
import type { UnreadableRow } from '#core/history/stored/read.ts';
import { CPU_UNIT_CORES, MEMORY_UNIT_BYTES } from '#core/history/stored/usage.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Sql } from '../tables.ts';
import { floorTo } from './tiers.ts';
import { USAGE_METRIC, USAGE_TIERS, shardOf, unpackUsage } from './usage-format.ts';

const fromUnits = (value: number | null | undefined, unit: number): number | null =>
  value === null || value === undefined ? null : value * unit;

const shardsOf = (db: Sql, cluster: string, instance?: InstanceRef) =>
  db
    .selectFrom('series')
    .select('id')
    .where('cluster', '=', cluster)
    .where('metric', '=', USAGE_METRIC)
    .$if(instance !== undefined, (query) => query.where('member', '=', instance ? shardOf(instance) : ''));

export async function readUsage(db: Sql, query: UsageQuery): Promise<ParsedRows<UsagePoint>> {
  const { cluster, fromMs, toMs, instance } = query;
  const items: UsagePoint[] = [];
  const unreadable: UnreadableRow[] = [];
  const shards = (await shardsOf(db, cluster, instance).execute()).map(({ id }) => id);
  if (shards.length === 0) return { items, unreadable };
  for (const { stepMs, chunkMs } of USAGE_TIERS) {
    const rows = await db
      .selectFrom('samples')
      .select(['id', 'from_ms', 'data'])
      .where('series', 'in', shards)
      .where('step_ms', '=', chunkMs)
      .where('from_ms', '>=', floorTo(fromMs, chunkMs))
      .where('from_ms', '<', toMs)
      .orderBy('from_ms')
      .execute();
    for (const row of rows) {
      const tracks = unpackUsage(row.data, query);
      if (tracks === null)
        unreadable.push({ kind: USAGE_METRIC, name: String(row.id), problem: 'invalid data' });
      const startMs = Math.max(row.from_ms, floorTo(fromMs, stepMs));
      const endMs = Math.min(row.from_ms + chunkMs, toMs);
      for (const { project, name, member, columns, peaks } of tracks ?? []) {
        for (let atMs = startMs; atMs < endMs; atMs += stepMs) {
          const step = (atMs - row.from_ms) / stepMs;
          const cpu = fromUnits(columns[0][step], CPU_UNIT_CORES);
          const memoryBytes = fromUnits(columns[1][step], MEMORY_UNIT_BYTES);
          if (cpu === null && memoryBytes === null) continue;
          const cpuCores = cpu === null ? null : Number(cpu.toFixed(3));
          const memoryTotalBytes = fromUnits(columns[2][step], MEMORY_UNIT_BYTES);
          const point: UsagePoint = {
            project,
            name,
            member,
            atMs,
            stepMs,
            cpuCores,
            memoryBytes,
            memoryTotalBytes,
          };
          const bytes = fromUnits(peaks[0][step], MEMORY_UNIT_BYTES);
          if (bytes !== null) point.memoryPeak = { bytes, atMs: atMs + (peaks[1][step] ?? 0) * MINUTE_MS };
          items.push(point);
        }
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
