/**
 * Input and output types for predicting instance placement. Fields that come from the LXD API keep their
 * original names.
 */

import type { InstancePlan } from '#core/wire/instance-plan.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { LxdMember } from '#core/wire/snapshot.ts';

export type StringMap = Readonly<Record<string, string>>;

export type ServerVersion = { product: 'lxd' | 'incus'; version: string };

export type PlacementInstance = {
  project: string;
  name: string;
  type: string;
  status: string;
  location: string;
  architecture: string;
  ephemeral: boolean;
  config: StringMap;
  expanded_config: StringMap;
  expanded_devices: Readonly<Record<string, StringMap>>;
  /** The current memory usage. It is only needed for a running container without a memory limit. */
  memoryUsageBytes?: number;
  /**
   * The names of the backups that the server stores. They are only needed for an instance that may move.
   * `deferred` means that a maintenance run reads them at the member's turn.
   */
  backups?: readonly string[] | 'unreadable' | 'deferred';
  /** The disks whose volume has `migration.follow_instance`. They are only needed for a VM with a local volume. */
  followingDisks?: readonly string[] | 'unreadable';
};

export type PlacementMemory = Omit<NonNullable<MemberMetrics['memory']>, 'freeBytes'> & { usedBytes: number };

export type PlacementMember = Pick<
  LxdMember,
  'server_name' | 'status' | 'architecture' | 'config' | 'groups'
> & {
  cpuThreads: number | null;
  memory: PlacementMemory | null;
  unavailablePools: readonly string[];
};

export type PlacementGroup = { project: string; name: string; config: StringMap };

/** The cluster data that a prediction is based on. A field is null if it could not be read. */
export type PlacementState = {
  server: ServerVersion;
  members: readonly PlacementMember[];
  /** The instances of all members and projects. */
  instances: readonly PlacementInstance[];
  pools: readonly { name: string; remote: boolean | null }[];
  /** The networks of the default project. `hasDns` is only needed for the preview of a move. */
  networks: readonly { name: string; type: string; managed: boolean; hasDns?: boolean }[] | null;
  projects: readonly { name: string; config: StringMap }[] | null;
  placementGroups: readonly PlacementGroup[] | null;
  hasScriptlet: boolean | null;
};

export type EvacuationMode = 'auto' | 'stop' | 'migrate' | 'live-migrate' | 'refresh-migrate';

/** Why an operation fails on an instance, or why its outcome is unknown. */
export type PlanCause =
  | 'backup'
  | 'ephemeral'
  | 'in-error'
  | 'live-migration'
  | 'local-volume'
  | 'no-target'
  | 'order'
  | 'runs-twice'
  | 'source-pool'
  | 'start-protected'
  | 'status'
  | 'target'
  | 'unknown-method';

export type Obstacle = { cause: PlanCause; text: string };

export type Caveat = {
  kind: 'forced-stop' | 'host-device' | 'keeps-running' | 'leaves-group' | 'start-protected' | 'stays';
  text: string;
};

export type PlannedInstance = Pick<InstancePlan, 'outcome' | 'reason' | 'eligible' | 'startedByServer'> & {
  instance: PlacementInstance;
  /** The members among `eligible` that the server may actually choose. */
  possibleTargets: readonly string[];
  /** Whether the whole operation fails because of this instance. */
  breaksOperation: boolean;
  /**
   * True if the instance is still running after the operation fails on it. Applies only to the outcome
   * `fails`.
   */
  keepsRunning: boolean;
  /** Identifies `reason` in an operator's consent, which must not depend on wording. */
  cause: PlanCause | null;
  /** A risk that does not change the predicted outcome. */
  caveat: Caveat | null;
};

export type MemoryShortfall = {
  member: string;
  neededBytes: number;
  freeBytes: number;
  /** Set if the amounts are those of huge pages. */
  hugePages?: true;
  /** False if the target members are unpredictable, in which case `neededBytes` is a worst-case estimate. */
  isCertain: boolean;
};

export type Plan = {
  /** Sorted in the order in which the server processes the instances, if it has one. */
  instances: PlannedInstance[];
  /** The instances that crash the daemon when the operation reaches them. */
  crashes: PlacementInstance[];
  /**
   * Set if the operation is certain to fail. It fails on whichever instance in `at` the server processes
   * first.
   */
  failure: { at: PlacementInstance[]; memberStatus: 'Online' | 'Evacuated' } | null;
  memoryShortfalls: MemoryShortfall[];
  /**
   * Factors that the prediction could not take into account. `major` is true if they may make the predicted
   * outcomes wrong.
   */
  limits: { kind: string; text: string; major: boolean }[];
};
