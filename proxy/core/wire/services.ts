/**
 * Schemas for `GET /api/clusters/:cluster/services`: optional features of newer servers. They are fetched on
 * demand and not recorded.
 */

import * as z from 'zod/mini';

/**
 * Wraps a list with the status of its request. `refused` means that Rollcall's certificate lacks permission.
 * `value` is empty if the request was refused or is unsupported.
 */
const part = <T extends z.ZodMiniType>(item: T) =>
  z.object({
    state: z.enum(['ok', 'refused', 'unsupported', 'failed']),
    value: z.array(item),
  });

/** A link to another cluster, from `GET /1.0/cluster/links` (LXD API extension `cluster_links`). */
export const ClusterLink = z.object({
  name: z.string(),
  description: z.string(),
  /** Such as `bidirectional` or `public`. Empty if not reported. */
  type: z.string(),
  /** The servers of the linked cluster, with a status such as Active or Unreachable. */
  members: z.array(z.object({ address: z.string(), status: z.string() })),
});
export type ClusterLink = z.infer<typeof ClusterLink>;

/** A group of instances that must be placed together or apart, from LXD's `GET /1.0/placement-groups`. */
export const PlacementGroup = z.object({
  name: z.string(),
  project: z.string(),
  policy: z.string(),
  rigor: z.string(),
  instances: z.number(),
  /** Describes how the current placement violates the policy. Null if no violation is known. */
  broken: z.nullable(z.string()),
});
export type PlacementGroup = z.infer<typeof PlacementGroup>;

/**
 * A job that copies a project to another cluster, from `GET /1.0/replicators` (LXD API extension
 * `replicators`).
 */
export const Replicator = z.object({
  name: z.string(),
  project: z.string(),
  /** The name of the target cluster link. */
  link: z.string(),
  schedule: z.string(),
  lastRunAtMs: z.nullable(z.number()),
  lastRunStatus: z.string(),
  /** True if two scheduled runs were missed. */
  overdue: z.boolean(),
  /** Set if Rollcall finds no run times in the schedule, so that `overdue` is never true. */
  unmonitored: z.exactOptional(z.literal(true)),
});
export type Replicator = z.infer<typeof Replicator>;

/** The Incus settings for migrating instances automatically to balance load (`cluster.rebalance.*`). */
export const Rebalancing = z.object({
  everyMin: z.number(),
  /** The load difference between two members that triggers a migration. */
  thresholdPercent: z.number(),
});
export type Rebalancing = z.infer<typeof Rebalancing>;

export const Services = z.object({
  nowMs: z.number(),
  links: part(ClusterLink),
  placementGroups: part(PlacementGroup),
  replicators: part(Replicator),
  /** Has one item if rebalancing is enabled, and none otherwise. */
  rebalancing: part(Rebalancing),
});
export type Services = z.infer<typeof Services>;
