import type { VersionName } from '../versions.ts';

/**
 * How the `requestor` field of an instance lifecycle event is filled in.
 * - `missing`: the field is omitted.
 * - `empty`: all its values are empty strings.
 * - `member`: it identifies another cluster member.
 * - `client`: it identifies the client that started the operation.
 */
export type RequestorForm = 'missing' | 'empty' | 'member' | 'client';

/**
 * How a simulated server version evacuates, restores and moves instances. These rules deliberately share no
 * code with Rollcall's placement predictions.
 */
export type EvacuationRules = {
  /** The `mode` values that an evacuation request accepts, or null if the server ignores the field. */
  modes: readonly string[] | null;
  canSkipRestore: boolean;
  crashesOnDiskWithoutPool: boolean;
  /** A disk whose `source` has one of these prefixes can migrate although it is not in a storage pool. */
  portableDiskSources: readonly string[];
  migratesNicWithManagedParent: boolean;
  migratesPhysicalNetwork: boolean;
  /**
   * How the server uses the instance's `volatile.cluster.group`. With `scheduled`, members that have
   * `scheduler.instance=group` also accept instances of their own group.
   */
  instanceGroup: 'ignored' | 'filter' | 'scheduled';
  /**
   * How the server applies a project's `restricted.cluster.groups`. With `fails`, it ignores the setting when
   * choosing a target and then rejects the move.
   */
  projectGroups: 'ignored' | 'fails' | 'filter';
  honorsPlacementGroups: boolean;
  /** With `skip`, an instance without an eligible target is stopped, unless it was to be migrated live. */
  withoutTarget: 'skip' | 'stop' | 'fail';
  /**
   * The evacuation modes in which a stopped instance with autostart enabled is started on the target member.
   */
  autostartModes: readonly string[];
  /** Whether autostart passes over an instance with `security.protection.start`, instead of failing on it. */
  autostartSkipsProtected: boolean;
  startProtectedError: string;
  /** The step that fails for an instance whose custom volume stays behind in a local pool. */
  localVolumeFails: 'move' | 'start';
  /**
   * How the remaining instances are handled after an error. With `stop`, an evacuation stops them without
   * moving them, while a restore continues normally.
   */
  afterError: 'skip' | 'stop' | 'continue';
  restoresReadyOrFrozen: boolean;
  /**
   * A restore tries every instance, also starts the returning ones that were last running, and puts the member in
   * service before it reports its errors.
   */
  completesRestore: boolean;
  /** Instances that move come before those that stay, and a project with a boot order is stopped as a whole. */
  plansEvacuation: boolean;
  /** A local volume moves with the instance if its disk has `dependent`. Healing leaves every local volume alone. */
  carriesDependentVolumes: boolean;
  containerLiveError: string;
  staysEvacuatedAfterFailure: boolean;
  /**
   * Whether the server has the Evacuating and Restoring states. Such a server never fails an operation
   * because the member is already evacuated or restored.
   */
  hasTransitionalStates: boolean;
  protectsLastVoter: boolean;
  rejectsConcurrent: boolean;
  /** A restore conflicts with every other evacuation and restore in the cluster. */
  hasExclusiveRestore: boolean;
  requiresReadyPools: boolean;
  rejectsMoveToEvacuated: boolean;
  movesByCopy: boolean;
  requestors: Record<
    'evacuationStop' | 'evacuationStart' | 'restoreStop' | 'restoreStart' | 'migration' | 'unrequested',
    RequestorForm
  >;
};

const lxd50: EvacuationRules = {
  modes: null,
  canSkipRestore: false,
  crashesOnDiskWithoutPool: true,
  portableDiskSources: [],
  migratesNicWithManagedParent: false,
  migratesPhysicalNetwork: false,
  instanceGroup: 'ignored',
  projectGroups: 'fails',
  honorsPlacementGroups: false,
  withoutTarget: 'skip',
  autostartModes: [],
  autostartSkipsProtected: true,
  startProtectedError: 'Instance is protected from being started',
  localVolumeFails: 'move',
  afterError: 'skip',
  restoresReadyOrFrozen: true,
  completesRestore: false,
  plansEvacuation: false,
  carriesDependentVolumes: false,
  containerLiveError: "Unable to perform container live migration. CRIU isn't installed",
  staysEvacuatedAfterFailure: false,
  hasTransitionalStates: false,
  protectsLastVoter: false,
  rejectsConcurrent: false,
  hasExclusiveRestore: false,
  requiresReadyPools: false,
  rejectsMoveToEvacuated: false,
  movesByCopy: true,
  requestors: {
    evacuationStop: 'missing',
    evacuationStart: 'member',
    restoreStop: 'member',
    restoreStart: 'missing',
    migration: 'missing',
    unrequested: 'missing',
  },
};

const lxd521: EvacuationRules = {
  ...lxd50,
  modes: ['', 'stop', 'migrate', 'live-migrate'],
  canSkipRestore: true,
  migratesNicWithManagedParent: true,
  projectGroups: 'filter',
  autostartModes: ['migrate'],
  requiresReadyPools: true,
  rejectsMoveToEvacuated: true,
  movesByCopy: false,
  localVolumeFails: 'start',
  requestors: { ...lxd50.requestors, migration: 'empty' },
};

const lxd6: EvacuationRules = {
  ...lxd521,
  crashesOnDiskWithoutPool: false,
  honorsPlacementGroups: true,
  containerLiveError: 'Live migration is not supported for containers',
  staysEvacuatedAfterFailure: true,
  protectsLastVoter: true,
  rejectsConcurrent: true,
  requestors: {
    ...lxd521.requestors,
    evacuationStop: 'empty',
    unrequested: 'empty',
    restoreStop: 'client',
    restoreStart: 'client',
  },
};

const incus6: EvacuationRules = {
  ...lxd50,
  modes: ['', 'auto', 'stop', 'stateful-stop', 'force-stop', 'migrate', 'live-migrate'],
  crashesOnDiskWithoutPool: false,
  portableDiskSources: ['cloud-init:config', 'agent:config'],
  migratesNicWithManagedParent: true,
  instanceGroup: 'filter',
  withoutTarget: 'fail',
  projectGroups: 'ignored',
  autostartModes: ['migrate', 'live-migrate'],
  autostartSkipsProtected: false,
  startProtectedError: 'Instance has startup protection enabled',
  localVolumeFails: 'start',
  afterError: 'stop',
  restoresReadyOrFrozen: false,
  movesByCopy: false,
  requestors: { ...lxd50.requestors, migration: 'member' },
};

const incus7: EvacuationRules = {
  ...incus6,
  canSkipRestore: true,
  portableDiskSources: [...incus6.portableDiskSources, 'tmpfs:', 'tmpfs-overlay:'],
  migratesPhysicalNetwork: true,
  instanceGroup: 'scheduled',
  projectGroups: 'filter',
  afterError: 'continue',
  hasTransitionalStates: true,
};

const incus78: EvacuationRules = {
  ...incus7,
  withoutTarget: 'stop',
  restoresReadyOrFrozen: true,
  completesRestore: true,
  plansEvacuation: true,
  carriesDependentVolumes: true,
};

export const evacuationRules: Record<VersionName, EvacuationRules> = {
  'lxd-5.0': lxd50,
  'lxd-5.21': lxd521,
  'lxd-6': lxd6,
  'lxd-6.10': { ...lxd6, hasExclusiveRestore: true },
  'incus-6': incus6,
  'incus-7': incus7,
  'incus-7.8': incus78,
};
