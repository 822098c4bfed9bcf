/** Schemas of the per-member history records. Each record is stored under its member's name. */

import * as z from 'zod/mini';
import { ObservedTime, StoredFailure, StoredSince, StoredPart } from './part.ts';
import { StoredDisruption } from './transitions.ts';

const text = z.string();
const texts = z.array(z.string());
const number = z.number();
const numberOrNull = z.nullable(z.number());

/** The member's entry in LXD's member list, plus its probe result. Stored with kind `member`. */
export const MemberFact = z.object({
  server_name: text,
  url: text,
  database: z.boolean(),
  status: text,
  message: text,
  architecture: text,
  roles: texts,
  failure_domain: text,
  description: text,
  config: z.record(z.string(), z.string()),
  groups: texts,
  statusSince: StoredSince,
  /** Set if cluster healing started the evacuation, and absent if an operator did. */
  evacuatedBy: z.exactOptional(z.literal('cluster')),
  maintenance: z.exactOptional(
    z.object({
      id: text,
      kind: z.enum(['evacuate', 'restore']),
      state: z.enum(['running', 'done', 'failed', 'unknown']),
      operation: z.nullable(text),
      by: z.nullable(text),
      startedAtMs: number,
      endedAtMs: numberOrNull,
      progress: z.nullable(z.object({ total: number, moved: number, stopped: number })),
      error: z.nullable(text),
    }),
  ),
  leftRunning: z.exactOptional(number),
  host: z.exactOptional(
    z.object({
      pid: numberOrNull,
      kernel: text,
      bootAtMs: numberOrNull,
      changedAfterMs: z.exactOptional(number),
    }),
  ),
  disruption: z.exactOptional(StoredDisruption),
  pendingReboot: z.exactOptional(
    z.object({
      bootAtMs: number,
      lastSeenAtMs: number,
      downAtMs: numberOrNull,
      backAtMs: number,
      isWithRollcall: z.boolean(),
      voters: texts,
      isUnclean: z.boolean(),
      isPlanned: z.boolean(),
      isShutdown: z.exactOptional(z.literal(true)),
    }),
  ),
  evacuatedAtShutdown: z.exactOptional(z.literal(true)),
  upgrade: z.exactOptional(z.enum(['outdated', 'restarting', 'waiting', 'upgraded'])),
  awaitsCheck: z.exactOptional(z.literal(true)),
  unavailable: z.exactOptional(
    z.array(
      z.object({
        kind: z.enum(['pool', 'network']),
        name: text,
        project: z.exactOptional(text),
        since: StoredSince,
        stale: z.exactOptional(z.literal(true)),
        instances: z.nullable(
          z.object({ count: number, names: z.array(z.object({ project: text, name: text })) }),
        ),
      }),
    ),
  ),
  probe: z.object({
    state: z.enum(['pending', 'answering', 'silent', 'wrong']),
    version: z.nullable(text),
    failure: z.nullable(StoredFailure),
    since: StoredSince,
    observed: ObservedTime,
    /** The URL at which the member responded, if it differs from the member's `url`. */
    url: z.exactOptional(text),
    /** Set if the member was slow compared with its usual latency. */
    slow: z.exactOptional(z.object({ usualMs: number, sinceMs: number })),
    /** It is as old as the probe result. */
    database: z.exactOptional(
      z.object({ state: z.enum(['served', 'failed', 'unknown']), since: StoredSince }),
    ),
  }),
});
export type MemberFact = z.infer<typeof MemberFact>;

/**
 * The rarely changing values from the member's state and hardware, stored with kind `host`. Slowly changing
 * amounts are updated only when they change by 2% of their total.
 */
export const HostFact = z.object({
  state: StoredPart,
  sysinfo: z.nullable(
    z.object({
      total_ram: number,
      shared_ram: number,
      buffered_ram: number,
      total_swap: number,
      free_swap: number,
      logical_cpus: numberOrNull,
      bootAtMs: number,
    }),
  ),
  resources: StoredPart,
  cpuThreads: numberOrNull,
  guestRam: z.exactOptional(z.enum(['estimated', 'missing'])),
  hugePages: z.exactOptional(z.object({ totalBytes: number, usedBytes: number })),
  memoryBytes: numberOrNull,
});
export type HostFact = z.infer<typeof HostFact>;

/**
 * The member's storage pools, stored with kind `pools`. `totalBytes` is null if the member reports no usage
 * for the pool.
 */
export const PoolsFact = z.object({
  part: StoredPart,
  value: z.nullable(
    z.array(
      z.object({
        name: text,
        pool: z.nullable(z.object({ name: text, driver: text, description: text, status: text })),
        remote: z.nullable(z.boolean()),
        inodes: z.nullable(z.object({ used: number, total: number })),
        totalBytes: numberOrNull,
        /** Set while the member cannot read the pool, which then has no samples. */
        last: z.exactOptional(z.object({ usedBytes: number, atMs: number })),
      }),
    ),
  ),
});
export type PoolsFact = z.infer<typeof PoolsFact>;

/** The number of instances on the member by status and type, stored with kind `counts`. */
export const CountsFact = z.object({
  running: number,
  stopped: number,
  frozen: number,
  error: number,
  other: number,
  unknown: z.exactOptional(number),
  lastKnown: z.exactOptional(z.object({ running: number, stopped: z.exactOptional(number), atMs: number })),
  containers: number,
  virtualMachines: number,
});
export type CountsFact = z.infer<typeof CountsFact>;

/** The server information that the member reports, stored with kind `server`. */
export const ServerFact = z.object({
  part: StoredPart,
  value: z.nullable(
    z.object({
      server: text,
      server_name: text,
      server_version: text,
      server_pid: numberOrNull,
      server_event_mode: z.nullable(text),
      server_lts: z.nullable(z.boolean()),
      kernel: text,
      kernel_version: text,
      kernel_architecture: text,
      kernel_features: z.record(z.string(), z.string()),
      lxc_features: z.record(z.string(), z.string()),
      os_name: text,
      os_version: text,
      architectures: texts,
      addresses: texts,
      driver: text,
      driver_version: text,
      instance_types: texts,
      firewall: text,
      project: text,
      storage: text,
      storage_version: text,
      storage_supported_drivers: z.array(z.object({ Name: text, Version: text, Remote: z.boolean() })),
      certificate_fingerprint: text,
      api_status: text,
      api_version: text,
      auth_methods: texts,
      api_extensions: texts,
    }),
  ),
});
export type ServerFact = z.infer<typeof ServerFact>;
