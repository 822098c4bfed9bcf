/**
 * Differences in evacuation and restore behavior between server versions. They cannot be detected through API
 * extensions.
 */

import type { MaintenanceKind } from '../activity/operation.ts';
import { isAtLeast } from '../is-at-least.ts';
import type { ServerVersion } from './types.ts';

export type PlacementRules = {
  /** The daemon crashes when it checks whether a disk without a pool can migrate. */
  crashesOnDiskWithoutPool: boolean;
  /**
   * A disk whose `source` has one of these prefixes can be generated on any member, so it does not prevent
   * migration.
   */
  generatedDisks: readonly string[];
  /** A bridged NIC can migrate if its `parent` is a managed bridge. */
  migratesManagedParent: boolean;
  migratesPhysicalNetwork: boolean;
  /** Containers can be live-migrated if CRIU is set up. */
  supportsCriu: boolean;
  /** Whether a stopped instance that should autostart is started on its target. */
  autostartsOnTarget: 'never' | 'unless-live' | 'always';
  /** The server tries to autostart an instance that has `security.protection.start`, and fails. */
  autostartsProtected: boolean;
  /**
   * How the server uses the instance's `volatile.cluster.group`. With `filter`, the target must be in that
   * group. With `target`, group members that have `scheduler.instance=group` are also eligible.
   */
  instanceGroup: 'ignore' | 'filter' | 'target';
  /**
   * How the server applies a project's `restricted.cluster.groups`. With `fail`, it ignores the setting when
   * choosing a target and then rejects the move.
   */
  projectGroups: 'ignore' | 'fail' | 'filter';
  hasPlacementGroups: boolean;
  hasScriptlet: boolean;
  hasRefreshMigration: boolean;
  /**
   * The behavior when an instance has no eligible target. `skip` and `stop` differ only for a live migration,
   * where `skip` leaves the instance running.
   */
  withoutTarget: 'skip' | 'stop' | 'fail';
  /** How an evacuation handles the remaining instances after one fails. */
  afterEvacuationError: 'skip' | 'stop' | 'continue';
  afterRestoreError: 'skip' | 'continue';
  /** A restore starts the member's own instances before it moves any, and gives up at the first that fails. */
  restoresLocalFirst: boolean;
  /** A restore also starts a stopped instance that it moves back, if a failed evacuation left it stopped. */
  restoreStartsLeftStopped: boolean;
  /** False if the instances of an evacuation compete for their turn. */
  evacuatesInOrder: boolean;
  /** If one of a project's instances has a boot priority or delay, all stop before the first one moves. */
  followsBootOrder: boolean;
  /** A volume in a local pool moves with its instance if it has `dependent` or `migration.follow_instance`. */
  migratesOwnVolumes: boolean;
  /** False if a restore iterates over a Go map of the instances, whose order is random. */
  restoresInOrder: boolean;
  statusAfterFailedEvacuation: 'Online' | 'Evacuated';
  statusAfterFailedRestore: 'Online' | 'Evacuated';
  /**
   * The server runs one parallel move per this many CPU threads. Null if it always moves instances
   * sequentially.
   */
  threadsPerParallelMove: number | null;
  /**
   * How a restore handles a Ready or Frozen instance. Most servers shut down only those whose status is exactly
   * Running. The move then stops the instance forcibly, or is rejected.
   */
  readyOrFrozenInRestore: 'fail' | 'restart' | 'force-stop' | 'unknown';
  /** An evacuation copies the instance without its stored backups, and deletes the original. */
  evacuationDeletesBackups: boolean;
  /**
   * The step that fails if the instance has a custom volume in a local pool, which does not exist on the
   * target.
   */
  missingVolumeFails: 'move' | 'start';
  /** A request to stop a Frozen instance fails unless it is forced. See `doInstanceStatePut` in lxd/instance_state.go. */
  rejectsFrozenShutdown: boolean;
  /** A restore accepts `mode: skip`, even if no API extension announces it. */
  restoreWithoutInstances: boolean;
  /** The server rejects an evacuation or restore while a storage pool is unavailable on the member. */
  requiresReadyPools: boolean;
  /** The whole cluster runs only one operation of these kinds at a time, and rejects any other. */
  exclusiveMaintenance: readonly MaintenanceKind[];
};

const LXD_5_0: PlacementRules = {
  crashesOnDiskWithoutPool: true,
  generatedDisks: [],
  migratesManagedParent: false,
  migratesPhysicalNetwork: false,
  supportsCriu: true,
  autostartsOnTarget: 'never',
  autostartsProtected: false,
  instanceGroup: 'ignore',
  projectGroups: 'fail',
  hasPlacementGroups: false,
  hasScriptlet: false,
  hasRefreshMigration: false,
  withoutTarget: 'skip',
  afterEvacuationError: 'skip',
  afterRestoreError: 'skip',
  restoresLocalFirst: true,
  restoreStartsLeftStopped: false,
  evacuatesInOrder: true,
  followsBootOrder: false,
  migratesOwnVolumes: false,
  restoresInOrder: true,
  statusAfterFailedEvacuation: 'Online',
  statusAfterFailedRestore: 'Evacuated',
  threadsPerParallelMove: null,
  readyOrFrozenInRestore: 'restart',
  evacuationDeletesBackups: true,
  missingVolumeFails: 'move',
  rejectsFrozenShutdown: false,
  restoreWithoutInstances: false,
  requiresReadyPools: false,
  exclusiveMaintenance: [],
};

const LXD_5_21: PlacementRules = {
  ...LXD_5_0,
  readyOrFrozenInRestore: 'unknown',
  evacuationDeletesBackups: false,
  missingVolumeFails: 'start',
  rejectsFrozenShutdown: true,
  migratesManagedParent: true,
  autostartsOnTarget: 'unless-live',
  projectGroups: 'filter',
  hasScriptlet: true,
  requiresReadyPools: true,
};

const LXD_5_21_4: PlacementRules = { ...LXD_5_21, restoresInOrder: false };

const LXD_6_0: PlacementRules = { ...LXD_5_21, hasPlacementGroups: true };

const LXD_6_4: PlacementRules = { ...LXD_6_0, restoresInOrder: false };

const LXD_6_8: PlacementRules = { ...LXD_6_4, crashesOnDiskWithoutPool: false, hasScriptlet: false };

const LXD_6_9: PlacementRules = {
  ...LXD_6_8,
  supportsCriu: false,
  readyOrFrozenInRestore: 'force-stop',
  statusAfterFailedEvacuation: 'Evacuated',
  exclusiveMaintenance: ['evacuate'],
};

const LXD_6_10: PlacementRules = { ...LXD_6_9, exclusiveMaintenance: ['evacuate', 'restore'] };

const INCUS_6: PlacementRules = {
  ...LXD_5_0,
  crashesOnDiskWithoutPool: false,
  generatedDisks: ['cloud-init:config', 'agent:config'],
  migratesManagedParent: true,
  autostartsOnTarget: 'always',
  autostartsProtected: true,
  instanceGroup: 'filter',
  projectGroups: 'ignore',
  hasScriptlet: true,
  withoutTarget: 'fail',
  // After an error, the remaining instances are still stopped but are not moved.
  afterEvacuationError: 'stop',
  afterRestoreError: 'continue',
  readyOrFrozenInRestore: 'fail',
  evacuationDeletesBackups: false,
  missingVolumeFails: 'start',
  threadsPerParallelMove: 16,
};

const INCUS_6_0_6: PlacementRules = {
  ...INCUS_6,
  generatedDisks: [...INCUS_6.generatedDisks, 'tmpfs:', 'tmpfs-overlay:'],
  migratesPhysicalNetwork: true,
};

const INCUS_7: PlacementRules = {
  ...INCUS_6_0_6,
  instanceGroup: 'target',
  afterEvacuationError: 'continue',
  restoreWithoutInstances: true,
};

const INCUS_7_0_1: PlacementRules = { ...INCUS_7, projectGroups: 'filter' };

const INCUS_7_0_2: PlacementRules = {
  ...INCUS_7_0_1,
  hasRefreshMigration: true,
  withoutTarget: 'stop',
  readyOrFrozenInRestore: 'restart',
};

const INCUS_7_4: PlacementRules = { ...INCUS_7_0_1, hasRefreshMigration: true, withoutTarget: 'stop' };

const INCUS_7_5: PlacementRules = { ...INCUS_7_4, readyOrFrozenInRestore: 'restart' };

const INCUS_7_7: PlacementRules = {
  ...INCUS_7_5,
  restoresLocalFirst: false,
  evacuatesInOrder: false,
  followsBootOrder: true,
};

const INCUS_7_8: PlacementRules = {
  ...INCUS_7_7,
  restoreStartsLeftStopped: true,
  migratesOwnVolumes: true,
  statusAfterFailedRestore: 'Online',
};

type Release = readonly [version: string, rules: PlacementRules];

/**
 * The rules for each release, highest version first. A server uses the first entry that is not above its own
 * version. An LTS patch release can have fixes that a feature release with a higher number lacks.
 */
const RELEASES: Record<ServerVersion['product'], { oldest: PlacementRules; later: readonly Release[] }> = {
  lxd: {
    oldest: LXD_5_0,
    later: [
      ['6.10', LXD_6_10],
      ['6.9', LXD_6_9],
      ['6.8', LXD_6_8],
      ['6.4', LXD_6_4],
      ['6', LXD_6_0],
      ['5.21.4', LXD_5_21_4],
      ['5.21', LXD_5_21],
    ],
  },
  incus: {
    oldest: INCUS_6,
    later: [
      ['7.8', INCUS_7_8],
      ['7.7', INCUS_7_7],
      ['7.5', INCUS_7_5],
      ['7.4', INCUS_7_4],
      ['7.2', INCUS_7_0_1],
      ['7.1', INCUS_7],
      // The branch `stable-7.0` received the same changes after 7.0.2.
      ['7.0.3', INCUS_7_8],
      ['7.0.2', INCUS_7_0_2],
      ['7.0.1', INCUS_7_0_1],
      ['7', INCUS_7],
      ['6.23', INCUS_6_0_6],
      ['6.1', INCUS_6],
      ['6.0.6', INCUS_6_0_6],
    ],
  },
};

export function rulesFor({ product, version }: ServerVersion): PlacementRules {
  const { oldest, later } = RELEASES[product];
  return later.find(([since]) => isAtLeast(version, since))?.[1] ?? oldest;
}
