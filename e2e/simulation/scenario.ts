/** The input of a simulation run. It is plain JSON, so a shrunk scenario can be saved as a regression test. */

import type { QuietCode } from '#core/domain/problems/sensor-reading.ts';

export type ServerVersion =
  | 'lxd-5.0'
  | 'lxd-5.21'
  | 'lxd-6'
  | 'lxd-6.10'
  | 'incus-6'
  | 'incus-7'
  | 'incus-7.8';

/** The access of Rollcall's certificate. `restricted` sees no project, and `projects` sees only `default`. */
export type Access = 'admin' | 'viewer' | 'projects' | 'restricted';

export type InstanceSetup = {
  /** The initial name, which is unique in the cluster. Steps use it even after a rename. */
  id: string;
  project: string;
  member: string;
  type: 'container' | 'virtual-machine';
  storage: 'local' | 'remote';
  /** `boot.autostart` and `user.rollcall.watch`. Null leaves the key unset. */
  autostart: boolean | null;
  watch: boolean | null;
  /** Set for a VM that migrates live. */
  stateful?: true;
  /** How long it takes to stop when its host shuts down. The daemon kills it after 30 s. */
  stopS?: number;
};

/** How irregular the servers are when nothing is wrong. */
export type Disorder = {
  /** Each event and each instance list is delayed by a random time of up to this length. */
  maxDelayMs: number;
  /** How long a host that has booted refuses connections before its daemon starts. */
  bootS: number;
  /** How long a host that shuts down refuses connections after its daemon has exited. */
  haltS?: number;
};

/** The members are named `node-1` to `node-N`. Every instance is running at the start. */
export type Setup = {
  version: ServerVersion;
  access: Access;
  members: number;
  /** Set for one server that is no cluster. Steps call it `none`, as its database does. The checker cannot judge it. */
  standalone?: true;
  instances: InstanceSetup[];
  healing: boolean;
  /** The `MEMBER` or `PROJECT/INSTANCE` that hosts Rollcall. Omitted if it runs outside the cluster. */
  runsOn?: string | undefined;
  /**
   * The only way to the cluster: a port that is forwarded to the first member, or a round-robin load balancer. If
   * omitted, Rollcall reaches every member.
   */
  gateway?: 'port' | 'balancer' | undefined;
  /** If omitted, everything arrives at once and in order. */
  disorder?: Disorder;
  /** How long an evacuation or restore takes. The default is 3 s. */
  workS?: number;
  /** `cluster.offline_threshold`. The default is 20 s. */
  offlineThresholdS?: number;
};

/**
 * Restarts every daemon with the next version, beginning with that of `first`. Each is down for `downS`, and the
 * next one stops `pauseS` later, or earlier if that is negative. The last one is held back for `holdS` more. With
 * `keepsSchema`, which only Incus has, the upgraded members do not wait. A member with another fault is upgraded
 * after that has ended. With `startsStopped`, a daemon that is down starts with the new version in its turn instead.
 */
export type UpgradeStep = {
  kind: 'upgrade';
  first: string;
  downS: number;
  pauseS: number;
  holdS?: number;
  keepsSchema?: true;
  startsStopped?: true;
};

/** Steps with `forS` are undone after that many seconds. */
export type HostStep =
  | { kind: 'crash' | 'restart' | 'freeze' | 'reboot' | 'partition' | 'block'; member: string; forS: number }
  | { kind: 'power-loss'; members: string[]; forS: number }
  | { kind: 'force-remove'; member: string };

export type WorkloadStep =
  | { kind: 'instance-dies' | 'start-fails' | 'qemu-killed' | 'qemu-hangs'; instance: string; forS: number }
  | { kind: 'instance-reboots'; instance: string }
  | { kind: 'pool-fills' | 'pool-runs-out' | 'pool-unavailable'; member: string; forS: number };

/**
 * Stops an instance, changes it, and starts it after `stoppedS`. If that fails, the operator tries again after `forS`.
 * A start that fails `late` has run the instance for a moment.
 */
export type ChangeStep = {
  kind: 'change';
  change: 'edit' | 'rebuild' | 'replace';
  fails: 'early' | 'late' | null;
  instance: string;
  stoppedS: number;
  forS: number;
};

export type OperatorStep =
  | ChangeStep
  | { kind: 'stop' | 'start' | 'rename' | 'delete'; instance: string }
  | { kind: 'command'; command: 'restart' | 'restore'; fails: boolean; instance: string; forS: number }
  | { kind: 'move'; instance: string; member: string }
  | { kind: 'restore'; member: string }
  | { kind: 'evacuate'; member: string; forS: number; fails: 'evacuation' | 'restore' | null };

/** Steps that are requests to Rollcall's API. No seed has `unwatch`, of which the checker knows nothing. */
export type DashboardStep =
  | { kind: 'maintenance'; members: string[]; rebootS: number }
  | { kind: 'silence'; member: string | null; forS: number }
  | { kind: 'unwatch'; project: string; name: string }
  | { kind: 'acknowledge' };

/** An operator looks at the dashboard repeatedly, and acts on the problems that it shows. */
export type ReactionStep = { kind: 'react'; everyS: number; looks: number };

export type ConnectionStep = {
  kind:
    | 'lose-events'
    | 'lose-network'
    | 'slow-responses'
    | 'slow-lists'
    | 'failing-lists'
    | 'reject-certificate';
  forS: number;
};

/** Lists succeed without this share of their items. The checker makes no allowance for that. */
export type OmissionStep = { kind: 'incomplete-lists'; share: number; forS: number };

/** A scenario has at most one step of Rollcall's clock. */
export type ProcessStep =
  | { kind: 'receiver-down'; forS: number }
  | { kind: 'clock-behind'; forS: number }
  | { kind: 'clock-ahead' }
  | { kind: 'restart-rollcall'; clean: boolean; forS: number };

/** A fault from `quiet/faults.ts`. A scenario has at most one. */
/** The simulation stages no replicators, clients or pauses. */
export type StagedCode = Exclude<QuietCode, 'instance-paused' | 'replicator-failing' | 'client-expiring'>;

export type QuietStep = { kind: 'quiet'; code: StagedCode; instance: string; member: string; forS: number };

export type ClusterStep =
  | HostStep
  | UpgradeStep
  | WorkloadStep
  | OperatorStep
  | ConnectionStep
  | OmissionStep;

/** `atS` counts from the time at which Rollcall first reports the healthy cluster. */
export type Step = (ClusterStep | DashboardStep | ReactionStep | ProcessStep | QuietStep) & { atS: number };

/** Any subset of the steps is valid, because a step that is not possible at its time is skipped. */
export type Scenario = {
  seed: number;
  setup: Setup;
  steps: Step[];
  /** Adds a transcript to the result. */
  transcribe?: true;
  /** Adds everything that Rollcall received from the cluster to the result. */
  capture?: true;
};
