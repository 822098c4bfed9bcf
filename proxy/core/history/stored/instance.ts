/** The history record for an instance, stored with kind `instance@MEMBER` and name `PROJECT/NAME`. */

import * as z from 'zod/mini';
import { StoredReason } from './instance-reason.ts';

const optionalText = z.exactOptional(z.string());

const StoredDevice = z.object({
  name: z.string(),
  type: z.string(),
  pool: optionalText,
  network: optionalText,
  bridge: optionalText,
  generated: optionalText,
});

const StoredPlacement = z.object({
  rootPool: z.string(),
  devices: z.exactOptional(z.array(StoredDevice)),
  evacuate: optionalText,
  noAutostart: z.exactOptional(z.literal(true)),
  hasBootOrder: z.exactOptional(z.literal(true)),
  startProtected: z.exactOptional(z.literal(true)),
  clusterGroup: optionalText,
  placementGroup: optionalText,
});

/** Null stands for a value that can hold a secret. */
const StoredValues = z.record(z.string(), z.nullable(z.string()));

export const InstanceFact = z.object({
  name: z.string(),
  project: z.string(),
  type: z.string(),
  status: z.string(),
  location: z.string(),
  architecture: z.string(),
  description: z.string(),
  ephemeral: z.boolean(),
  stateful: z.boolean(),
  profiles: z.array(z.string()),
  createdAtMs: z.nullable(z.number()),
  lastUsedAtMs: z.nullable(z.number()),
  addresses: z.exactOptional(z.array(z.string())),
  evacuatedFrom: z.exactOptional(z.string()),
  lastKnown: z.exactOptional(z.object({ status: z.string(), atMs: z.number() })),
  reason: z.exactOptional(z.nullable(StoredReason)),
  downWithHost: z.exactOptional(z.literal(true)),
  formerly: z.exactOptional(z.object({ project: z.string(), name: z.string(), atMs: z.number() })),
  stoppedWithMember: z.exactOptional(z.literal(true)),
  unresponsive: z.exactOptional(z.literal(true)),
  autostart: z.exactOptional(z.literal(true)),
  autostartDelayS: z.exactOptional(z.number()),
  ignore: optionalText,
  watch: z.exactOptional(z.boolean()),
  limits: z.exactOptional(
    z.object({
      cpu: z.exactOptional(z.string()),
      memory: z.exactOptional(z.string()),
      hugePages: z.exactOptional(z.literal(true)),
      softMemory: z.exactOptional(z.literal(true)),
      disk: optionalText,
      processes: optionalText,
    }),
  ),
  cpuAllowance: optionalText,
  rateLimits: z.exactOptional(
    z.array(
      z.object({
        device: z.string(),
        direction: z.enum(['received', 'sent', 'read', 'written']),
        value: z.string(),
      }),
    ),
  ),
  image: optionalText,
  /** Without it, `cpuAllowance` and `limits.processes` are unknown. */
  hasAllLimits: z.exactOptional(z.literal(true)),
  pools: z.exactOptional(z.array(z.string())),
  networks: z.exactOptional(z.array(z.string())),
  volumes: z.exactOptional(z.array(z.string())),
  hasProxy: z.exactOptional(z.literal(true)),
  macs: z.exactOptional(z.array(z.string())),
  snapshotPolicy: z.exactOptional(
    z.object({ schedule: z.string(), expiry: z.string(), whenStopped: z.boolean() }),
  ),
  placement: z.exactOptional(StoredPlacement),
  uuid: optionalText,
  settings: z.exactOptional(z.object({ own: StoredValues, inherited: StoredValues })),
  hasHiddenKeys: z.exactOptional(z.literal(true)),
});

/**
 * The addresses that a watched instance is expected to have, stored with kind `addresses` and name `PROJECT/NAME`. The
 * main one comes first. `networks` tells a network that was removed on purpose, and `createdAtMs` a new instance.
 */
export const AddressesFact = z.object({
  project: z.string(),
  name: z.string(),
  createdAtMs: z.nullable(z.number()),
  networks: z.array(z.string()),
  addresses: z.array(z.string()),
});
export type AddressesFact = z.infer<typeof AddressesFact>;
