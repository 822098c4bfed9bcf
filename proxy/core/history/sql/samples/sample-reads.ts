import { isMetric } from '#core/domain/resources/metrics.ts';
import { coveringSteps } from '#core/history/read/steps.ts';
import type { SampleRow, SamplesQuery, Steps } from '#core/history/store.ts';
import type { Sql } from '../tables.ts';
import { type Point, rollUp } from './points.ts';
import { readTierCutoffs, readChunks, readLastPoints } from './sample-chunks.ts';
import { RAW, TIERS, type Tier, ceilTo, finerThan, floorTo } from './tiers.ts';

type TierCutoffs = (tier: Tier) => number;

/** The cutoffs say what was deleted. The configured retention does not, because it can change and the size is limited. */
export async function readSampleSteps(db: Sql, wanted: Steps): Promise<Steps> {
  const cutoff = await readTierCutoffs(db);
  // A coarser step gains nothing for the time that no tier has.
  const fromMs = Math.max(wanted.fromMs, Math.min(...TIERS.map(cutoff)));
  const finest = TIERS.find((tier) => cutoff(tier) <= fromMs) ?? RAW;
  return coveringSteps(wanted, ceilTo(wanted.stepMs, finest.stepMs));
}

/** Reads the samples in the query's time range, which is first widened to multiples of `stepMs`. */
export async function readSamples(db: Sql, query: SamplesQuery): Promise<SampleRow[]> {
  const { stepMs } = query;
  const fromMs = floorTo(query.fromMs, stepMs);
  const toMs = ceilTo(query.toMs, stepMs);
  const series = await seriesOf(db, query);
  const tier = coarsestFor(stepMs, fromMs, await readTierCutoffs(db));
  const points = await pointsOf(
    db,
    tier,
    series.map(({ id }) => id),
    fromMs,
    toMs,
  );
  return series.flatMap(({ id, member, metric }) =>
    rollUp(points.get(id) ?? [], stepMs).map((point) => ({ member, metric, ...point })),
  );
}

/**
 * Picks the lowest-resolution tier that covers the range, because it has the fewest points. Sums are exact,
 * so any tier whose step divides `stepMs` gives the same result.
 */
function coarsestFor(stepMs: number, fromMs: number, cutoff: TierCutoffs): Tier {
  const fitting = TIERS.filter((tier) => stepMs % tier.stepMs === 0);
  return (
    fitting.findLast((tier) => cutoff(tier) <= fromMs) ??
    fitting.toSorted((a, b) => cutoff(a) - cutoff(b))[0] ??
    RAW
  );
}

/**
 * Returns each series' points in time order at the tier's resolution. Pending rollups are computed from the
 * finer tier.
 */
async function pointsOf(
  db: Sql,
  tier: Tier,
  series: readonly number[],
  fromMs: number,
  toMs: number,
): Promise<Map<number, Point[]>> {
  const due = await dueOf(db, tier, series, fromMs, toMs);
  const points = new Map<number, Point[]>();
  const add = (id: number, more: readonly Point[]): void => {
    const all = points.get(id) ?? [];
    for (const point of more) if (point.atMs >= fromMs && point.atMs < toMs) all.push(point);
    points.set(id, all);
  };
  const chunks = await readChunks(db, tier, series, floorTo(fromMs, tier.chunkMs), toMs);
  for (const chunk of chunks) if (!due.get(chunk.fromMs)?.has(chunk.series)) add(chunk.series, chunk.points);
  const finer = finerThan(tier);
  if (finer !== undefined)
    for (const [dueFromMs, ids] of due) {
      const fresh = await pointsOf(
        db,
        finer,
        [...ids],
        Math.max(fromMs, dueFromMs),
        Math.min(toMs, dueFromMs + tier.chunkMs),
      );
      for (const [id, more] of fresh) add(id, rollUp(more, tier.stepMs));
    }
  for (const all of points.values()) all.sort((a, b) => a.atMs - b.atMs);
  return points;
}

/** Returns the series with a pending rollup, keyed by chunk start time. */
async function dueOf(
  db: Sql,
  { stepMs, chunkMs }: Tier,
  series: readonly number[],
  fromMs: number,
  toMs: number,
): Promise<Map<number, Set<number>>> {
  const due = new Map<number, Set<number>>();
  const wanted = new Set(series);
  const rows = await db
    .selectFrom('due')
    .select(['series', 'from_ms'])
    .where('step_ms', '=', stepMs)
    .where('from_ms', '>=', floorTo(fromMs, chunkMs))
    .where('from_ms', '<', toMs)
    .execute();
  for (const row of rows) {
    if (!wanted.has(row.series)) continue;
    due.getOrInsertComputed(row.from_ms, () => new Set()).add(row.series);
  }
  return due;
}

type NamedSeries = { id: number; member: string; metric: SampleRow['metric'] };

async function seriesOf(
  db: Sql,
  { cluster, members, metrics }: Pick<SamplesQuery, 'cluster' | 'members' | 'metrics'>,
): Promise<NamedSeries[]> {
  const rows = await db
    .selectFrom('series')
    .select(['id', 'member', 'metric'])
    .where('cluster', '=', cluster)
    .execute();
  const wanted = (list: readonly string[] | undefined, name: string): boolean =>
    list === undefined || list.includes(name);
  return rows
    .flatMap(({ id, member, metric }) =>
      isMetric(metric) && wanted(members, member) && wanted(metrics, metric) ? [{ id, member, metric }] : [],
    )
    .toSorted(byMemberMetric);
}

function byMemberMetric(a: NamedSeries, b: NamedSeries): number {
  if (a.member !== b.member) return a.member < b.member ? -1 : 1;
  if (a.metric === b.metric) return 0;
  return a.metric < b.metric ? -1 : 1;
}

/**
 * Returns the last point of each series at `atMs`, from the finest tier available. Age is measured from the
 * end of a step, so a 15 min step is never too old for a time within it.
 */
export async function readSamplesAt(
  db: Sql,
  cluster: string,
  atMs: number,
  withinMs: number,
  member: string | undefined,
): Promise<SampleRow[]> {
  const cutoff = await readTierCutoffs(db);
  const sinceMs = atMs - withinMs;
  const series = await seriesOf(db, { cluster, members: member === undefined ? undefined : [member] });
  const last = new Map<number, Point>();
  // Each tier is searched only for the time that the finer ones no longer have.
  let untilMs = atMs;
  for (const tier of TIERS) {
    if (untilMs < sinceMs) break;
    const oldestMs = Math.max(cutoff(tier), floorTo(sinceMs - tier.stepMs, tier.chunkMs));
    // Most series have their last point in the newest chunk. Search older chunks only for the other series.
    for (let fromMs = floorTo(untilMs, tier.chunkMs); fromMs >= oldestMs; fromMs -= tier.chunkMs) {
      const missing = series.flatMap(({ id }) => (last.has(id) ? [] : [id]));
      if (missing.length === 0) break;
      for (const { series: id, point } of await readLastPoints(db, tier, missing, fromMs, untilMs))
        if (point.atMs + tier.stepMs > sinceMs) last.set(id, point);
    }
    untilMs = Math.min(untilMs, cutoff(tier) - 1);
  }
  return series.flatMap(({ id, member: of, metric }) => {
    const point = last.get(id);
    return point === undefined ? [] : [{ member: of, metric, ...point }];
  });
}
