import { certificates, changedUnderneath, groupsFailing, outOfReach } from './cluster.ts';
import { allOffline, databaseDown, failureDomain, fewVoters, leaderChanged, noLeader } from './database.ts';
import { downForMaintenance, evacuationIncomplete, maintenanceRunning } from './maintenance.ts';
import {
  attention,
  inMaintenance,
  mixedVersions,
  notReachable,
  offline,
  offlineYetAnswering,
  silentInMaintenance,
  silentThoughListed,
  silentUnlisted,
  slow,
  unprobed,
  wrongAnswer,
} from './members.ts';
import { assessQuorum } from '../quorum.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import type { Reason } from '../../wire/verdict.ts';
import { fullMemory, fullPools } from './room.ts';
import { type Rule, type Situation, situationOf } from './situation.ts';
import { upgrading } from './upgrade.ts';

/** Order matters: among reasons of the same level, those from earlier rules are listed first. */
export const RULES: readonly Rule[] = [
  maintenanceRunning,
  downForMaintenance,
  databaseDown,
  outOfReach,
  changedUnderneath,
  allOffline,
  upgrading,
  offline,
  offlineYetAnswering,
  silentThoughListed,
  silentInMaintenance,
  silentUnlisted,
  wrongAnswer,
  unprobed,
  attention,
  evacuationIncomplete,
  noLeader,
  fewVoters,
  fullPools,
  fullMemory,
  certificates,
  failureDomain,
  slow,
  inMaintenance,
  notReachable,
  leaderChanged,
  mixedVersions,
  groupsFailing,
];

export type Found = { scene: Situation; reasons: readonly Reason[] };

/** `nowMs` is on the proxy's clock. */
export function findReasons(snapshot: ClusterSnapshot, nowMs: number): Found {
  const scene = situationOf(snapshot, assessQuorum(snapshot, nowMs), nowMs);
  return { scene, reasons: RULES.flatMap((rule) => rule(scene)) };
}
