import type { VersionName } from '../versions.ts';

/**
 * The requestor of an instance's lifecycle event. `missing`: no such field. `empty`: all its strings are empty. `member`:
 * another cluster member. `client`: the client that started the operation.
 */
export type RequestorForm = 'missing' | 'empty' | 'member' | 'client';

/** How a simulated version evacuates, restores and moves. Deliberately independent of Rollcall's own placement model. */
export type EvacuationRules = {
  /** The `mode` values of an evacuation request. Null: the field is ignored. */
  modes: readonly string[] | null;
  canSkipRestore: boolean;
  crashesOnDiskWithoutPool: boolean;
  /** `source` prefixes of disks that migrate although they are in no pool. */
  portableDiskSources: readonly string[];
  migratesNicWithManagedParent: boolean;
  migratesPhysicalNetwork: boolean;
  /** `volatile.cluster.group`. `scheduled`: members with `scheduler.instance=group` also accept their own group. */
  instanceGroup: 'ignored' | 'filter' | 'scheduled';
  /** `restricted.cluster.groups`. `fails`: ignored in the choice of a target, but checked by the move. */
  projectGroups: 'ignored' | 'fails' | 'filter';
  honorsPlacementGroups: boolean;
  /** `stop` differs from `skip` only for an instance that was to migrate live, and so is still running. */
  withoutTarget: 'skip' | 'stop' | 'fail';
  /** The modes in which a stopped instance that should autostart is started on the target. */
  autostartModes: readonly string[];
  /** The step that fails for an instance whose custom volume stays behind in a local pool. */
  localVolumeFails: 'move' | 'start';
  /** The remaining instances after an error. `stop`: an evacuation stops them without moving any, and a restore continues. */
  afterError: 'skip' | 'stop' | 'continue';
  restoresFrozen: boolean;
  containerLiveError: string;
  staysEvacuatedAfterFailure: boolean;
  /** Has the states Evacuating and Restoring, and therefore never finds a member "already" evacuated or restored. */
  hasTransitionalStates: boolean;
  protectsLastVoter: boolean;
  rejectsConcurrent: boolean;
  requiresReadyPools: boolean;
  rejectsMoveToEvacuated: boolean;
  movesByCopy: boolean;
  requestors: Record<
    'evacuationStop' | 'evacuationStart' | 'restoreStop' | 'restoreStart' | 'migration',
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
  localVolumeFails: 'move',
  afterError: 'skip',
  restoresFrozen: true,
  containerLiveError: "Unable to perform container live migration. CRIU isn't installed",
  staysEvacuatedAfterFailure: false,
  hasTransitionalStates: false,
  protectsLastVoter: false,
  rejectsConcurrent: false,
  requiresReadyPools: false,
  rejectsMoveToEvacuated: false,
  movesByCopy: true,
  requestors: {
    evacuationStop: 'missing',
    evacuationStart: 'missing',
    restoreStop: 'missing',
    restoreStart: 'missing',
    migration: 'missing',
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
  requestors: { ...lxd50.requestors, evacuationStart: 'member', restoreStop: 'member', migration: 'empty' },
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
  localVolumeFails: 'start',
  afterError: 'stop',
  restoresFrozen: false,
  movesByCopy: false,
  requestors: { ...lxd50.requestors, evacuationStart: 'client', restoreStop: 'client' },
};

const incus7: EvacuationRules = {
  ...incus6,
  canSkipRestore: true,
  portableDiskSources: [...incus6.portableDiskSources, 'tmpfs:', 'tmpfs-overlay:'],
  migratesPhysicalNetwork: true,
  instanceGroup: 'scheduled',
  projectGroups: 'filter',
  withoutTarget: 'stop',
  afterError: 'continue',
  restoresFrozen: true,
  hasTransitionalStates: true,
};

export const evacuationRules: Record<VersionName, EvacuationRules> = {
  'lxd-5.0': lxd50,
  'lxd-5.21': lxd521,
  'lxd-6': lxd6,
  'incus-6': incus6,
  'incus-7': incus7,
};
