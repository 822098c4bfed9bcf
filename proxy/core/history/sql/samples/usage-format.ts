/**
 * The layout of instance usage in the `series` and `samples` tables. One series per instance would take
 * hundreds of megabytes a day, so instances are spread over a fixed number of series, called shards. A row is
 * deflated text with one `StoredUsageTrack` per line.
 */

import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import * as z from 'zod/mini';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../domain/time.ts';
import type { InstanceRef } from '../../../wire/instance-problem.ts';
import type { Retention } from '../../store.ts';
import { StoredUsageTrack } from '../../stored/usage.ts';
import type { Tier } from './tiers.ts';

export type UsageTier = Tier & { retentionMs(retention: Retention): number };

/**
 * Finest first. An expired row moves to the next tier, so each time is stored in only one of them. The
 * `step_ms` column contains `chunkMs`, which keeps these rows apart from the tiers of member metrics.
 */
export const USAGE_TIERS: readonly [UsageTier, UsageTier, UsageTier] = [
  { stepMs: MINUTE_MS, chunkMs: 10 * MINUTE_MS, retentionMs: ({ rawMs }) => Math.min(rawMs, 3 * HOUR_MS) },
  { stepMs: 5 * MINUTE_MS, chunkMs: HOUR_MS, retentionMs: ({ minuteMs }) => minuteMs },
  { stepMs: HOUR_MS, chunkMs: DAY_MS, retentionMs: ({ quarterMs }) => quarterMs },
];
export const USAGE_CHUNKS_MS = USAGE_TIERS.map(({ chunkMs }) => chunkMs);

/** The `metric` of every shard. Its `member` is the shard number. */
export const USAGE_METRIC = 'instance-usage';
const SHARDS = 32;
const MAX_INFLATED_BYTES = 64 * 1024 * 1024;

/** The shard does not depend on the member, so a chart needs only one series, even after a move. */
export const shardOf = ({ project, name }: InstanceRef): string =>
  String(crc32(`${project}/${name}`) % SHARDS);

/** Indexed by step. A step without a reading is null, a hole or beyond the end. */
export type UsageColumn = (number | null | undefined)[];
export type UsageTrack = InstanceRef & {
  member: string;
  columns: [cpu: UsageColumn, memory: UsageColumn, total: UsageColumn];
};

function toDeltas(column: UsageColumn): (number | null)[] {
  let previous = 0;
  return Array.from(column, (value) => {
    if (value === null || value === undefined) return null;
    const delta = value - previous;
    previous = value;
    return delta;
  });
}

function fromDeltas(deltas: readonly (number | null)[]): UsageColumn {
  let value = 0;
  return deltas.map((delta) => (delta === null ? null : (value += delta)));
}

export function packUsage(tracks: Iterable<UsageTrack>): Uint8Array {
  const lines = Array.from(tracks, ({ project, name, member, columns }) =>
    JSON.stringify([project, name, member, ...columns.map(toDeltas)]),
  );
  return deflateRawSync(lines.join('\n'));
}

/** Returns all tracks, or only those of one instance. Returns null if the row cannot be read. */
export function unpackUsage(data: Uint8Array, only?: InstanceRef): UsageTrack[] | null {
  const prefix = only === undefined ? '' : `${JSON.stringify([only.project, only.name]).slice(0, -1)},`;
  try {
    const text = inflateRawSync(data, { maxOutputLength: MAX_INFLATED_BYTES }).toString('utf8');
    return text
      .split('\n')
      .filter((line) => line !== '' && line.startsWith(prefix))
      .map((line) => {
        const [project, name, member, cpu, memory, total] = z.parse(StoredUsageTrack, JSON.parse(line));
        return { project, name, member, columns: [fromDeltas(cpu), fromDeltas(memory), fromDeltas(total)] };
      });
  } catch {
    return null;
  }
}
