/** How each product and version treats instances. No API extension announces these differences. */
import type { ServerVersion } from './types.ts';

export type PlacementRules = {
  /** The daemon crashes when it checks whether a disk without a pool can migrate. */
  crashesOnDiskWithoutPool: boolean;
  /** Prefixes of the `source` of disks that are generated on any member. */
  generatedDisks: readonly string[];
  /** A bridged NIC can migrate if its `parent` is a managed bridge. */
  migratesManagedParent: boolean;
  migratesPhysicalNetwork: boolean;
  /** Containers can be live-migrated if CRIU is set up. */
  supportsCriu: boolean;
  /** Whether a stopped instance that should autostart is started on its target. */
  autostartsOnTarget: 'never' | 'unless-live' | 'always';
  /** `filter`: targets must be in the instance's `volatile.cluster.group`. `target`: it also unlocks `scheduler.instance=group`. */
  instanceGroup: 'ignore' | 'filter' | 'target';
  /** A project's `restricted.cluster.groups`. `fail`: it is ignored when the target is chosen, and the move is then rejected. */
  projectGroups: 'ignore' | 'fail' | 'filter';
  hasPlacementGroups: boolean;
  hasScriptlet: boolean;
  /** `skip` and `stop` differ only for a live migration, where `skip` leaves the instance running. */
  withoutTarget: 'skip' | 'stop' | 'fail';
  /** What happens to the remaining instances after one has failed. */
  afterEvacuationError: 'skip' | 'stop' | 'continue';
  afterRestoreError: 'skip' | 'continue';
  statusAfterFailedEvacuation: 'Online' | 'Evacuated';
  /** One instance is moved at a time for every this many CPU threads. Null: always one at a time. */
  threadsPerParallelMove: number | null;
  /** `fail`: a restore does not stop a frozen instance, so its move is rejected. */
  frozenInRestore: 'fail' | 'restart' | 'unknown';
  /** When the server notices that a custom volume on a local pool is missing on the target. */
  missingVolumeFails: 'move' | 'start';
  /** A restore accepts `mode: skip`, even if no API extension announces it. */
  restoreWithoutInstances: boolean;
  /** Evacuate and restore are rejected while a pool is unavailable on the member. */
  requiresReadyPools: boolean;
  rejectsConcurrentEvacuations: boolean;
};

const LXD_5_0: PlacementRules = {
  crashesOnDiskWithoutPool: true,
  generatedDisks: [],
  migratesManagedParent: false,
  migratesPhysicalNetwork: false,
  supportsCriu: true,
  autostartsOnTarget: 'never',
  instanceGroup: 'ignore',
  projectGroups: 'fail',
  hasPlacementGroups: false,
  hasScriptlet: false,
  withoutTarget: 'skip',
  afterEvacuationError: 'skip',
  afterRestoreError: 'skip',
  statusAfterFailedEvacuation: 'Online',
  threadsPerParallelMove: null,
  frozenInRestore: 'restart',
  missingVolumeFails: 'move',
  restoreWithoutInstances: false,
  requiresReadyPools: false,
  rejectsConcurrentEvacuations: false,
};

const LXD_5_21: PlacementRules = {
  ...LXD_5_0,
  frozenInRestore: 'unknown',
  migratesManagedParent: true,
  autostartsOnTarget: 'unless-live',
  projectGroups: 'filter',
  hasScriptlet: true,
  requiresReadyPools: true,
};

const LXD_6_0: PlacementRules = { ...LXD_5_21, hasPlacementGroups: true };

const LXD_6_8: PlacementRules = { ...LXD_6_0, crashesOnDiskWithoutPool: false, hasScriptlet: false };

const LXD_6_9: PlacementRules = {
  ...LXD_6_8,
  supportsCriu: false,
  statusAfterFailedEvacuation: 'Evacuated',
  rejectsConcurrentEvacuations: true,
};

const INCUS_6: PlacementRules = {
  ...LXD_5_0,
  crashesOnDiskWithoutPool: false,
  generatedDisks: ['cloud-init:config', 'agent:config'],
  migratesManagedParent: true,
  autostartsOnTarget: 'always',
  instanceGroup: 'filter',
  projectGroups: 'ignore',
  hasScriptlet: true,
  withoutTarget: 'fail',
  // The error cancels the moves, but not the stops that precede them.
  afterEvacuationError: 'stop',
  afterRestoreError: 'continue',
  frozenInRestore: 'fail',
  missingVolumeFails: 'start',
  threadsPerParallelMove: 16,
};

const INCUS_7: PlacementRules = {
  ...INCUS_6,
  generatedDisks: [...INCUS_6.generatedDisks, 'tmpfs:', 'tmpfs-overlay:'],
  migratesPhysicalNetwork: true,
  instanceGroup: 'target',
  projectGroups: 'filter',
  withoutTarget: 'stop',
  afterEvacuationError: 'continue',
  frozenInRestore: 'restart',
  restoreWithoutInstances: true,
};

type Release = readonly [major: number, minor: number, rules: PlacementRules];

/** Newest first. A version follows the first entry that is not newer than itself. */
const RELEASES: Record<ServerVersion['product'], { oldest: PlacementRules; later: readonly Release[] }> = {
  lxd: {
    oldest: LXD_5_0,
    later: [
      [6, 9, LXD_6_9],
      [6, 8, LXD_6_8],
      [6, 0, LXD_6_0],
      [5, 21, LXD_5_21],
    ],
  },
  incus: { oldest: INCUS_6, later: [[7, 0, INCUS_7]] },
};

export function rulesFor({ product, version }: ServerVersion): PlacementRules {
  const [major = 0, minor = 0] = version.split('.').map((part) => Number.parseInt(part, 10));
  const { oldest, later } = RELEASES[product];
  return (
    later.find(([from, fromMinor]) => major > from || (major === from && minor >= fromMinor))?.[2] ?? oldest
  );
}
