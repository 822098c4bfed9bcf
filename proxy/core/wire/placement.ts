/** The part of the instance and cluster configuration that decides where an instance can run. */

import * as z from 'zod/mini';
import { Instance } from './instance.ts';

const optionalText = z.exactOptional(z.string());

const PlacementDevice = z.object({
  name: z.string(),
  type: z.string(),
  pool: optionalText,
  network: optionalText,
  /** The `parent` of a NIC with `nictype=bridged`. */
  bridge: optionalText,
  /** The prefix of a disk source that the server generates, such as `tmpfs:`. Host paths are omitted. */
  generated: optionalText,
});
export type PlacementDevice = z.infer<typeof PlacementDevice>;

const InstancePlacement = z.object({
  rootPool: z.string(),
  /** All devices except the root disk. */
  devices: z.exactOptional(z.array(PlacementDevice)),
  /** `cluster.evacuate`, unless it is `auto`. */
  evacuate: optionalText,
  /** `boot.autostart` is false, as opposed to unset. */
  noAutostart: z.exactOptional(z.literal(true)),
  /** `boot.autostart.priority` or `boot.autostart.delay` is set. */
  hasBootOrder: z.exactOptional(z.literal(true)),
  /** `security.protection.start` is true. */
  startProtected: z.exactOptional(z.literal(true)),
  clusterGroup: optionalText,
  placementGroup: optionalText,
});
export type InstancePlacement = z.infer<typeof InstancePlacement>;

/** `snapshots.schedule`, `snapshots.expiry` and `snapshots.schedule.stopped`. */
const SnapshotPolicy = z.object({ schedule: z.string(), expiry: z.string(), whenStopped: z.boolean() });
export type SnapshotPolicy = z.infer<typeof SnapshotPolicy>;

/** A disk device with a mount point. `source` is a volume in `pool`, or else a path on the host. */
const DiskDevice = z.object({
  path: z.string(),
  source: z.string(),
  pool: optionalText,
  readonly: z.exactOptional(z.literal(true)),
});
export type DiskDevice = z.infer<typeof DiskDevice>;

const SavedValues = z.record(z.string(), z.nullable(z.string()));

/**
 * An instance as proxies store and share it. `placement` is omitted if its devices were never read or recorded.
 */
export const MonitoredInstance = z.extend(Instance, {
  /** When it appeared under this name, if that was well after `createdAtMs`, which an import and a rename keep. */
  arrivedAtMs: z.exactOptional(z.number()),
  placement: z.exactOptional(InstancePlacement),
  /** The root disk is listed only if it is read-only. History omits them. */
  disks: z.exactOptional(z.array(DiskDevice)),
  /** Lowercase MAC addresses, by which Rollcall recognizes the instance that hosts it. */
  macs: z.exactOptional(z.array(z.string())),
  snapshotPolicy: z.exactOptional(SnapshotPolicy),
  /** `volatile.uuid`, which survives a rename and a move. */
  uuid: optionalText,
  /** Set only on an instance from history, to find the edits that were made while Rollcall was stopped. */
  settings: z.exactOptional(z.object({ own: SavedValues, inherited: SavedValues })),
  /** Set if the server hid the `user.*` and other sensitive keys. `watch` and `ignore` are then the last known values. */
  hasHiddenKeys: z.exactOptional(z.literal(true)),
  /** Keyed digests of the `user.*` keys with their values. History omits them. */
  userDigests: optionalText,
  /** The values of the keys in `visibleUserKeys`. History omits them. */
  userConfig: z.exactOptional(z.record(z.string(), z.string())),
});
export type MonitoredInstance = z.infer<typeof MonitoredInstance>;

/** The API omits these fields, which no page needs and which would add a third to every list. */
export const withoutPlacement = ({
  placement: _placement,
  disks: _disks,
  macs: _macs,
  snapshotPolicy: _snapshotPolicy,
  uuid: _uuid,
  arrivedAtMs: _arrivedAtMs,
  settings: _settings,
  hasHiddenKeys: _hasHiddenKeys,
  userDigests: _userDigests,
  userConfig: _userConfig,
  ...instance
}: MonitoredInstance): Instance => instance;

const Options = z.record(z.string(), z.string());

/** A field is null if the monitoring certificate cannot read it. */
export const PlacementSettings = z.object({
  /** `cluster.healing_threshold` plus `cluster.healing_delay`. Healing is off if it is 0. */
  healingThresholdMs: z.nullable(z.number()),
  hasScriptlet: z.nullable(z.boolean()),
  /** `cluster.offline_threshold`. Omitted if it cannot be read. */
  offlineThresholdMs: z.exactOptional(z.number()),
  /** The managed networks of the default project. */
  networks: z.nullable(z.array(z.object({ name: z.string(), type: z.string() }))),
  /** Only the projects and options that affect placement. */
  projects: z.nullable(z.array(z.object({ name: z.string(), config: Options }))),
  placementGroups: z.nullable(z.array(z.object({ project: z.string(), name: z.string(), config: Options }))),
  /** Set while the settings cannot be read again. The other fields have their last known values. */
  failingSinceMs: z.exactOptional(z.number()),
});
export type PlacementSettings = z.infer<typeof PlacementSettings>;
