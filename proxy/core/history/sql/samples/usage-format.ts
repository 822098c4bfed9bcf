/**
 * The layout of instance usage in the `series` and `samples` tables. One series per instance would take
 * hundreds of megabytes a day, so instances are spread over a fixed number of series, called shards. A row is
 * deflated text with one `StoredUsageTrack` per line.
 *
 * A second deflate stream can follow, with the `StoredUsagePeaks` of each track on the same line number. Versions up to
 * 1.6 reject a longer track, but stop reading at the end of the first stream. If one of them rewrites the row, only
 * its peaks are lost.
 */

import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import * as z from 'zod/mini';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Retention, UsageQuery } from '#core/history/store.ts';
import { StoredUsagePeaks, StoredUsageTrack } from '#core/history/stored/usage.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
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
/** What zlib returns with the `info` option, which Node's types do not describe. */
const Inflated = z.object({ buffer: z.instanceof(Buffer), engine: z.object({ bytesWritten: z.number() }) });

/** The shard does not depend on the member, so a chart needs only one series, even after a move. */
export const shardOf = ({ project, name }: InstanceRef): string =>
  String(crc32(`${project}/${name}`) % SHARDS);

/** Indexed by step. A step without a reading is null, a hole or beyond the end. */
export type UsageColumn = (number | null | undefined)[];
export type UsageTrack = InstanceRef & {
  member: string;
  columns: [cpu: UsageColumn, memory: UsageColumn, total: UsageColumn];
  /** The highest memory reading of each step, and its minute within the step. */
  peaks: [memory: UsageColumn, minute: UsageColumn];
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

function packPeaks({ columns: [, memory], peaks: [highest, minutes] }: UsageTrack): string {
  if (highest.length === 0) return '';
  const excesses = Array.from(highest, (peak, step) =>
    typeof peak === 'number' ? peak - (memory[step] ?? 0) : null,
  );
  return JSON.stringify([excesses, minutes]);
}

function unpackPeaks(line: string, memory: UsageColumn): UsageTrack['peaks'] {
  if (line === '') return [[], []];
  const [excesses, minutes] = z.parse(StoredUsagePeaks, JSON.parse(line));
  return [excesses.map((excess, step) => (excess === null ? null : excess + (memory[step] ?? 0))), minutes];
}

export function packUsage(tracks: readonly UsageTrack[]): Uint8Array {
  const lines = tracks.map(({ project, name, member, columns }) =>
    JSON.stringify([project, name, member, ...columns.map(toDeltas)]),
  );
  const peaks = tracks.map(packPeaks);
  const streams = peaks.some((line) => line !== '') ? [lines, peaks] : [lines];
  return Buffer.concat(streams.map((each) => deflateRawSync(each.join('\n'))));
}

/** Returns the lines of the first stream, and the bytes after it. */
function inflateLines(data: Uint8Array): { lines: string[]; rest: Uint8Array } {
  const inflated: unknown = inflateRawSync(data, { maxOutputLength: MAX_INFLATED_BYTES, info: true });
  const { buffer, engine } = z.parse(Inflated, inflated);
  return { lines: buffer.toString('utf8').split('\n'), rest: data.subarray(engine.bytesWritten) };
}

/** Returns all tracks, or only those of one instance or member. Returns null if the row cannot be read. */
export function unpackUsage(
  data: Uint8Array,
  { instance, member: only }: Pick<UsageQuery, 'instance' | 'member'> = {},
): UsageTrack[] | null {
  // Parsing takes most of the time, so the lines are selected as text.
  const prefix = instance ? `${JSON.stringify([instance.project, instance.name]).slice(0, -1)},` : '';
  const infix = only === undefined ? '' : `,${JSON.stringify(only)},[`;
  try {
    const { lines, rest } = inflateLines(data);
    const peaks = rest.length === 0 ? [] : inflateLines(rest).lines;
    return lines.flatMap((line, index): UsageTrack[] => {
      if (line === '' || !line.startsWith(prefix) || !line.includes(infix)) return [];
      const [project, name, member, cpu, memory, total] = z.parse(StoredUsageTrack, JSON.parse(line));
      const columns: UsageTrack['columns'] = [fromDeltas(cpu), fromDeltas(memory), fromDeltas(total)];
      return [{ project, name, member, columns, peaks: unpackPeaks(peaks[index] ?? '', columns[1]) }];
    });
  } catch {
    return null;
  }
}
