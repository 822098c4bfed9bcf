/**
 * The layout of instance usage in the `series` and `samples` tables. One series per instance would take
 * hundreds of megabytes a day, so instances are spread over a fixed number of series, called shards. A row is
 * deflated text with one `StoredUsageTrack` per line.
 *
 * A second deflate stream can follow, with the `StoredUsagePeaks` of each track on the same line number. Versions up to
 * 1.6 reject a longer track, but stop reading at the end of the first stream. If one of them rewrites the row, only
 * its peaks are lost. A third stream has the `StoredUsageColumns` in the same way. Version 1.7 ignores it,
 * and loses it when it rewrites the row.
 */

import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import * as z from 'zod/mini';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Retention, UsageQuery } from '#core/history/store.ts';
import { StoredUsageColumns, StoredUsagePeaks, StoredUsageTrack } from '#core/history/stored/usage.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { CORE_SERIES } from '#core/wire/usage-series.ts';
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
  /** By stored name. */
  columns: Map<string, UsageColumn>;
  /** The highest memory reading of each step, and its minute within the step. */
  peaks: [memory: UsageColumn, minute: UsageColumn];
};

export const MEMORY = CORE_SERIES.memoryBytes.stored;
/** The first stream has these columns by position. */
export const POSITIONAL: readonly string[] = [
  CORE_SERIES.cpuCores.stored.name,
  MEMORY.name,
  CORE_SERIES.memoryTotalBytes.stored.name,
];
/** For how many minutes of a step the instance had a reading. It is missing if that was the whole step, or is unknown. */
export const MINUTES_COLUMN = 'minutes';

export const columnOf = ({ columns }: UsageTrack, name: string): UsageColumn => columns.get(name) ?? [];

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

function packPeaks(track: UsageTrack): string {
  const [memory, [highest, minutes]] = [columnOf(track, MEMORY.name), track.peaks];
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

function packNamed({ columns }: UsageTrack): string {
  const named = [...columns].filter(([name, column]) => !POSITIONAL.includes(name) && column.length > 0);
  return named.length === 0
    ? ''
    : JSON.stringify(Object.fromEntries(named.map(([name, column]) => [name, toDeltas(column)])));
}

const unpackNamed = (line: string): [string, (number | null)[]][] =>
  line === '' ? [] : Object.entries(z.parse(StoredUsageColumns, JSON.parse(line)));

export function packUsage(tracks: readonly UsageTrack[]): Uint8Array {
  const lines = tracks.map((track) =>
    JSON.stringify([
      track.project,
      track.name,
      track.member,
      ...POSITIONAL.map((name) => toDeltas(columnOf(track, name))),
    ]),
  );
  const streams = [lines, tracks.map(packPeaks), tracks.map(packNamed)];
  const last = streams.findLastIndex((each) => each === lines || each.some((line) => line !== ''));
  return Buffer.concat(streams.slice(0, last + 1).map((each) => deflateRawSync(each.join('\n'))));
}

/** Returns the contents of the first stream, and the bytes after it. */
export function inflateFirst(data: Uint8Array, chunkSize?: number): { buffer: Buffer; rest: Uint8Array } {
  const inflated: unknown = inflateRawSync(data, {
    maxOutputLength: MAX_INFLATED_BYTES,
    info: true,
    chunkSize,
  });
  const { buffer, engine } = z.parse(Inflated, inflated);
  return { buffer, rest: data.subarray(engine.bytesWritten) };
}

function inflateLines(data: Uint8Array): { lines: string[]; rest: Uint8Array } {
  const { buffer, rest } = inflateFirst(data);
  return { lines: buffer.toString('utf8').split('\n'), rest };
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
    const selected = [...lines.entries()].filter(
      ([, line]) => line !== '' && line.startsWith(prefix) && line.includes(infix),
    );
    if (selected.length === 0) return [];
    const peaks = rest.length === 0 ? { lines: [], rest } : inflateLines(rest);
    const named = peaks.rest.length === 0 ? [] : inflateLines(peaks.rest).lines;
    return selected.map(([index, line]) => {
      const [project, name, member, ...first] = z.parse(StoredUsageTrack, JSON.parse(line));
      const all = [
        ...POSITIONAL.map((each, place) => [each, first[place] ?? []] as const),
        ...unpackNamed(named[index] ?? ''),
      ];
      const columns = new Map(all.map(([each, deltas]) => [each, fromDeltas(deltas)]));
      return {
        project,
        name,
        member,
        columns,
        peaks: unpackPeaks(peaks.lines[index] ?? '', columns.get(MEMORY.name) ?? []),
      };
    });
  } catch {
    return null;
  }
}
