/** The usage of instances, read from each member's `/1.0/metrics`. `usage-series.ts` declares the series. */

import * as z from 'zod/mini';
import { InstanceRef } from './instance-problem.ts';
import { PartState } from './snapshot.ts';
import { figureSeriesSchema } from './usage-series-schema.ts';

const Figures = figureSeriesSchema(z.number());

export const InstanceUsage = z.extend(InstanceRef, {
  member: z.string(),
  observedAtMs: z.number(),
  cpuCores: z.nullable(z.number()),
  memoryBytes: z.nullable(z.number()),
  memoryTotalBytes: z.nullable(z.number()),
  memorySetting: z.exactOptional(z.string()),
  ...Figures.shape,
  sizeAtMs: z.exactOptional(z.number()),
  sizeMeasure: z.exactOptional(z.number()),
  isOnZfs: z.exactOptional(z.literal(true)),
  meanOverMs: z.exactOptional(z.number()),
  disks: z.exactOptional(
    z.array(
      z.object({
        path: z.string(),
        totalBytes: z.number(),
        availableBytes: z.number(),
        pool: z.exactOptional(z.string()),
      }),
    ),
  ),
  /** What the metrics do not show, as for a VM without an agent. Set only on live readings. */
  unmonitored: z.exactOptional(z.array(z.enum(['memory', 'disk', 'oom']))),
});
export type InstanceUsage = z.infer<typeof InstanceUsage>;

/** A pool that does not measure its instances. */
export const UnsizedPool = z.object({
  name: z.string(),
  driver: z.string(),
  members: z.exactOptional(z.array(z.string())),
});
export type UnsizedPool = z.infer<typeof UnsizedPool>;

const SIZES = {
  stopped: z.exactOptional(z.array(InstanceUsage)),
  unsizedPools: z.exactOptional(z.array(UnsizedPool)),
};

/** Response to `GET /api/clusters/:cluster/instance-usage`. If only some members lack a reading, `part.failure` is set. */
export const InstanceUsageResponse = z.object({
  part: PartState,
  value: z.nullable(z.array(InstanceUsage)),
  ...SIZES,
});
export type InstanceUsageResponse = z.infer<typeof InstanceUsageResponse>;

/** The latest readings of one member, as shared between proxies. `everyMs` is the poll interval. */
export const MemberUsage = z.object({
  part: PartState,
  everyMs: z.number(),
  instances: z.array(InstanceUsage),
  ...SIZES,
});
export type MemberUsage = z.infer<typeof MemberUsage>;

const Column = z.array(z.nullable(z.number()));

/**
 * Response to `GET /api/clusters/:cluster/projects/:project/instances/:instance/series`. Index `i` covers the
 * interval that starts at `fromMs + i * stepMs`. Gaps are null.
 */
export const InstanceSeries = z.object({
  nowMs: z.number(),
  stepMs: z.number(),
  fromMs: z.number(),
  cpuCores: Column,
  cpuMaxCores: Column,
  cpuLimitCores: Column,
  memoryBytes: Column,
  memoryMaxBytes: Column,
  memoryLimitBytes: Column,
  processesMax: z.exactOptional(Column),
  processLimit: z.exactOptional(Column),
  /** The limits at the end of the range. A step has its lowest one. */
  latestLimits: z.exactOptional(
    z.record(z.enum(['cpuCores', 'memoryBytes', 'processes']), z.nullable(z.number())),
  ),
  ...figureSeriesSchema(Column).shape,
  sizeMeasure: z.exactOptional(z.number()),
  totals: Figures,
  /** For how long each of the totals was measured. */
  measuredMs: Figures,
});
export type InstanceSeries = z.infer<typeof InstanceSeries>;
