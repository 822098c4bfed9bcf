/** Member details that are not in the snapshot. The member page requests them on demand. */

import * as z from 'zod/mini';
import { Hardware } from './hardware.ts';
import { Instance } from './instance.ts';
import { PartState } from './snapshot.ts';

/**
 * Server information from the `environment` field of `GET /1.0`, which is read with every probe. A field is
 * null if the server lacks the required API extension.
 */
export const ServerFacts = z.object({
  server: z.string(),
  server_name: z.string(),
  server_version: z.string(),
  server_pid: z.nullable(z.number()),
  /** One of `full-mesh`, `hub-server` or `hub-client`. Requires the API extension `event_hub`. */
  server_event_mode: z.nullable(z.string()),
  /** Requires the LXD API extension `server_version_lts`. */
  server_lts: z.nullable(z.boolean()),
  kernel: z.string(),
  kernel_version: z.string(),
  kernel_architecture: z.string(),
  kernel_features: z.record(z.string(), z.string()),
  lxc_features: z.record(z.string(), z.string()),
  os_name: z.string(),
  os_version: z.string(),
  architectures: z.array(z.string()),
  addresses: z.array(z.string()),
  /** Instance drivers, such as `lxc` or `lxc | qemu`. */
  driver: z.string(),
  driver_version: z.string(),
  instance_types: z.array(z.string()),
  firewall: z.string(),
  project: z.string(),
  /** The storage drivers in use, such as `zfs | dir`. */
  storage: z.string(),
  storage_version: z.string(),
  storage_supported_drivers: z.array(
    z.object({ Name: z.string(), Version: z.string(), Remote: z.boolean() }),
  ),
  /** Hex SHA-256 of the cluster certificate, as presented by this member. */
  certificate_fingerprint: z.string(),
  api_status: z.string(),
  api_version: z.string(),
  auth_methods: z.array(z.string()),
  api_extensions: z.array(z.string()),
});
export type ServerFacts = z.infer<typeof ServerFacts>;

/** Usage in bytes or inodes. Inode counts are 0 if the storage driver does not use inodes. */
const Usage = z.object({ used: z.number(), total: z.number() });
const PoolUsage = z.object({ space: Usage, inodes: z.nullable(Usage) });

/**
 * The response of `GET /1.0/cluster/members/NAME/state` (API extension `cluster_member_state`), requested
 * from the member itself. Missing or invalid values are null. Sizes are in bytes and `uptime` is in seconds.
 * The process count includes threads and wraps around at 65,536.
 */
export const MemberState = z.object({
  sysinfo: z.object({
    uptime: z.nullable(z.number()),
    load_averages: z.nullable(z.tuple([z.number(), z.number(), z.number()])),
    total_ram: z.nullable(z.number()),
    free_ram: z.nullable(z.number()),
    shared_ram: z.nullable(z.number()),
    buffered_ram: z.nullable(z.number()),
    total_swap: z.nullable(z.number()),
    free_swap: z.nullable(z.number()),
    processes: z.nullable(z.number()),
    /** Requires the LXD API extension `state_logical_cpus`. */
    logical_cpus: z.nullable(z.number()),
  }),
  storage_pools: z.record(z.string(), PoolUsage),
});
export type MemberState = z.infer<typeof MemberState>;

export const NO_SYSINFO: MemberState['sysinfo'] = {
  uptime: null,
  load_averages: null,
  total_ram: null,
  free_ram: null,
  shared_ram: null,
  buffered_ram: null,
  total_swap: null,
  free_swap: null,
  processes: null,
  logical_cpus: null,
};

/** A storage pool as returned by `GET /1.0/storage-pools?recursion=1`. */
export const StoragePool = z.object({
  name: z.string(),
  driver: z.string(),
  description: z.string(),
  /** One of Created, Pending, Errored, Unknown or Unavailable. */
  status: z.string(),
});
export type StoragePool = z.infer<typeof StoragePool>;

/**
 * A pool as reported by one member. `pool` is null if the pool list could not be read. `remote` is true for
 * shared storage, where every member reports the same space, and null if unknown.
 */
export const MemberPool = z.object({
  name: z.string(),
  pool: z.nullable(StoragePool),
  remote: z.nullable(z.boolean()),
  space: z.nullable(Usage),
  inodes: z.nullable(Usage),
  /** Set while the member cannot read the pool. The usage is from this time. */
  lastReadAtMs: z.exactOptional(z.number()),
});
export type MemberPool = z.infer<typeof MemberPool>;

/** Wraps the last successfully fetched value together with the status of the latest request. */
const part = <T extends z.ZodMiniType>(value: T) => z.object({ part: PartState, value: z.nullable(value) });

/** Response to `GET /api/clusters/:cluster/members/:member`. */
export const MemberDetail = z.object({
  server_name: z.string(),
  server: part(ServerFacts),
  state: part(MemberState),
  pools: part(z.array(MemberPool)),
});
export type MemberDetail = z.infer<typeof MemberDetail>;

/** Response to `GET /api/clusters/:cluster/members/:member/hardware`. */
export const HardwareResponse = part(Hardware);
export type HardwareResponse = z.infer<typeof HardwareResponse>;

/** Response to `GET /api/clusters/:cluster/members/:member/instances`, sorted by project and name. */
export const InstancesResponse = part(z.array(Instance));
export type InstancesResponse = z.infer<typeof InstancesResponse>;
