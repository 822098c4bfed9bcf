/** Divides the used space of a member's pools among the instances and volumes that hold it. */

import { stepOfRange } from '#core/domain/chart-range.ts';
import { compareInstances, instanceId } from '#core/domain/instances/instance.ts';
import { parseByteSize } from '#core/domain/resources/byte-size.ts';
import { poolMetric } from '#core/domain/resources/metrics.ts';
import { mostNotable } from '#core/domain/resources/notable.ts';
import { volumeOf } from '#core/domain/resources/sizes.ts';
import { growthBetween, topHolder } from '#core/domain/resources/top-user.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { instanceName } from '#core/history/facts.ts';
import type { PoolsFact } from '#core/history/stored/member.ts';
import { type Holding, MAX_NAMED, type PoolBreakdown, type StorageBreakdown } from '#core/wire/breakdown.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import { FIGURE_SERIES } from '#core/wire/usage-series.ts';
import { type Column, addAt, durationsOf, filled, rounded } from './axis.ts';
import { type Course, amountOf, coursesOf, firstFigureOf, riseOf } from './courses.ts';
import { type BreakdownDeps, type BreakdownQuery, type BreakdownSources, readSources } from './sources.ts';
import { VOLUME, goneOf, isInPool } from './stays.ts';

/** `usedBytes` is the latest reading, which is null if there is no recent one. */
export type Pool = NonNullable<PoolsFact['value']>[number] & { usedBytes: number | null };

/** Sizes change slowly, and a shared pool has those of the whole cluster. */
const STEPS_MS = { hour: MINUTE_MS, day: 30 * MINUTE_MS, week: 2 * HOUR_MS, month: 6 * HOUR_MS };
/** No other page lists volumes, so more are listed than have a color. */
const MAX_VOLUMES = 20;
/** Sizes are read less often than their pool, so they can exceed it for a moment after files are deleted. */
const MAX_EXCEEDING_SHARE = 0.05;
const SIZE_RESOLUTION = FIGURE_SERIES.sizeBytes.stored.resolution;

/** `live` are the current readings, which are newer than the history. */
export type StorageQuery = BreakdownQuery & {
  member: string;
  live?: { sizes: readonly InstanceUsage[]; usedBytes: ReadonlyMap<string, number> };
};

type Holder = Course & {
  /** The mean of each step, by its index. */
  sizes: Map<number, number>;
  /** Zero once it has left the pool. */
  sizeBytes: number;
  growthBytes: number | null;
  /** Set if it was on the pool before its size was first read. */
  firstKnown?: { step: number; bytes: number };
};

function holderOf(sources: BreakdownSources, course: Course): Holder {
  const { steps, atMs, watchedMs } = sources;
  const { readings, comparable, last, latest } = course;
  const read = new Map(readings.map((each) => [each.step, amountOf(each)]));
  const newestStep = readings.at(-1)?.step ?? 0;
  const sizes = new Map<number, number>();
  let size: number | undefined;
  for (const [step, presentMs] of durationsOf(steps, course.stays)) {
    // A disk keeps its space while nobody reads its size.
    size = step > newestStep ? latest.amount : (read.get(step) ?? size);
    const ms = watchedMs[step] ?? 0;
    if (size !== undefined && (ms > 0 || read.has(step))) sizes.set(step, size * Math.min(1, presentMs / ms));
  }
  const sizeBytes = last.toMs > atMs ? latest.amount : 0;
  const firstStep = Math.max(
    0,
    watchedMs.findIndex((ms) => ms > 0),
  );
  const first = firstFigureOf(sources, course, { first: firstStep, last: firstStep });
  const exact = growthBetween(first, { ...latest, amount: sizeBytes });
  // The history has rounded the first size, but not a live one.
  const growth = exact !== undefined && Math.abs(exact) <= SIZE_RESOLUTION / 2 ? 0 : exact;
  const isChangeKnown =
    growth !== undefined &&
    (growth !== 0 || (comparable.length > 1 && comparable.length === readings.length));
  const [oldest] = readings;
  const isNew = first?.amount === 0;
  return {
    ...course,
    sizes,
    sizeBytes,
    growthBytes: isChangeKnown || isNew ? (growth ?? null) : null,
    ...(!isNew && { firstKnown: { step: oldest.step, bytes: oldest.slice.firstSizeBytes ?? 0 } }),
  };
}

function sumOf({ steps }: BreakdownSources, holders: readonly Holder[]): Holding {
  const sizes = filled<number | null>(steps, null);
  for (const holder of holders) for (const [step, bytes] of holder.sizes) addAt(sizes, step, bytes);
  const total = (values: readonly number[]): number | null =>
    values.length === 0 ? null : values.reduce((sum, each) => sum + each);
  return {
    sizes: rounded(sizes),
    sizeBytes: total(holders.map(({ sizeBytes }) => sizeBytes)),
    growthBytes: total(holders.flatMap(({ growthBytes }) => growthBytes ?? [])),
  };
}

function restOf(pool: Pool, usedBytes: Column, held: Column, holders: readonly Holder[]): Holding | null {
  // Before the first size of an instance that was already there, nobody knows what the instances held.
  const knownSteps = holders.flatMap(({ firstKnown }) => firstKnown?.step ?? []);
  const fromStep = knownSteps.length === 0 ? 0 : knownSteps.reduce((a, b) => Math.min(a, b));
  const rests = usedBytes.map((used, step) =>
    used === null || (step < fromStep && held[step] === null) ? null : used - (held[step] ?? 0),
  );
  const known = rests.filter((bytes) => bytes !== null);
  // The sizes of the instances are their latest, so the mean of the last step would not add up with them.
  const heldBytes = holders.reduce((sum, holder) => sum + holder.sizeBytes, 0);
  const latest = pool.usedBytes === null ? null : Math.round(pool.usedBytes - heldBytes);
  const sizeBytes = latest !== null && latest >= 0 ? latest : known.at(-1);
  if (holders.length === 0 || sizeBytes === undefined || sizeBytes < 0) return null;
  if (known.filter((bytes) => bytes < 0).length > Math.max(1, MAX_EXCEEDING_SHARE * known.length))
    return null;
  // The rest does not shrink when an instance's size becomes known.
  const firstStep = rests.findIndex((bytes) => bytes !== null);
  const foundLater = holders.reduce(
    (sum, { firstKnown }) => sum + (firstKnown && firstKnown.step > firstStep ? firstKnown.bytes : 0),
    0,
  );
  return {
    sizes: rests.map((bytes) => (bytes === null ? null : Math.max(0, bytes))),
    sizeBytes,
    growthBytes: known.length < 2 ? null : sizeBytes - Math.max(0, (known[0] ?? 0) - foundLater),
  };
}

/** Returns the instances that have the volume at the end of the range. Another project can use a volume of `default`. */
function usersOf({ stays, atMs }: BreakdownSources, { ref, last }: Holder): InstanceRef[] {
  return [...stays.byInstance.values()].flatMap((own) => {
    const { instance, member, toMs = 0 } = own.at(-1) ?? {};
    if (!instance?.volumes?.includes(ref.name) || toMs <= atMs || (last.member || member) !== member)
      return [];
    const { project, name } = instance;
    const isOwn = stays.byInstance.has(instanceName({ project, name: ref.name }));
    return (isOwn ? project : 'default') === ref.project ? { project, name } : [];
  });
}

async function poolBreakdownOf(
  sources: BreakdownSources,
  { member, live }: StorageQuery,
  pool: Pool,
): Promise<PoolBreakdown> {
  const { stays, atMs } = sources;
  const { courses, unmeasured } = await coursesOf(sources, isInPool(pool, member));
  const current = new Map(live?.sizes.map((each) => [`${instanceName(each)}@${each.member}`, each]));
  const readingOf = ({ key, last }: Course) => current.get(`${key}@${last.member}`);
  const holders = courses.map((course) => {
    const { sizeBytes: amount, sizeMeasure: measure } = readingOf(course) ?? {};
    if (amount === undefined) return holderOf(sources, course);
    const comparable = (measure ?? 0) === course.latest.measure ? course.comparable : [];
    return holderOf(sources, { ...course, comparable, latest: { amount, atMs, measure } });
  });
  holders.sort((a, b) => compareInstances(a.ref, b.ref));

  const held = sumOf(sources, holders).sizes;
  const grown = holders.flatMap((each) =>
    (each.growthBytes ?? 0) > 0 ? [[each, each.growthBytes ?? 0] as const] : [],
  );
  const named = mostNotable(
    [
      {
        peaks: new Map(holders.map((each) => [each, Math.max(each.sizeBytes, ...each.sizes.values())])),
        highestTotal: Math.max(...held.map((bytes) => bytes ?? 0)),
      },
      { peaks: new Map(grown), highestTotal: grown.reduce((sum, [, bytes]) => sum + bytes, 0) },
    ],
    MAX_NAMED,
  );
  const others = holders.filter((holder) => !named.includes(holder));
  const isVolume = ({ last }: Holder): boolean => last.instance.type === VOLUME;
  const usedBytes = rounded(sources.metric(poolMetric(pool.name))).map((bytes, step, all) => {
    if (sources.watchedMs[step] === 0) return null;
    // The current minute is not stored yet.
    const isCurrent = step === all.length - 1 && sources.steps.stepMs === MINUTE_MS;
    return (isCurrent ? live?.usedBytes.get(pool.name) : undefined) ?? bytes;
  });
  const top =
    pool.usedBytes === null ? undefined : topHolder(riseOf(sources, holders, usedBytes, pool.usedBytes));
  const figuresOf = (holder: Holder) => {
    const { measure } = holder.latest;
    const sizeAtMs = readingOf(holder)?.sizeAtMs;
    const isTop =
      top?.growth !== undefined && instanceId(top) === instanceId(holder.ref) && holder.last.toMs > atMs;
    return {
      ...goneOf(stays, holder.key, holder.last, atMs),
      ...sumOf(sources, [holder]),
      ...(measure && { sizeMeasure: Math.round(measure) }),
      ...(sizeAtMs !== undefined && { sizeAtMs }),
      ...(isTop && { grewMost: true as const }),
    };
  };
  const unnamedVolumes = others.filter(isVolume).toSorted((a, b) => b.sizeBytes - a.sizeBytes);
  const volumes = [...named.filter(isVolume), ...unnamedVolumes].slice(0, MAX_VOLUMES);
  const otherVolumes = unnamedVolumes.filter((each) => !volumes.includes(each));
  const otherInstances = others.filter((each) => !isVolume(each));
  const unsizedVolumes = unmeasured.filter(({ instance }) => instance.type === VOLUME).length;
  return {
    name: pool.name,
    isShared: pool.remote === true,
    usedBytes,
    totalBytes: pool.totalBytes,
    instances: named
      .filter((each) => !isVolume(each))
      .map((holder) => {
        const { type, status, lastUsedAtMs, limits } = holder.last.instance;
        const quotaBytes = parseByteSize(limits?.disk ?? '');
        return {
          ...holder.ref,
          type,
          ...figuresOf(holder),
          member: holder.last.member,
          status,
          ...(lastUsedAtMs !== null && { lastUsedAtMs }),
          ...(quotaBytes && { quotaBytes }),
        };
      }),
    others: { ...sumOf(sources, otherInstances), count: otherInstances.length },
    unsized: unmeasured.length - unsizedVolumes,
    volumes: volumes.map((holder) => ({
      ...(volumeOf(holder.ref) ?? holder.ref),
      ...figuresOf(holder),
      usedBy: usersOf(sources, holder),
    })),
    otherVolumes: { ...sumOf(sources, otherVolumes), count: otherVolumes.length },
    unsizedVolumes,
    ...(stays.deniedPools.includes(pool.name) && { areVolumesDenied: true }),
    rest: restOf(pool, usedBytes, held, holders),
  };
}

export const readSizes = (
  deps: BreakdownDeps,
  query: BreakdownQuery & { member: string },
  pools: readonly Pool[],
): Promise<BreakdownSources> =>
  readSources(deps, query, {
    stepMs: stepOfRange(query.range, STEPS_MS),
    series: ['sizeBytes', 'sizeMeasure'],
    metrics: pools.map(({ name }) => poolMetric(name)),
    ofAllMembers: pools.some(({ remote }) => remote === true),
    // A shared pool can have instances of every member, but the local ones of other members do not matter.
    holds: (stay) => pools.some((pool) => isInPool(pool, query.member)(stay)),
  });

export async function readStorageBreakdown(
  deps: BreakdownDeps,
  query: StorageQuery,
  pools: readonly Pool[],
): Promise<StorageBreakdown> {
  const sources = await readSizes(deps, query, pools);
  const { fromMs, stepMs } = sources.steps;
  return {
    nowMs: query.atMs,
    fromMs,
    stepMs,
    pools: await Promise.all(pools.map((pool) => poolBreakdownOf(sources, query, pool))),
  };
}
