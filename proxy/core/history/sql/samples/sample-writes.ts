/**
 * Merges new samples into the stored ones, because the samples of one time step can arrive in two writes, for
 * example across a restart.
 */

import type { Sample } from '#core/history/store.ts';
import { slices } from '../slices.ts';
import type { Sql } from '../tables.ts';
import { type Point, rollUp } from './points.ts';
import { type Chunk, readTierCutoffs, markDue, readChunks, writeChunks } from './sample-chunks.ts';
import { TIERS, type Tier, coarserThan, floorTo } from './tiers.ts';

/**
 * Series are processed in batches, because unpacking those of 200 members at once would use 30 MB that the
 * thread never releases.
 */
const SERIES_PER_BATCH = 100;

export async function writeSamples(db: Sql, cluster: string, samples: readonly Sample[]): Promise<void> {
  if (samples.length === 0) return;
  const idOf = await upsertSeries(db, cluster, samples);
  const cutoff = await readTierCutoffs(db);
  // A late sample goes to the finest tier that still covers its time. It is dropped if no tier does.
  const tierOf = ({ atMs }: Sample): Tier | undefined => TIERS.find((tier) => atMs >= cutoff(tier));
  for (const [tier, tierSamples] of Map.groupBy(samples, tierOf)) {
    if (tier === undefined) continue;
    const chunks = new Map<string, Chunk>();
    for (const { member, metric, atMs, count, min, sum, max } of tierSamples) {
      const series = idOf(member, metric);
      const fromMs = floorTo(atMs, tier.chunkMs);
      const key = `${series} ${fromMs}`;
      chunks.getOrInsert(key, { series, fromMs, points: [] }).points.push({ atMs, count, min, sum, max });
    }
    for (const batch of slices([...chunks.values()], SERIES_PER_BATCH)) await addToChunks(db, tier, batch);
  }
}

async function addToChunks(db: Sql, tier: Tier, added: readonly Chunk[]): Promise<void> {
  for (const [fromMs, chunks] of Map.groupBy(added, (chunk) => chunk.fromMs)) {
    const series = chunks.map((chunk) => chunk.series);
    const existing = new Map<number, Point[]>();
    for (const chunk of await readChunks(db, tier, series, fromMs, fromMs + 1))
      existing.set(chunk.series, chunk.points);
    const merged = chunks.map((chunk) => ({
      ...chunk,
      points: rollUp([...(existing.get(chunk.series) ?? []), ...chunk.points], tier.stepMs),
    }));
    await writeChunks(db, tier, merged);
    for (const coarser of coarserThan(tier)) {
      const due = floorTo(fromMs, coarser.chunkMs);
      await markDue(
        db,
        coarser,
        series.map((id) => ({ series: id, fromMs: due })),
      );
    }
  }
}

async function upsertSeries(
  db: Sql,
  cluster: string,
  samples: readonly Sample[],
): Promise<(member: string, metric: string) => number> {
  const ids = new Map<string, number>();
  const addIds = (rows: readonly { id: number; member: string; metric: string }[]): void => {
    for (const { id, member, metric } of rows) ids.set(`${member}\n${metric}`, id);
  };
  const existing = db.selectFrom('series').select(['id', 'member', 'metric']).where('cluster', '=', cluster);
  addIds(await existing.execute());
  const missing = new Map<string, { cluster: string; member: string; metric: string }>();
  for (const { member, metric } of samples) {
    const key = `${member}\n${metric}`;
    if (!ids.has(key)) missing.set(key, { cluster, member, metric });
  }
  for (const values of slices([...missing.values()]))
    addIds(await db.insertInto('series').values(values).returning(['id', 'member', 'metric']).execute());
  return (member, metric) => {
    const id = ids.get(`${member}\n${metric}`);
    if (id === undefined) throw new Error(`no row for ${metric} of ${member}`);
    return id;
  };
}
