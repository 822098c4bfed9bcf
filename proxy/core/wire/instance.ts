/**
 * An instance as shown on the member page. Its configuration and devices are omitted, except for its
 * addresses and the member that it was evacuated from.
 */

import * as z from 'zod/mini';
import { CurrentAddresses, NewestReading } from './inspection.ts';
import { InstanceReason } from './instance-reason.ts';

/** Read from `GET /1.0/instances?recursion=1` (API extension `instances`). */
export const Instance = z.object({
  name: z.string(),
  project: z.string(),
  /** `container` or `virtual-machine`. */
  type: z.string(),
  /**
   * For example Running, Stopped, Frozen, Error or Starting. New values can appear. Rollcall sets `Unknown`
   * while the instance's member is unreachable.
   */
  status: z.string(),
  /** The member that hosts the instance. */
  location: z.string(),
  architecture: z.string(),
  description: z.string(),
  ephemeral: z.boolean(),
  stateful: z.boolean(),
  profiles: z.array(z.string()),
  createdAtMs: z.nullable(z.number()),
  /** The last start time, from which uptime is computed. Null if the instance was never started. */
  lastUsedAtMs: z.nullable(z.number()),
  /** Addresses configured on the instance's devices. Dynamically assigned addresses are not included. */
  addresses: z.exactOptional(z.array(z.string())),
  currentAddresses: z.exactOptional(CurrentAddresses),
  newestSnapshot: z.exactOptional(NewestReading),
  /** The newest backup that the server stores. */
  newestBackup: z.exactOptional(NewestReading),
  /** The creation time of the newest backup that a client requested. The client may not have saved it. */
  exportedAtMs: z.exactOptional(z.number()),
  /** The newest copy that a replicator has made. It has the state of `atMs`, and `link` names the other cluster. */
  replica: z.exactOptional(z.object({ link: z.string(), atMs: z.number(), finishedAtMs: z.number() })),
  /**
   * The member that the instance was evacuated from and returns to on restore (`volatile.evacuate.origin`).
   */
  evacuatedFrom: z.exactOptional(z.string()),
  lastKnown: z.exactOptional(z.object({ status: z.string(), atMs: z.number() })),
  reason: z.exactOptional(z.nullable(InstanceReason)),
  downWithHost: z.exactOptional(z.literal(true)),
  /** The name before the latest rename or move to another project, and when Rollcall saw that change. */
  formerly: z.exactOptional(z.object({ project: z.string(), name: z.string(), atMs: z.number() })),
  /**
   * The instance is stopped, but `volatile.last_state.power` is still `RUNNING`. A host shutdown, a power
   * failure and an evacuation leave it in this state.
   */
  stoppedWithMember: z.exactOptional(z.literal(true)),
  unresponsive: z.exactOptional(z.literal(true)),
  /** `boot.autostart` is true, directly or through a profile. */
  autostart: z.exactOptional(z.literal(true)),
  /** `boot.autostart.delay`: how long a booting server waits after it has started this instance. */
  autostartDelayS: z.exactOptional(z.number()),
  /** The value of `user.rollcall.ignore`, if it is set. */
  ignore: z.exactOptional(z.string()),
  /** The value of `user.rollcall.watch`, if it is set. */
  watch: z.exactOptional(z.boolean()),
  watched: z.exactOptional(z.boolean()),
  /** `limits.cpu`, `limits.memory` and `limits.processes` as configured, such as `2`, `4GiB` and `500`. */
  limits: z.exactOptional(
    z.object({
      cpu: z.exactOptional(z.string()),
      memory: z.exactOptional(z.string()),
      hugePages: z.exactOptional(z.literal(true)),
      /** `limits.memory.enforce` is `soft`. */
      softMemory: z.exactOptional(z.literal(true)),
      /** The `size` of the root disk. */
      disk: z.exactOptional(z.string()),
      processes: z.exactOptional(z.string()),
    }),
  ),
  cpuAllowance: z.exactOptional(z.string()),
  /** The limits of its NICs and disks as configured, such as `100Mbit`, `30MB` and `500iops`. */
  rateLimits: z.exactOptional(
    z.array(
      z.object({
        device: z.string(),
        direction: z.enum(['received', 'sent', 'read', 'written']),
        value: z.string(),
      }),
    ),
  ),
  /** Describes the image that it was made from. The guest may have been upgraded since. */
  image: z.exactOptional(z.string()),
  hasAllLimits: z.exactOptional(z.literal(true)),
  /** The storage pools and managed networks that the instance's devices use. */
  pools: z.exactOptional(z.array(z.string())),
  networks: z.exactOptional(z.array(z.string())),
  /** The custom volumes that it uses, as `POOL/VOLUME`. */
  volumes: z.exactOptional(z.array(z.string())),
  /** Set if a proxy device without NAT carries traffic, which its NICs do not count. */
  hasProxy: z.exactOptional(z.literal(true)),
});
export type Instance = z.infer<typeof Instance>;
