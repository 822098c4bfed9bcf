import { certificates, certificateChanged, groupsFailing, clusterUnreadable } from './cluster.ts';
import { allOffline, databaseDown, failureDomain, leaderChanged, noLeader } from './database.ts';
import {
  downForMaintenance,
  evacuatedAtShutdown,
  evacuatedTooLong,
  evacuationIncomplete,
  maintenanceRunning,
  runFailedToRestore,
} from './maintenance.ts';
import {
  unusualStatus,
  inMaintenance,
  mixedVersions,
  noRoute,
  offline,
  offlineButResponding,
  unreachableInMaintenance,
  unreachableButOnline,
  unreachableWithoutStatus,
  slow,
  unprobed,
  unexpectedResponse,
} from './members.ts';
import { assessQuorum } from '../quorum.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { Reason } from '../../wire/verdict.ts';
import { fullMemory, fullPools } from './capacity.ts';
import { instanceProblems } from './instances.ts';
import { type FormatTime, type VerdictRule, type Situation, situationOf } from './situation.ts';
import { checkingResources, unavailableResources } from './unavailable.ts';
import { upgrading } from './upgrade.ts';
import { fewVoters } from './voters.ts';

/** The order matters: problems of the same severity are listed in the order of these rules. */
export const RULES: readonly VerdictRule[] = [
  maintenanceRunning,
  downForMaintenance,
  databaseDown,
  clusterUnreadable,
  certificateChanged,
  allOffline,
  upgrading,
  offline,
  offlineButResponding,
  unreachableButOnline,
  unreachableInMaintenance,
  unreachableWithoutStatus,
  unexpectedResponse,
  unprobed,
  unusualStatus,
  unavailableResources,
  checkingResources,
  evacuationIncomplete,
  runFailedToRestore,
  evacuatedAtShutdown,
  evacuatedTooLong,
  noLeader,
  fewVoters,
  instanceProblems,
  fullPools,
  fullMemory,
  certificates,
  failureDomain,
  slow,
  inMaintenance,
  noRoute,
  leaderChanged,
  mixedVersions,
  groupsFailing,
];

export type RuleResults = { scene: Situation; reasons: readonly Reason[] };

/** `nowMs` is on the proxy's clock. Times in sentences are in UTC unless `formatTime` is given. */
export function findReasons(snapshot: ClusterSnapshot, nowMs: number, formatTime?: FormatTime): RuleResults {
  const scene = situationOf(snapshot, assessQuorum(snapshot, nowMs), nowMs, formatTime);
  return { scene, reasons: RULES.flatMap((rule) => rule(scene)) };
}
