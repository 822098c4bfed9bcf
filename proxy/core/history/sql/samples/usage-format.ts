/**
 * The layout of instance usage in the `series` and `samples` tables. One series per instance would take
 * hundreds of megabytes a day, so instances are spread over a fixed number of series, called shards. A row is
 * a deflated table of tab-separated JSON. Its first line has the `StoredUsageOwner` of each track. Each further line
 * has the name of a column, and then that `StoredUsageColumn` of each track. Values of one kind compress better
 * together. A column that this version does not know must be kept.
 */

import { crc32, deflateRawSync, inflateRawSync } from 'node:zlib';
import * as z from 'zod/mini';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { Retention, UsageQuery } from '#core/history/store.ts';
import { lazilyCompiled } from '#core/history/stored/read.ts';
import { StoredUsageColumn, StoredUsageOwner } from '#core/history/stored/usage.ts';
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
export const MAX_INFLATED_BYTES = 64 * 1024 * 1024;
/** Node takes a buffer below 4 KiB from its pool. Larger ones cause full garbage collections. */
const POOLED_BYTES = 4000;

/** The shard does not depend on the member, so a chart needs only one series, even after a move. */
export const shardOf = ({ project, name }: InstanceRef): string =>
  String(crc32(`${project}/${name}`) % SHARDS);

/** Indexed by step. A step without a reading is null, a hole or beyond the end. */
export type UsageColumn = (number | null | undefined)[];
export type TrackOwner = InstanceRef & { member: string };
export type UsageTrack = TrackOwner & {
  /** By stored name. */
  columns: Map<string, UsageColumn>;
  /** The highest memory reading of each step, and its minute within the step. */
  peaks: [memory: UsageColumn, minute: UsageColumn];
};

export const MEMORY = CORE_SERIES.memoryBytes.stored;
/** By how much the highest reading of a step exceeds its value, and in which minute of the step it was taken. */
export const PEAK = 'peak';
const PEAK_MINUTE = 'peakMinute';
/** The columns with the highest value of a summarized step. It is missing if that is close to the mean. */
export const PEAK_COLUMNS = { cpuCores: 'cpuPeak', processes: 'procsPeak' } as const;
/** For how many minutes of a step the instance had a reading. It is missing if that was the whole step, or is unknown. */
export const MINUTES_COLUMN = 'minutes';

export const columnOf = ({ columns }: UsageTrack, name: string): UsageColumn => columns.get(name) ?? [];

export function toDeltas(column: UsageColumn): (number | null)[] {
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

export function usageText(tracks: readonly (TrackOwner & { deltas: Map<string, UsageColumn> })[]): string {
  const names = new Set(
    tracks.flatMap(({ deltas }) => [...deltas.keys()].filter((name) => deltas.get(name)?.length)),
  );
  const lines = [
    tracks.map(({ project, name, member }) => [project, name, member]),
    ...[...names].map((name) => [name, ...tracks.map(({ deltas }) => deltas.get(name) ?? [])]),
  ];
  return lines.map((cells) => cells.map((cell) => JSON.stringify(cell)).join('\t')).join('\n');
}

function deltasOf(track: UsageTrack): Map<string, UsageColumn> {
  const [memory, [highest, minutes]] = [columnOf(track, MEMORY.name), track.peaks];
  const excesses = highest.map((peak, step) =>
    typeof peak === 'number' ? peak - (memory[step] ?? 0) : null,
  );
  const columns = [...track.columns, [PEAK, excesses] as const, [PEAK_MINUTE, minutes] as const];
  return new Map(columns.map(([name, column]) => [name, toDeltas(column)]));
}

export const packUsage = (tracks: readonly UsageTrack[]): Uint8Array =>
  deflateRawSync(usageText(tracks.map((track) => ({ ...track, deltas: deltasOf(track) }))));

/** Returns the cells of the owners, and the other lines. Parsing takes most of the time, so callers select as text. */
export function inflateUsage(data: Uint8Array): { owners: string[]; lines: string[] } {
  const buffer = inflateRawSync(data, { maxOutputLength: MAX_INFLATED_BYTES, chunkSize: POOLED_BYTES });
  const [owners = '', ...lines] = buffer.toString('utf8').split('\n');
  return { owners: owners === '' ? [] : owners.split('\t'), lines };
}

export function parseOwner(cell: string): TrackOwner {
  const [project, name, member] = z.parse(StoredUsageOwner, JSON.parse(cell));
  return { project, name, member };
}

/** How the cell of an owner on this member ends. */
export const ownerSuffixOf = (member: string): string => `,${JSON.stringify(member)}]`;

const CompiledColumn = lazilyCompiled(StoredUsageColumn);

function parseTrack(owner: string, index: number, table: readonly string[][]): UsageTrack {
  const columns = new Map<string, UsageColumn>();
  for (const cells of table) {
    const deltas = z.parse(CompiledColumn, JSON.parse(cells[index + 1] ?? ''));
    if (deltas.length > 0) columns.set(String(JSON.parse(cells[0] ?? '')), fromDeltas(deltas));
  }
  const [memory = [], excesses = [], minutes = []] = [MEMORY.name, PEAK, PEAK_MINUTE].map((name) =>
    columns.get(name),
  );
  columns.delete(PEAK);
  columns.delete(PEAK_MINUTE);
  const highest = excesses.map((excess, step) =>
    typeof excess === 'number' ? excess + (memory[step] ?? 0) : null,
  );
  return { ...parseOwner(owner), columns, peaks: [highest, minutes] };
}

/** A column as `usageText` writes it. A number of up to 15 digits is a safe integer. */
const DELTA = String.raw`(?:0|-?[1-9]\d{0,14}|null)`;
const PLAIN_CELL = new RegExp(String.raw`\t\[(?:${DELTA}(?:,${DELTA})*)?\](?=\t|$)`, 'y');

function isPlainLine(line: string, tracks: number): boolean {
  const name = /^"\w+"/.exec(line);
  if (name === null) return false;
  PLAIN_CELL.lastIndex = name[0].length;
  for (let track = 0; track < tracks; track += 1) if (!PLAIN_CELL.test(line)) return false;
  return true;
}

/** Whether `unpackUsage` can read the row. Matching the text is much faster, so only an unusual row is unpacked. */
export function isReadableUsage(data: Uint8Array): boolean {
  try {
    const { owners, lines } = inflateUsage(data);
    for (const owner of owners) parseOwner(owner);
    return lines.every((line) => isPlainLine(line, owners.length)) || unpackUsage(data) !== null;
  } catch {
    return false;
  }
}

/** Returns all tracks, or only those of one instance or member. Returns null if the row cannot be read. */
export function unpackUsage(
  data: Uint8Array,
  { instance, member }: Pick<UsageQuery, 'instance' | 'member'> = {},
): UsageTrack[] | null {
  const prefix = instance ? `${JSON.stringify([instance.project, instance.name]).slice(0, -1)},` : '';
  const suffix = member === undefined ? '' : ownerSuffixOf(member);
  try {
    const { owners, lines } = inflateUsage(data);
    const selected = [...owners.entries()].filter(
      ([, owner]) => owner.startsWith(prefix) && owner.endsWith(suffix),
    );
    const length = (selected.at(-1)?.[0] ?? 0) + 2;
    const table = lines.map((line) => line.split('\t', length));
    return selected.map(([index, owner]) => parseTrack(owner, index, table));
  } catch {
    return null;
  }
}
