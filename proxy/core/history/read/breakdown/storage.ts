/** Divides the used space of a member's pools among the instances that hold it. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { compareInstances } from '#core/domain/instances/instance.ts';
import { parseByteSize } from '#core/domain/resources/byte-size.ts';
import { poolMetric } from '#core/domain/resources/metrics.ts';
import { mostNotable } from '#core/domain/resources/notable.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { PoolsFact } from '#core/history/stored/member.ts';
import { type Holding, MAX_NAMED, type PoolBreakdown, type StorageBreakdown } from '#core/wire/breakdown.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { type Column, addAt, durationsOf, filled, rounded } from './axis.ts';
import { type BreakdownDeps, type BreakdownQuery, type BreakdownSources, readSources } from './sources.ts';
import { type Stay, goneOf, rootPoolOf } from './stays.ts';

/** `usedBytes` is the latest reading, which is null if there is no recent one. */
type Pool = NonNullable<PoolsFact['value']>[number] & { usedBytes: number | null };

/** Sizes change slowly, and a shared pool has those of the whole cluster. */
const STEPS_MS = { hour: MINUTE_MS, day: 30 * MINUTE_MS, week: 2 * HOUR_MS, month: 6 * HOUR_MS };
/** Sizes are read less often than their pool, so they can exceed it for a moment after files are deleted. */
const MAX_EXCEEDING_SHARE = 0.05;
/** Other requests are served in between. */
const INSTANCES_PER_TURN = 100;

type Holder = {
  key: string;
  ref: InstanceRef;
  last: Stay;
  /** The mean of each step, by its index. */
  sizes: Map<number, number>;
  /** Zero once it has left the pool. */
  sizeBytes: number;
  growthBytes: number | null;
  /** Set if it was on the pool before its size was first read. */
  firstKnown?: { step: number; bytes: number };
};

/** `own` are the instance's stays on the pool. Returns null if it has no size there. */
function holderOf(sources: BreakdownSources, key: string, own: readonly Stay[]): Holder | null {
  const { steps, atMs, stays, watchedMs } = sources;
  const [first, last, found] = [own[0], own.at(-1), sources.instances.get(key)];
  if (first === undefined || last === undefined || found === undefined) return null;
  const present = durationsOf(steps, own);
  const members = new Set(own.map(({ member }) => member));
  const readings = found.readings
    .filter(({ step, member }) => present.has(step) && members.has(member))
    .toSorted((a, b) => a.step - b.step);
  const [oldest, newest] = [readings[0], readings.at(-1)];
  if (oldest === undefined || newest === undefined) return null;

  const read = new Map(readings.map(({ step, slice, index }) => [step, slice.means[0]?.[index]]));
  const sizes = new Map<number, number>();
  let size: number | undefined;
  for (const [step, presentMs] of present) {
    // A disk keeps its space while nobody reads its size.
    size = step > newest.step ? (newest.slice.lastSizeBytes ?? size) : (read.get(step) ?? size);
    const ms = watchedMs[step] ?? 0;
    if (size !== undefined && (ms > 0 || read.has(step))) sizes.set(step, size * Math.min(1, presentMs / ms));
  }
  const firstBytes = oldest.slice.firstSizeBytes ?? 0;
  const sizeBytes = last.toMs > atMs ? (newest.slice.lastSizeBytes ?? 0) : 0;
  const isCreated = (first.instance.createdAtMs ?? -Infinity) >= steps.fromMs;
  const hasMovedIn = first.fromMs > steps.fromMs && stays.existed(key);
  const holder = { key, ref: found.ref, last, sizes, sizeBytes };
  if (isCreated || hasMovedIn) return { ...holder, growthBytes: sizeBytes };
  const isChangeKnown = oldest.step < newest.step || sizeBytes !== firstBytes;
  return {
    ...holder,
    growthBytes: isChangeKnown ? sizeBytes - firstBytes : null,
    firstKnown: { step: oldest.step, bytes: firstBytes },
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
  if (known.filter((bytes) => bytes < 0).length > MAX_EXCEEDING_SHARE * known.length) return null;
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

async function poolBreakdownOf(
  sources: BreakdownSources,
  member: string,
  pool: Pool,
): Promise<PoolBreakdown> {
  const { stays, atMs } = sources;
  const isShared = pool.remote === true;
  const holders: Holder[] = [];
  let unsized = 0;
  for (const [index, [key, all]] of [...stays.byInstance].entries()) {
    if (index % INSTANCES_PER_TURN === 0) await nextTurn();
    const own = all.filter(
      (stay) => rootPoolOf(stay.instance) === pool.name && (isShared || stay.member === member),
    );
    const holder = holderOf(sources, key, own);
    if (holder !== null) holders.push(holder);
    else if (own.some(({ toMs }) => toMs > atMs)) unsized += 1;
  }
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
  const usedBytes = rounded(sources.metric(poolMetric(pool.name))).map((bytes, step) =>
    sources.watchedMs[step] === 0 ? null : bytes,
  );
  return {
    name: pool.name,
    isShared,
    usedBytes,
    totalBytes: pool.totalBytes,
    instances: named.map((holder) => {
      const { type, status, lastUsedAtMs, limits } = holder.last.instance;
      const quotaBytes = parseByteSize(limits?.disk ?? '');
      return {
        ...holder.ref,
        type,
        ...goneOf(stays, holder.key, holder.last, atMs),
        ...sumOf(sources, [holder]),
        member: holder.last.member,
        status,
        ...(lastUsedAtMs !== null && { lastUsedAtMs }),
        ...(quotaBytes && { quotaBytes }),
      };
    }),
    others: { ...sumOf(sources, others), count: others.length },
    unsized,
    rest: restOf(pool, usedBytes, held, holders),
  };
}

export async function readStorageBreakdown(
  deps: BreakdownDeps,
  query: BreakdownQuery,
  pools: readonly Pool[],
): Promise<StorageBreakdown> {
  const sources = await readSources(deps, query, {
    stepsMs: STEPS_MS,
    series: ['sizeBytes'],
    metrics: pools.map(({ name }) => poolMetric(name)),
    ofAllMembers: pools.some(({ remote }) => remote === true),
  });
  const { fromMs, stepMs } = sources.steps;
  return {
    nowMs: query.atMs,
    fromMs,
    stepMs,
    pools: await Promise.all(pools.map((pool) => poolBreakdownOf(sources, query.member, pool))),
  };
}
