/** What really happens in a cluster, independent of anything that Rollcall reports. */

import type { ClusterStep } from './scenario.ts';

export type MemberTruth = {
  name: string;
  isHostUp: boolean;
  /** The daemon has finished its start and is not frozen. */
  isDaemonUp: boolean;
  /** Set from the signal until the daemon exits. It still responds, but the member is out of service. */
  isShuttingDown?: boolean;
  /**
   * The daemon restarts with a new version, waits for the others to do so, or rejects every client because they went
   * on without it. It is not up in any of these phases.
   */
  upgrade?: 'restarting' | 'waiting' | 'left-behind';
  /** The member cannot reach the other members. */
  isPartitioned: boolean;
  /** Rollcall's network path to the member is blocked. */
  isBlocked: boolean;
  isVoter: boolean;
  isLeader: boolean;
  /** `failed` means that an operator's evacuation or restore failed and left the member Evacuated. */
  evacuation: 'none' | 'running' | 'done' | 'failed' | 'restoring' | 'healed';
  fullPools: string[];
  unavailablePools: string[];
  /** The programs that requests have started and that wait for a hung pool. Only the simulator counts them. */
  outstandingWork?: number;
};

/**
 * Why an instance is not running.
 * - `requested`: a user stopped it or is moving it.
 * - `planned`: an evacuation or restore stopped it, and has not failed.
 * - `failed-work`: an evacuation or restore stopped it and then failed, or did not start it again.
 * - `host`: it stopped with its host.
 * - `died`: it stopped by itself, or a command failed to start it again.
 * - `start-failed`: it was stopped on purpose or is new, and a user has failed to start it.
 * - `killed`: its QEMU process was killed, and the server did not notice.
 * - `hung`: its QEMU process does not respond.
 * - `paused`: QEMU paused it, because its pool ran out of space.
 */
export type StopCause =
  | 'requested'
  | 'planned'
  | 'failed-work'
  | 'host'
  | 'died'
  | 'start-failed'
  | 'killed'
  | 'hung'
  | 'paused';

export const hasNoEvent = (cause: string | undefined): boolean =>
  cause === 'killed' || cause === 'hung' || cause === 'paused';

export type InstanceTruth = {
  id: string;
  project: string;
  name: string;
  member: string;
  /** Null while the instance is running. */
  stopped: StopCause | null;
  /** Changes with every start, so that it reveals a restart between two samples. */
  run: number;
  /** Changes if a new instance takes the name. Only the simulator replaces instances. */
  createdAtMs?: number;
};

/** The member, or the instance on it, that hosts Rollcall. */
export type OwnHostTruth = {
  member: string;
  instance?: string;
  /** Set from the start of a shutdown until the next boot. */
  stopped: 'cleanly' | 'abruptly' | null;
  bootedAtMs: number;
};

/** Removed members and deleted instances are omitted. */
export type Truth = {
  database: 'ready' | 'electing' | 'lost';
  members: MemberTruth[];
  instances: InstanceTruth[];
  areEventsLost: boolean;
  areResponsesSlow: boolean;
  instanceLists: 'normal' | 'slow' | 'failing';
  isCertificateRejected: boolean;
  /** Set from the stop of the first daemon until the last one runs the new version. */
  isUpgrading?: boolean;
  ownHost?: OwnHostTruth;
};

/** Whether Rollcall's own host is partitioned, so that Rollcall reaches nothing else. */
export const isCutOff = ({ members, ownHost }: Truth): boolean =>
  members.some(({ name, isPartitioned }) => isPartitioned && name === ownHost?.member);

/** A simulated or real cluster. Its promises can take time on the run's clock. */
export type TestedCluster = {
  /** Returns the function that undoes the step, or null if the step is not possible now. */
  apply(step: ClusterStep): Promise<(() => Promise<void>) | null>;
  /** Ends all faults, restores all members and starts every instance that no user stopped. */
  repair(): Promise<void>;
  truth(): Truth;
};
