/** Writes instance usage, and moves expired rows to the next coarser tier. */

import { MINUTE_MS } from '#core/domain/time.ts';
import type { Retention, UsageSample } from '#core/history/store.ts';
import { CPU_UNIT_CORES, MEMORY_UNIT_BYTES } from '#core/history/stored/usage.ts';
import { reportDamagedRow } from '#core/history/upkeep/damaged-rows.ts';
import type { Sql } from '../tables.ts';
import { type Tier, floorTo } from './tiers.ts';
import {
  USAGE_CHUNKS_MS,
  USAGE_METRIC,
  USAGE_TIERS,
  type UsageColumn,
  type UsageTrack,
  packUsage,
  shardOf,
  unpackUsage,
} from './usage-format.ts';

const ROWS_PER_UPKEEP = 32;

const toUnits = (value: number | null, unit: number): number | null =>
  value === null ? null : Math.round(value / unit);

export async function writeUsage(db: Sql, cluster: string, samples: readonly UsageSample[]): Promise<void> {
  const tierOf = ({ stepMs }: UsageSample): Tier =>
    USAGE_TIERS.find((tier) => tier.stepMs === stepMs) ?? USAGE_TIERS[0];
  for (const [tier, ofTier] of Map.groupBy(samples, tierOf)) await writeTier(db, cluster, tier, ofTier);
}

async function writeTier(
  db: Sql,
  cluster: string,
  tier: Tier,
  samples: readonly UsageSample[],
): Promise<void> {
  const existing = await db
    .selectFrom('series')
    .select(['id', 'member'])
    .where('cluster', '=', cluster)
    .where('metric', '=', USAGE_METRIC)
    .execute();
  for (const [shard, ofShard] of Map.groupBy(samples, shardOf)) {
    const { id } =
      existing.find(({ member }) => member === shard) ??
      (await db
        .insertInto('series')
        .values({ cluster, member: shard, metric: USAGE_METRIC })
        .returning('id')
        .executeTakeFirstOrThrow());
    for (const [fromMs, ofChunk] of Map.groupBy(ofShard, ({ atMs }) => floorTo(atMs, tier.chunkMs))) {
      await editRow(db, id, tier, fromMs, (trackOf) => {
        for (const sample of ofChunk)
          setStep(trackOf(sample), Math.floor((sample.atMs - fromMs) / tier.stepMs), sample);
      });
    }
  }
}

type Peak = { units: number; minute: number };

function raisePeak({ peaks: [highest, minutes] }: UsageTrack, step: number, { units, minute }: Peak): void {
  if (units > (highest[step] ?? -1)) [highest[step], minutes[step]] = [units, minute];
}

function setStep(track: UsageTrack, step: number, sample: UsageSample): void {
  const [cpu, memory, total] = track.columns;
  const [replaced, units] = [memory[step], toUnits(sample.memoryBytes, MEMORY_UNIT_BYTES)];
  cpu[step] = toUnits(sample.cpuCores, CPU_UNIT_CORES) ?? cpu[step];
  memory[step] = units ?? replaced;
  total[step] = toUnits(sample.memoryTotalBytes, MEMORY_UNIT_BYTES) ?? total[step];
  const { memoryPeak: peak } = sample;
  if (peak !== undefined) {
    const minute = Math.floor((peak.atMs - sample.atMs) / MINUTE_MS);
    raisePeak(track, step, { units: Math.round(peak.bytes / MEMORY_UNIT_BYTES), minute });
  } else if (
    sample.stepMs === undefined &&
    typeof replaced === 'number' &&
    units !== null &&
    units !== replaced
  ) {
    // An instance's final reading replaces the sample of its minute, which may have been higher.
    raisePeak(track, step, { units: Math.max(replaced, units), minute: 0 });
  }
}

type TrackName = Omit<UsageTrack, 'columns' | 'peaks'>;
const keyOf = ({ project, name, member }: TrackName): string => JSON.stringify([project, name, member]);

function readTracks({ id, data }: { id: number; data: Uint8Array }): UsageTrack[] | null {
  const tracks = unpackUsage(data);
  if (tracks === null) reportDamagedRow({ kind: USAGE_METRIC, name: String(id), problem: 'invalid data' });
  return tracks;
}

/** A row that cannot be read is replaced, because a failed write would stop all recording. */
async function editRow(
  db: Sql,
  series: number,
  { chunkMs }: Tier,
  fromMs: number,
  edit: (trackOf: (name: TrackName) => UsageTrack) => void,
): Promise<void> {
  const row = await db
    .selectFrom('samples')
    .select(['id', 'data'])
    .where('series', '=', series)
    .where('step_ms', '=', chunkMs)
    .where('from_ms', '=', fromMs)
    .executeTakeFirst();
  const stored = row === undefined ? null : readTracks(row);
  const tracks = new Map(stored?.map((track) => [keyOf(track), track]));
  edit(({ project, name, member }) => {
    const key = keyOf({ project, name, member });
    const track = tracks.get(key) ?? { project, name, member, columns: [[], [], []], peaks: [[], []] };
    tracks.set(key, track);
    return track;
  });
  await db
    .insertInto('samples')
    .values({ series, step_ms: chunkMs, from_ms: fromMs, data: packUsage([...tracks.values()]) })
    .onConflict((on) =>
      on.columns(['series', 'step_ms', 'from_ms']).doUpdateSet((eb) => ({ data: eb.ref('excluded.data') })),
    )
    .execute();
}

/** Moves one batch of expired rows to the next tier, or deletes them. Returns true if more remain. */
export async function expireUsage(db: Sql, retention: Retention, nowMs: number): Promise<boolean> {
  for (const [index, tier] of USAGE_TIERS.entries()) {
    const expired = await db
      .selectFrom('samples')
      .select('id')
      .where('step_ms', '=', tier.chunkMs)
      .where('from_ms', '<=', nowMs - tier.retentionMs(retention) - tier.chunkMs)
      .orderBy('from_ms')
      .limit(ROWS_PER_UPKEEP)
      .execute();
    if (expired.length === 0) continue;
    const ids = expired.map(({ id }) => id);
    const coarser = USAGE_TIERS[index + 1];
    await db.transaction().execute(async (trx) => {
      const rows = await trx.deleteFrom('samples').where('id', 'in', ids).returningAll().execute();
      if (coarser !== undefined) for (const row of rows) await rollUpRow(trx, row, tier, coarser);
    });
    return true;
  }
  return false;
}

/** Returns the peak of `count` steps from `first`. It is null if they have no reading, or one has lost its peak. */
function highestOf(
  { columns: [, memory], peaks }: UsageTrack,
  { stepMs }: Tier,
  first: number,
  count: number,
): Peak | null {
  let highest: Peak | null = null;
  for (let step = first; step < first + count; step += 1) {
    if (typeof memory[step] !== 'number') continue;
    const units = peaks[0][step] ?? (stepMs === MINUTE_MS ? memory[step] : null);
    if (typeof units !== 'number') return null;
    if (highest === null || units > highest.units)
      highest = { units, minute: ((step - first) * stepMs) / MINUTE_MS + (peaks[1][step] ?? 0) };
  }
  return highest;
}

async function rollUpRow(
  db: Sql,
  row: { id: number; series: number; from_ms: number; data: Uint8Array },
  tier: Tier,
  coarser: Tier,
): Promise<void> {
  const tracks = readTracks(row);
  if (tracks === null) return;
  const fromMs = floorTo(row.from_ms, coarser.chunkMs);
  const firstStep = (row.from_ms - fromMs) / coarser.stepMs;
  const ratio = coarser.stepMs / tier.stepMs;
  const addMeans = (source: UsageColumn, target: UsageColumn): void => {
    for (let step = 0; step * ratio < source.length; step += 1) {
      const values = source
        .slice(step * ratio, (step + 1) * ratio)
        .filter((value) => typeof value === 'number');
      if (values.length === 0) continue;
      // A late sample must not replace the mean of the whole step.
      target[firstStep + step] ??= Math.round(values.reduce((sum, value) => sum + value) / values.length);
    }
  };
  const addPeaks = (source: UsageTrack, target: UsageTrack): void => {
    for (let step = 0; step * ratio < source.columns[1].length; step += 1) {
      const at = firstStep + step;
      const isUnknown = typeof target.columns[1][at] === 'number' && typeof target.peaks[0][at] !== 'number';
      const peak = isUnknown ? null : highestOf(source, tier, step * ratio, ratio);
      if (peak !== null) raisePeak(target, at, peak);
    }
  };
  await editRow(db, row.series, coarser, fromMs, (trackOf) => {
    for (const track of tracks) {
      const target = trackOf(track);
      // This comes first, because it has to see which steps have a mean already.
      addPeaks(track, target);
      for (const column of [0, 1, 2] as const) addMeans(track.columns[column], target.columns[column]);
    }
  });
}

/** Deletes the rows that end by `atMs`, without moving them to a coarser tier. */
export async function dropUsageBefore(db: Sql, atMs: number): Promise<void> {
  for (const chunkMs of USAGE_CHUNKS_MS)
    await db
      .deleteFrom('samples')
      .where('step_ms', '=', chunkMs)
      .where('from_ms', '<=', atMs - chunkMs)
      .execute();
}
