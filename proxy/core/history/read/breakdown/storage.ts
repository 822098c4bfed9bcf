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
import { VOLUME } from '#core/history/usage-summary.ts';
import { inTurn, mapInTurns } from '#core/util/take-turns.ts';
import { type Holding, MAX_NAMED, type PoolBreakdown, type StorageBreakdown } from '#core/wire/breakdown.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import { FIGURE_SERIES } from '#core/wire/usage-series.ts';
import { unwrap } from '../store-reads.ts';
import {
  type Column,
  type StepValues,
  addAt,
  filled,
  forEachStep,
  rounded,
  startOfStep,
  valueAt,
} from './axis.ts';
import { type AmountSeries, findFirstFigure, findRise, readAllAmounts } from './growth.ts';
import { describeDeparture, isInPool } from './instance-histories.ts';
import { type BreakdownDeps, type BreakdownQuery, type BreakdownSources, readSources } from './sources.ts';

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

/** The root disk of an instance, or a custom volume. */
type Disk = AmountSeries & {
  /** The mean of each step, or NaN. */
  sizes: StepValues;
  /** Zero once it has left the pool. */
  sizeBytes: number;
  growthBytes: number | null;
  /** Whether it came to the pool during the range. */
  isNew: boolean;
};

/** `firstStep` is the first one in which history was recorded. */
function measureDisk(sources: BreakdownSources, series: AmountSeries, firstStep: number): Disk {
  const { steps, atMs, watchedMs } = sources;
  const { readings, comparable, placements, last, latest } = series;
  const first = findFirstFigure(sources, series, { first: firstStep, last: firstStep });
  const isNew = first?.amount === 0;
  // Rollcall lists a disk some time after it starts. That does not make the disk smaller in its first step.
  const [oldest] = placements;
  const hasStarted = firstStep > 0 || (watchedMs[0] ?? 0) < steps.stepMs;
  const wasListedLate = hasStarted && !isNew && series.presentMs.firstStep === firstStep;
  const unseenMs = oldest && wasListedLate ? oldest.fromMs - startOfStep(steps, firstStep) : 0;
  const sizes: StepValues = { firstStep: series.presentMs.firstStep, values: [] };
  let [size, next] = [Number.NaN, 0];
  forEachStep(series.presentMs, (ms, step) => {
    const isRead = readings[next]?.step === step;
    // A disk keeps its space while nobody reads its size.
    size = isRead ? (readings[next++]?.amount ?? size) : next === readings.length ? latest.amount : size;
    const [presentMs, stepMs] = [ms + (step === sizes.firstStep ? unseenMs : 0), watchedMs[step] ?? 0];
    sizes.values.push(ms > 0 && (stepMs > 0 || isRead) ? size * Math.min(1, presentMs / stepMs) : Number.NaN);
  });
  const sizeBytes = last.toMs > atMs ? latest.amount : 0;
  const exact = growthBetween(first, { ...latest, amount: sizeBytes });
  // The history has rounded the first size, but not a live one.
  const growth = exact !== undefined && Math.abs(exact) <= SIZE_RESOLUTION / 2 ? 0 : exact;
  const isChangeKnown =
    growth !== undefined &&
    (growth !== 0 || (comparable.length > 1 && comparable.length === readings.length));
  return {
    ...series,
    sizes,
    sizeBytes,
    growthBytes: isChangeKnown || isNew ? (growth ?? null) : null,
    isNew,
  };
}

function sumDisks({ steps }: BreakdownSources, disks: readonly Disk[]): Holding {
  const sizes = filled<number | null>(steps, null);
  for (const disk of disks)
    forEachStep(disk.sizes, (bytes, step) => Number.isNaN(bytes) || addAt(sizes, step, bytes));
  const total = (values: readonly number[]): number | null =>
    values.length === 0 ? null : values.reduce((sum, each) => sum + each);
  return {
    sizes: rounded(sizes),
    sizeBytes: total(disks.map(({ sizeBytes }) => sizeBytes)),
    growthBytes: total(disks.map(({ growthBytes }) => growthBytes).filter((bytes) => bytes !== null)),
  };
}

/** Returns by how much a disk's size has changed since `step` only because it was read for the first time, or in another way. */
function findApparentGrowth(disk: Disk, step: number): number {
  const { readings, comparable, sizes, sizeBytes, growthBytes, isNew } = disk;
  const wasComparable = comparable.length === readings.length && readings[0].step <= step;
  return isNew || wasComparable ? 0 : sizeBytes - (growthBytes ?? 0) - (valueAt(sizes, step) || 0);
}

/** Returns what no disk accounts for. `ofDisks` has the sum of their sizes. */
function findRest(pool: Pool, usedBytes: Column, ofDisks: Column, disks: readonly Disk[]): Holding | null {
  // The rest is unknown until the size of an existing disk has been read.
  const knownSteps = disks.flatMap(({ isNew, readings }) => (isNew ? [] : readings[0].step));
  const fromStep = knownSteps.length === 0 ? 0 : knownSteps.reduce((a, b) => Math.min(a, b));
  const rests = usedBytes.map((used, step) =>
    used === null || (step < fromStep && ofDisks[step] === null) ? null : used - (ofDisks[step] ?? 0),
  );
  const known = rests.filter((bytes) => bytes !== null);
  // The sizes of the disks are their latest, so the mean of the last step would not add up with them.
  const diskBytes = disks.reduce((sum, disk) => sum + disk.sizeBytes, 0);
  const latest = pool.usedBytes === null ? null : Math.round(pool.usedBytes - diskBytes);
  const sizeBytes = latest !== null && latest >= 0 ? latest : known.at(-1);
  if (disks.length === 0 || sizeBytes === undefined || sizeBytes < 0) return null;
  if (known.filter((bytes) => bytes < 0).length > Math.max(1, MAX_EXCEEDING_SHARE * known.length))
    return null;
  const firstStep = rests.findIndex((bytes) => bytes !== null);
  const apparent = disks.reduce((sum, disk) => sum + findApparentGrowth(disk, firstStep), 0);
  return {
    sizes: rests.map((bytes) => (bytes === null ? null : Math.max(0, bytes))),
    sizeBytes,
    growthBytes: known.length < 2 ? null : sizeBytes - Math.max(0, (known[0] ?? 0) - apparent),
  };
}

/** Returns the instances that have the volume at the end of the range. Another project can use a volume of `default`. */
function findUsers({ histories: { byKey }, atMs }: BreakdownSources, volume: Disk): InstanceRef[] {
  return [...byKey.values()].flatMap(({ ref, placements }) => {
    const { settings, member, toMs = 0 } = placements.at(-1) ?? {};
    if (!settings?.volumes?.includes(volume.ref.name) || toMs <= atMs) return [];
    const isOwn = byKey.has(instanceName({ project: ref.project, name: volume.ref.name }));
    const isReachable = (volume.last.member || member) === member;
    return isReachable && (isOwn ? ref.project : 'default') === volume.ref.project ? ref : [];
  });
}

/** Returns the largest disks, and those that grew most. */
function chooseNamed(disks: readonly Disk[], ofDisks: Column): Disk[] {
  const highest = ({ sizeBytes, sizes }: Disk): number =>
    sizes.values.reduce((most, bytes) => (bytes > most ? bytes : most), sizeBytes);
  const grown = disks.flatMap((each) =>
    (each.growthBytes ?? 0) > 0 ? [[each, each.growthBytes ?? 0] as const] : [],
  );
  const bySize = {
    peaks: disks.map((each) => [each, highest(each)] as const),
    highestTotal: Math.max(...ofDisks.map((bytes) => bytes ?? 0)),
  };
  const byGrowth = { peaks: grown, highestTotal: grown.reduce((sum, [, bytes]) => sum + bytes, 0) };
  return mostNotable([bySize, byGrowth], MAX_NAMED);
}

/** Replaces the last stored size with the current one. */
function withLiveSize(series: AmountSeries, live: InstanceUsage | undefined, atMs: number): AmountSeries {
  const { sizeBytes: amount, sizeMeasure: measure } = live ?? {};
  if (amount === undefined) return series;
  const comparable = (measure ?? 0) === series.latest.measure ? series.comparable : [];
  return { ...series, comparable, latest: { amount, atMs, measure } };
}

function readUsedBytes(sources: BreakdownSources, { live }: StorageQuery, pool: Pool): Column {
  return rounded(sources.metric(poolMetric(pool.name))).map((bytes, step, all) => {
    if (sources.watchedMs[step] === 0) return null;
    // The current minute is not stored yet.
    const isCurrent = step === all.length - 1 && sources.steps.stepMs === MINUTE_MS;
    return (isCurrent ? live?.usedBytes.get(pool.name) : undefined) ?? bytes;
  });
}

function describeRootDisk({ ref, last: { member, settings, identity } }: Disk) {
  const [quotaBytes, { lastUsedAtMs }] = [parseByteSize(settings.limits?.disk ?? ''), identity];
  return {
    ...ref,
    type: settings.type,
    member,
    status: settings.status,
    ...(lastUsedAtMs !== null && { lastUsedAtMs }),
    ...(quotaBytes && { quotaBytes }),
  };
}

const isVolume = ({ last }: Disk): boolean => last.settings.type === VOLUME;

async function breakDownPool(
  sources: BreakdownSources,
  query: StorageQuery,
  pool: Pool,
): Promise<Omit<PoolBreakdown, 'areVolumesDenied'>> {
  const { histories, atMs, watchedMs } = sources;
  const includes = isInPool(pool, query.member);
  const { amounts, unmeasured } = await readAllAmounts(sources, { series: 'sizeBytes', includes });
  const current = new Map(query.live?.sizes.map((each) => [`${instanceName(each)}@${each.member}`, each]));
  const findLive = ({ key, last }: AmountSeries) => current.get(`${key}@${last.member}`);
  const firstStep = Math.max(
    0,
    watchedMs.findIndex((ms) => ms > 0),
  );
  const disks = await mapInTurns(amounts, (each) =>
    measureDisk(sources, withLiveSize(each, findLive(each), atMs), firstStep),
  );
  disks.sort((a, b) => compareInstances(a.ref, b.ref));

  const ofDisks = sumDisks(sources, disks).sizes;
  const named = await inTurn(() => chooseNamed(disks, ofDisks));
  const others = disks.filter((disk) => !named.includes(disk));
  const usedBytes = readUsedBytes(sources, query, pool);
  const top =
    pool.usedBytes === null ? undefined : topHolder(findRise(sources, disks, usedBytes, pool.usedBytes));
  const describeSizes = (disk: Disk) => {
    const { measure } = disk.latest;
    const sizeAtMs = findLive(disk)?.sizeAtMs;
    const isTop =
      top?.growth !== undefined && instanceId(top) === instanceId(disk.ref) && disk.last.toMs > atMs;
    return {
      ...describeDeparture(histories, disk.key, disk.last, atMs),
      ...sumDisks(sources, [disk]),
      ...(measure && { sizeMeasure: Math.round(measure) }),
      ...(sizeAtMs !== undefined && { sizeAtMs }),
      ...(isTop && { grewMost: true as const }),
    };
  };
  const unnamedVolumes = others.filter(isVolume).toSorted((a, b) => b.sizeBytes - a.sizeBytes);
  const volumes = [...named.filter(isVolume), ...unnamedVolumes].slice(0, MAX_VOLUMES);
  const otherVolumes = unnamedVolumes.filter((each) => !volumes.includes(each));
  const otherInstances = others.filter((each) => !isVolume(each));
  const unsizedVolumes = unmeasured.filter(({ settings }) => settings.type === VOLUME).length;
  return {
    name: pool.name,
    isShared: pool.remote === true,
    usedBytes,
    totalBytes: pool.totalBytes,
    instances: named.flatMap((disk) =>
      isVolume(disk) ? [] : { ...describeRootDisk(disk), ...describeSizes(disk) },
    ),
    others: { ...sumDisks(sources, otherInstances), count: otherInstances.length },
    unsized: unmeasured.length - unsizedVolumes,
    volumes: volumes.map((disk) => ({
      ...(volumeOf(disk.ref) ?? disk.ref),
      ...describeSizes(disk),
      usedBy: findUsers(sources, disk),
    })),
    otherVolumes: { ...sumDisks(sources, otherVolumes), count: otherVolumes.length },
    unsizedVolumes,
    rest: findRest(pool, usedBytes, ofDisks, disks),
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
  });

export async function readStorageBreakdown(
  deps: BreakdownDeps,
  query: StorageQuery,
  pools: readonly Pool[],
): Promise<StorageBreakdown> {
  const sources = await readSizes(deps, query, pools);
  const { fromMs, stepMs } = sources.steps;
  // A record that has only the name of a pool says that Rollcall may not read its volumes.
  const volumes = await unwrap(deps.store.at(deps.cluster, ['volume'], query.atMs));
  return {
    nowMs: query.atMs,
    fromMs,
    stepMs,
    pools: await Array.fromAsync(pools, async (pool) => ({
      ...(await breakDownPool(sources, query, pool)),
      ...(volumes.some(({ name }) => name === pool.name) && { areVolumesDenied: true as const }),
    })),
  };
}
