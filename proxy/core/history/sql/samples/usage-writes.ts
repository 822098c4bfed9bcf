/** Writes instance usage, and moves expired rows to the next coarser tier. */

import type { Retention, UsageSample } from '#core/history/store.ts';
import { reportDamagedRow } from '#core/history/upkeep/damaged-rows.ts';
import type { Sql } from '../tables.ts';
import { type Tier, floorTo } from './tiers.ts';
import {
  USAGE_CHUNKS_MS,
  USAGE_METRIC,
  USAGE_TIERS,
  type UsageTrack,
  packUsage,
  shardOf,
  unpackUsage,
} from './usage-format.ts';
import { rollUp, setStep } from './usage-tracks.ts';

const ROWS_PER_UPKEEP = 32;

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
    const track = tracks.get(key) ?? { project, name, member, columns: new Map(), peaks: [[], []] };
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
  await editRow(db, row.series, coarser, fromMs, (trackOf) => {
    for (const track of tracks) rollUp(track, tier, trackOf(track), coarser, firstStep);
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
