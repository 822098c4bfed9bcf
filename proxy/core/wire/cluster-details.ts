/** Schemas for the facts about a cluster that the snapshot omits, because only its details show them. */

import * as z from 'zod/mini';
import { Failure } from './snapshot.ts';

/** A member-specific key of a storage pool or network. `value` is that of the responding member, and empty on Incus and LXD 5. */
export const MemberConfigKey = z.object({
  entity: z.string(),
  name: z.string(),
  key: z.string(),
  value: z.string(),
  description: z.string(),
});
export type MemberConfigKey = z.infer<typeof MemberConfigKey>;

/** The cluster as returned by `GET /1.0/cluster`. `server_name` is the responding member, or empty if standalone. */
export const LxdCluster = z.object({
  server_name: z.string(),
  enabled: z.boolean(),
  member_config: z.array(MemberConfigKey),
});
export type LxdCluster = z.infer<typeof LxdCluster>;

/** `refused` means that Rollcall's certificate lacks permission. */
export const MemberConfigResponse = z.union([
  z.extend(LxdCluster, { state: z.literal('ok'), observedAtMs: z.number() }),
  z.object({ state: z.enum(['refused', 'failed']), failure: Failure }),
]);
export type MemberConfigResponse = z.infer<typeof MemberConfigResponse>;

/** The server's settings for a failed member. Each is null if Rollcall could not read it. */
export const ClusterThresholds = z.object({
  /** `cluster.offline_threshold`. */
  offlineThresholdMs: z.nullable(z.number()),
  /** `cluster.healing_threshold` plus `cluster.healing_delay`. Healing is off if it is 0. */
  healingThresholdMs: z.nullable(z.number()),
  /** The `healing` option in Rollcall's configuration. Null if it is not set. */
  configuredHealing: z.nullable(z.boolean()),
  /** Set while the settings cannot be read again. The thresholds are then the last known ones. */
  failingSinceMs: z.nullable(z.number()),
});
export type ClusterThresholds = z.infer<typeof ClusterThresholds>;
