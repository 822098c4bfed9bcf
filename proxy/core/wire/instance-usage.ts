/** CPU and memory usage of instances, read from each member's `/1.0/metrics`. */

import * as z from 'zod/mini';
import { InstanceRef } from './instance-problem.ts';
import { PartState } from './snapshot.ts';

export const InstanceUsage = z.extend(InstanceRef, {
  member: z.string(),
  observedAtMs: z.number(),
  cpuCores: z.nullable(z.number()),
  memoryBytes: z.nullable(z.number()),
  /** The memory available to the instance: its limit, or the host's memory if it has none. */
  memoryTotalBytes: z.nullable(z.number()),
  meanOverMs: z.exactOptional(z.number()),
  disks: z.exactOptional(
    z.array(z.object({ path: z.string(), totalBytes: z.number(), availableBytes: z.number() })),
  ),
  /** What the metrics do not show, as for a VM without an agent. Set only on live readings. */
  unmonitored: z.exactOptional(z.array(z.enum(['memory', 'disk', 'oom']))),
});
export type InstanceUsage = z.infer<typeof InstanceUsage>;

/** Response to `GET /api/clusters/:cluster/instance-usage`. If only some members lack a reading, `part.failure` is set. */
export const InstanceUsageResponse = z.object({ part: PartState, value: z.nullable(z.array(InstanceUsage)) });
export type InstanceUsageResponse = z.infer<typeof InstanceUsageResponse>;

/** The latest readings of one member, as shared between proxies. `everyMs` is the poll interval. */
export const MemberUsage = z.object({
  part: PartState,
  everyMs: z.number(),
  instances: z.array(InstanceUsage),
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
  memoryBytes: Column,
  memoryMaxBytes: Column,
  memoryLimitBytes: Column,
});
export type InstanceSeries = z.infer<typeof InstanceSeries>;
