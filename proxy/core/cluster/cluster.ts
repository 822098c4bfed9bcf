/** The interfaces of the runtime object for one cluster. */

import type { ClusterConfig } from '../config/config.ts';
import type { WatchChoice } from '../domain/instances/watch-choices.ts';
import type { RunOutcome } from '../domain/maintenance/maintenance-history.ts';
import type { HistoryReader } from '../history/history.ts';
import type { RequestResult } from '../lxd/client.ts';
import type { UserKeys } from '../lxd/user-keys.ts';
import type { ActionRun } from '../wire/action.ts';
import type { ClusterView } from '../wire/delta.ts';
import type { LiveIncident } from '../wire/incident.ts';
import type { MaintenanceSummary } from '../wire/maintenance-summary.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import type { ActionCalls, ClusterCalls } from './calls.ts';
import type { CephState } from './ceph/collections.ts';
import type { EventFrames, RecentFrames } from './event-frames.ts';
import type { MemberDetails, SharedDetail } from './state/member-details.ts';
import type { OwnHostLocator } from './state/own-host.ts';

/** The interface that features use to read a cluster's state and send it requests. */
export type Cluster = Pick<ClusterCalls, 'get'> & {
  key: string;
  labels(): ClusterConfig['labels'];
  /** The configured options, with the operators' choices in `watch`. */
  monitoring(): ClusterConfig['monitoring'];
  userKeys(): UserKeys;
  /** Client for write requests, using the actions certificate. Null if none is configured. */
  actor(): ActionCalls | null;
  /** Publishes these action runs in the cluster's snapshot. */
  showActions(runs: readonly ActionRun[]): void;
  /** Publishes the open incident, or null for none, the silences and the out-of-service members in the cluster's snapshot. */
  showIncident(incident: LiveIncident | null, silenced?: Pick<ClusterSnapshot, 'parked' | 'silences'>): void;
  /** Publishes the active rolling maintenance run in the cluster's snapshot. Null removes it. */
  showMaintenance(run: MaintenanceSummary | null): void;
  /**
   * Publishes a finished run, so that it is recorded in history and announced once. Every proxy calls it, also
   * after a restart. Active runs and runs older than the published one are ignored.
   */
  showMaintenanceEnd(run: RunOutcome): void;
  /** Dismisses the instance problems and the disruptions with these values of `problemId` or `disruptionId`. */
  dismissProblems(dismissals: readonly { problem: string; by: string | null }[]): void;
  /** Replaces the operators' choices of watched instances. */
  setWatchChoices(choices: readonly WatchChoice[]): void;
  view(): ClusterView;
  /** Per-member data, such as hardware and instances, that `view()` does not include. */
  members: MemberDetails;
  /** What Ceph's managers have reported. Null before the first request. */
  ceph(): CephState | null;
  findOwnHost: OwnHostLocator['find'];
  history: HistoryReader;
  events: EventFrames;
  /** Request counts since startup, by result. */
  requests(): ReadonlyMap<RequestResult, number>;
};

/** One section of a cluster's current state, which the polling proxy sends to the other proxies. */
export type SharedPart =
  | { kind: 'view'; value: ClusterView }
  | { kind: 'events'; value: RecentFrames }
  | { kind: 'ceph'; value: CephState }
  | SharedDetail;

export type ManagedCluster = Cluster & {
  config(): ClusterConfig;
  start(): void;
  /**
   * Starts polling and recording in place of another proxy. Resumes from the stored history if `canRead` is
   * true.
   */
  takeOver(run: string, canRead: boolean): Promise<void>;
  /** Stops polling and recording, because another proxy has taken over. */
  follow(): void;
  /** Polls without recording. Used when the state shared by the leading proxy cannot be parsed. */
  pollWithoutRecording(): void;
  /**
   * Returns the current state for other proxies. An unchanged section has the same `value` object on every
   * call.
   */
  share(): Iterable<SharedPart>;
  applyShared(part: SharedPart): void;
  /** Resolves when the published changes are written to history, or after a timeout. */
  recorded(): Promise<void>;
  /** Switches to the certificates and pin of this configuration. */
  use(config: ClusterConfig): void;
  /** Applies the options that do not affect connections. */
  setOptions(options: Pick<ClusterConfig, 'labels' | 'monitoring'>): void;
  /** Shifts existing timestamps and restarts polling after the system clock jumped by `byMs`. */
  onClockJump(byMs: number): void;
  /** Flushes pending history writes and records nothing more, so that a successor can read the stored state. */
  stopRecording(): Promise<void>;
  /** Stops polling and flushes pending history writes. The last state remains readable. */
  stop(): Promise<void>;
  /** Closes the connections. Call it after the last request has finished. */
  close(): Promise<void>;
  /** Stops polling, closes the connections and discards the current state. History stays in the store. */
  remove(): Promise<void>;
};
