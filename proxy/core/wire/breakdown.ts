/** What the instances of a member or a pool contribute to its usage over time. */

import * as z from 'zod/mini';
import { InstanceRef } from './instance-problem.ts';
import { figureSeriesSchema } from './usage-series-schema.ts';
import { BREAKDOWN_CHARTS, SERIES_NAMES } from './usage-series.ts';

/** Index `i` covers the interval that starts at `fromMs + i * stepMs`. */
const Column = z.array(z.nullable(z.number()));
const Axis = { nowMs: z.number(), fromMs: z.number(), stepMs: z.number() };

/** More colors could not be told apart. */
export const MAX_NAMED = 6;

/** An instance under its latest name. The other fields describe it at the end of the range, or when it was last there. */
const NamedInstance = z.extend(InstanceRef, {
  type: z.exactOptional(z.string()),
  /** Set if it has left the member or the pool. */
  gone: z.exactOptional(z.enum(['moved', 'deleted'])),
  /** Set if it was deleted: the last time at which it was there. Its name can now belong to another instance. */
  existedAtMs: z.exactOptional(z.number()),
});

/**
 * Means over the recorded time of each step, to which an instance adds nothing while it does not run, so that they add
 * up. A value is null if the instance did not run or was not measured, and a column is omitted if all are.
 */
export const UsageShare = z.extend(figureSeriesSchema(Column), {
  cpuCores: z.exactOptional(Column),
  memoryBytes: z.exactOptional(Column),
});
export type UsageShare = z.infer<typeof UsageShare>;

/** Over the whole range. Time in which an instance did not run counts as zero, and time without a reading is left out. */
const RangeMeans = z.partialRecord(z.enum(SERIES_NAMES), z.number());
export type RangeMeans = z.infer<typeof RangeMeans>;

/** `instances` names the first few. */
const SomeInstances = z.object({ count: z.number(), instances: z.array(InstanceRef) });

const LimitedFigures = z.array(z.enum(['cpu', 'memory', 'processes']));

/** An instance's highest reading, the index of the step that has it, and its time as exactly as it is stored. */
const Peak = z.object({ value: z.number(), step: z.number(), atMs: z.number() });

const UsingInstance = z.extend(NamedInstance, {
  /** The last one that it was on. */
  member: z.exactOptional(z.string()),
  /** Set if it was on several during the range, oldest first. */
  members: z.exactOptional(z.array(z.object({ name: z.string(), fromMs: z.number() }))),
  /** Each limit is set only if it applied whenever the instance was there during the range. */
  cpuLimitCores: z.exactOptional(z.number()),
  memoryLimitBytes: z.exactOptional(z.number()),
  processLimit: z.exactOptional(z.number()),
  isOnZfs: z.exactOptional(z.literal(true)),
  hasProxy: z.exactOptional(z.literal(true)),
});

/** A `mean` covers the time in which the instance ran. A `peak` is the highest value at the stored resolution. */
export const InstanceStatistics = z.extend(UsingInstance, {
  figures: z.partialRecord(z.enum(SERIES_NAMES), z.object({ mean: z.number(), peak: z.number() })),
  /** The figures whose peak was at the limit that applied then. */
  atLimit: LimitedFigures,
});
export type InstanceStatistics = z.infer<typeof InstanceStatistics>;

/** Response to `GET /api/clusters/:cluster/usage` and `GET /api/clusters/:cluster/members/:member/usage`. */
export const UsageBreakdown = z.object({
  ...Axis,
  /** False for a step without data, which is a gap. */
  recorded: z.array(z.boolean()),
  /** At most `MAX_NAMED`, the most notable first. */
  instances: z.array(
    z.extend(UsingInstance, {
      usage: UsageShare,
      means: RangeMeans,
      cpuPeak: z.exactOptional(Peak),
      memoryPeak: z.exactOptional(Peak),
    }),
  ),
  /** Every instance that ran during the range. Set only with `all=true`. */
  all: z.exactOptional(z.array(InstanceStatistics)),
  /** The instances that reached a limit. The first few are listed: those that still exist, and then the latest. */
  atLimit: z.object({
    count: z.number(),
    instances: z.array(z.extend(NamedInstance, { figures: LimitedFigures, lastAtMs: z.number() })),
  }),
  /** The largest user of a chart in each step in which it is not among `instances`. */
  unnamedLeaders: z.array(
    z.object({ chart: z.enum(BREAKDOWN_CHARTS), step: z.number(), name: z.string(), value: z.number() }),
  ),
  /** The load of the member with the most per CPU in each step, and that member. It includes the host's own work. */
  load: z.object({
    values: Column,
    /** The same per CPU. Omitted if the CPUs of a member are unknown. */
    shares: z.exactOptional(Column),
    members: z.array(z.nullable(z.string())),
  }),
  /** The sum of all other instances that ran on the member during the range. */
  others: z.object({ count: z.number(), usage: UsageShare, means: RangeMeans }),
  /** The member's used memory that no instance accounts for. Null where that is unknown. */
  unaccountedMemoryBytes: Column,
  /** The instances that ran without any value in a chart. `onZfs` counts some of them. */
  unmeasured: z.array(z.extend(SomeInstances, { chart: z.enum(BREAKDOWN_CHARTS), onZfs: z.number() })),
  /** The periods in which the sums lack the instances of a member. `members` is empty if only their rates are missing. */
  unread: z.array(z.object({ members: z.array(z.string()), fromMs: z.number(), toMs: z.number() })),
  /** The instances whose traffic is incomplete. */
  withProxy: SomeInstances,
});
export type UsageBreakdown = z.infer<typeof UsageBreakdown>;

/** `sizeBytes` is the latest size, and `growthBytes` its change during the range. Each is null if it is unknown. */
const Holding = z.object({
  sizes: Column,
  sizeBytes: z.nullable(z.number()),
  growthBytes: z.nullable(z.number()),
});
export type Holding = z.infer<typeof Holding>;

const NamedHolding = z.extend(NamedInstance, {
  ...Holding.shape,
  sizeMeasure: z.exactOptional(z.number()),
  sizeAtMs: z.exactOptional(z.number()),
  /** Set if it explains more than half of the pool's rise. */
  grewMost: z.exactOptional(z.literal(true)),
});
const Others = z.extend(Holding, { count: z.number() });

export const PoolBreakdown = z.object({
  name: z.string(),
  /** A shared pool has the instances of all members. */
  isShared: z.boolean(),
  usedBytes: Column,
  totalBytes: z.nullable(z.number()),
  /** At most `MAX_NAMED`: the largest, and those that grew most. */
  instances: z.array(
    z.extend(NamedHolding, {
      member: z.string(),
      status: z.exactOptional(z.string()),
      lastUsedAtMs: z.exactOptional(z.number()),
      quotaBytes: z.exactOptional(z.number()),
    }),
  ),
  others: Others,
  /** How many instances on the pool have no size. */
  unsized: z.number(),
  /** The custom volumes, the most notable first, each with the instances that it is attached to. */
  volumes: z.array(z.extend(NamedHolding, { usedBy: z.array(InstanceRef) })),
  otherVolumes: Others,
  unsizedVolumes: z.number(),
  areVolumesDenied: z.exactOptional(z.literal(true)),
  /** What no instance or volume holds. Null if none has a size, or if the sizes add up to more than the pool uses. */
  rest: z.nullable(Holding),
});
export type PoolBreakdown = z.infer<typeof PoolBreakdown>;

/** Response to `GET /api/clusters/:cluster/members/:member/storage`. */
export const StorageBreakdown = z.object({ ...Axis, pools: z.array(PoolBreakdown) });
export type StorageBreakdown = z.infer<typeof StorageBreakdown>;
