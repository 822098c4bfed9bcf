import * as z from 'zod/mini';
import { ActiveRunFact, EndedRunFact } from './maintenance-summary.ts';
import { StoredSince, StoredPart, StoredSlowPoll } from './part.ts';

const text = z.string();
const number = z.number();
const textOrNull = z.nullable(z.string());
const numberOrNull = z.nullable(z.number());

const limits = { notice: number, degraded: number };
const StoredThresholds = z.object({
  pool: z.object(limits),
  pools: z.array(z.object({ ...limits, name: text })),
  memory: z.object(limits),
  evacuatedMs: number,
});

const StoredTrust = z.object({
  pin: textOrNull,
  grant: z.nullable(
    z.object({
      kind: z.enum(['restricted', 'unrestricted', 'identity']),
      projects: z.array(text),
      groups: z.array(text),
      identity: z.exactOptional(text),
      scriptlet: z.exactOptional(z.literal(true)),
    }),
  ),
  others: z.array(
    z.object({ fingerprint: text, notAfterMs: numberOrNull, by: z.array(text), sinceMs: number }),
  ),
  pinBy: z.exactOptional(z.enum(['cluster', 'authority'])),
});

/**
 * The history record for cluster-wide data, stored with kind `frame` and an empty name. `order` lists the
 * member names in LXD's order.
 */
export const FrameFact = z.object({
  cluster: z.object({
    key: text,
    name: text,
    demo: z.boolean(),
    product: z.nullable(z.enum(['lxd', 'incus'])),
    serverVersion: textOrNull,
    answeringMember: textOrNull,
    clustered: z.nullable(z.boolean()),
    hasIdentities: z.exactOptional(z.literal(true)),
    hasHealing: z.exactOptional(z.boolean()),
    uiUrl: z.exactOptional(text),
    allowWriteAccess: z.exactOptional(z.literal(true)),
    monitorsCeph: z.exactOptional(z.literal(true)),
    offlineThresholdMs: z.exactOptional(number),
    ownHost: z.exactOptional(
      z.object({ member: text, instance: z.exactOptional(z.object({ project: text, name: text })) }),
    ),
  }),
  watchedSinceMs: number,
  rollCallIntervalMs: number,
  probeIntervalMs: number,
  groups: z.array(z.object({ name: text, description: text, members: z.array(text) })),
  leadership: z.nullable(z.object({ member: text, since: StoredSince, previous: textOrNull })),
  upgrade: z.exactOptional(
    z.object({
      phase: z.enum(['working', 'waiting', 'starting']),
      since: StoredSince,
      progressAtMs: number,
      blockedAtMs: numberOrNull,
    }),
  ),
  certificates: z.object({
    clientNotAfterMs: numberOrNull,
    serverNotAfterMs: numberOrNull,
    metricsNotAfterMs: z.exactOptional(number),
  }),
  trust: z._default(StoredTrust, { pin: null, grant: null, others: [] }),
  thresholds: z.exactOptional(StoredThresholds),
  maintenanceRun: z.exactOptional(ActiveRunFact),
  endedMaintenanceRun: z.exactOptional(EndedRunFact),
  parts: z.object({ server: StoredPart, cluster: StoredPart, members: StoredPart, groups: StoredPart }),
  order: z.array(text),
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
  z.object({
    state: z.literal('blind'),
    cause: z.enum(['not-running', 'unanswered', 'asleep', 'not-recorded', 'reloading']),
  }),
]);
export type WatchFact = z.infer<typeof WatchFact>;

/** Stored with kind `shutdown` when recording stops in order, which a power failure does not allow. */
export const ShutdownFact = z.object({});
