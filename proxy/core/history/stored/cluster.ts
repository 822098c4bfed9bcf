import * as z from 'zod/mini';
import { Grant } from '#core/wire/grant.ts';
import { DataGapCause } from '#core/wire/history-point.ts';
import { SnapshotFrame } from '#core/wire/snapshot.ts';
import { NO_TRUST, Trust } from '#core/wire/trust.ts';
import { StoredPart, StoredSlowPoll } from './part.ts';

const StoredTrust = z.extend(Trust, {
  grant: z.nullable(z.omit(Grant, { viewsVolumes: true, scriptletLacks: true })),
});

/**
 * The history record for cluster-wide data, stored with kind `frame` and an empty name. `order` lists the
 * member names in LXD's order.
 */
export const FrameFact = z.object({
  ...z.pick(SnapshotFrame, {
    cluster: true,
    watchedSinceMs: true,
    rollCallIntervalMs: true,
    probeIntervalMs: true,
    groups: true,
    leadership: true,
    upgrade: true,
    certificates: true,
    thresholds: true,
    maintenanceRun: true,
    endedMaintenanceRun: true,
  }).shape,
  trust: z._default(StoredTrust, NO_TRUST),
  parts: z.object({ server: StoredPart, cluster: StoredPart, members: StoredPart, groups: StoredPart }),
  order: z.array(z.string()),
});
export type FrameFact = z.infer<typeof FrameFact>;

/**
 * The history record for the status of each low-frequency poll, stored with kind `rings` and an empty name.
 */
export const SlowPollsFact = z.object({
  state: StoredSlowPoll,
  resources: StoredSlowPoll,
  pools: StoredSlowPoll,
  instances: StoredSlowPoll,
  operations: StoredSlowPoll,
  warnings: StoredSlowPoll,
  events: StoredSlowPoll,
});
export type SlowPollsFact = z.infer<typeof SlowPollsFact>;

/**
 * The history record that marks the start or end of a data gap, stored with kind `watch` and an empty name.
 * The state `blind` starts the gap.
 */
export const WatchFact = z.union([
  z.object({ state: z.literal('watching') }),
  z.object({ state: z.literal('blind'), cause: DataGapCause }),
]);
export type WatchFact = z.infer<typeof WatchFact>;

/** Stored with kind `shutdown` when recording stops in order, which a power failure does not allow. */
export const ShutdownFact = z.object({});
