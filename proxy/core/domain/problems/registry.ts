/** Every kind of problem. Problems of the same level are listed in this order. */

import type { ReasonCode } from '#core/wire/verdict.ts';
import type { ProblemKind } from './kind.ts';
import {
  groupsFailing,
  listFailing,
  notClustered,
  notTrusted,
  unreachable,
  waiting,
} from './kinds/access.ts';
import { addressLost } from './kinds/addresses.ts';
import { backupFailed } from './kinds/backups.ts';
import { memoryFull, poolFull } from './kinds/capacity.ts';
import { cephHealth } from './kinds/ceph-health.ts';
import { certificateExpiring, certificateMismatch } from './kinds/certificates.ts';
import { checkFailing } from './kinds/check-failing.ts';
import { clientExpiring } from './kinds/clients.ts';
import { clockSkew } from './kinds/clock-skew.ts';
import {
  allOffline,
  cutOff,
  databaseSilent,
  electing,
  quorumLost,
  quorumRecovering,
} from './kinds/database.ts';
import { instanceDiskFull, instanceMemoryFull, oomKills } from './kinds/instance-usage.ts';
import {
  instanceError,
  instanceFrozen,
  instanceNotRestarted,
  instanceRestartLoop,
  instanceStopped,
} from './kinds/instances.ts';
import {
  checkingResources,
  evacuatedSilent,
  offline,
  offlineYetAnswering,
  silent,
  shuttingDown,
  wrongAnswer,
} from './kinds/member-outage.ts';
import { notMonitored } from './kinds/not-monitored.ts';
import { operationStuck } from './kinds/operation-stuck.ts';
import { instancePaused } from './kinds/paused.ts';
import { downForMaintenance, evacuated, evacuating, restoring } from './kinds/planned-work.ts';
import { poolUnreadable } from './kinds/pool-unreadable.ts';
import { outOfReach, probeStale, slow } from './kinds/probes.ts';
import { clusterDown, rebooted } from './kinds/reboots.ts';
import { recording } from './kinds/recording.ts';
import { replicatorFailing } from './kinds/replicators.ts';
import { failureDomain, fewVoters, leaderChanged, noLeader } from './kinds/roles.ts';
import { snapshotOverdue } from './kinds/snapshots.ts';
import { networkUnavailable, poolUnavailable } from './kinds/unavailable.ts';
import {
  evacuatedAtShutdown,
  evacuatedTooLong,
  evacuationIncomplete,
  healed,
  maintenanceFailed,
} from './kinds/unfinished-work.ts';
import { unknownStatus } from './kinds/unknown-status.ts';
import { instancesUnreadable } from './kinds/unread-instances.ts';
import { blocked, mixedVersions } from './kinds/versions.ts';
import { workloadDown } from './kinds/workload.ts';

export const KINDS: Readonly<Record<ReasonCode, ProblemKind>> = {
  evacuating,
  restoring,
  'down-for-maintenance': downForMaintenance,
  'quorum-lost': quorumLost,
  'cut-off': cutOff,
  'database-silent': databaseSilent,
  'quorum-recovering': quorumRecovering,
  electing,
  waiting,
  unreachable,
  'not-trusted': notTrusted,
  'not-clustered': notClustered,
  'list-failing': listFailing,
  'certificate-mismatch': certificateMismatch,
  'all-offline': allOffline,
  'shutting-down': shuttingDown,
  offline,
  'offline-yet-answering': offlineYetAnswering,
  silent,
  'evacuated-silent': evacuatedSilent,
  'wrong-answer': wrongAnswer,
  'probe-stale': probeStale,
  blocked,
  'unknown-status': unknownStatus,
  'pool-unavailable': poolUnavailable,
  'network-unavailable': networkUnavailable,
  'pool-unreadable': poolUnreadable,
  'ceph-health': cephHealth,
  'checking-resources': checkingResources,
  'workload-down': workloadDown,
  'cluster-down': clusterDown,
  rebooted,
  healed,
  'evacuation-incomplete': evacuationIncomplete,
  'maintenance-failed': maintenanceFailed,
  'evacuated-at-shutdown': evacuatedAtShutdown,
  'evacuated-too-long': evacuatedTooLong,
  'no-leader': noLeader,
  'few-voters': fewVoters,
  'instance-stopped': instanceStopped,
  'instance-not-restarted': instanceNotRestarted,
  'instance-error': instanceError,
  'instance-frozen': instanceFrozen,
  'instance-restart-loop': instanceRestartLoop,
  'instances-unreadable': instancesUnreadable,
  'pool-full': poolFull,
  'memory-full': memoryFull,
  'oom-kills': oomKills,
  'instance-memory-full': instanceMemoryFull,
  'instance-disk-full': instanceDiskFull,
  'snapshot-overdue': snapshotOverdue,
  'instance-paused': instancePaused,
  'address-lost': addressLost,
  'backup-failed': backupFailed,
  'replicator-failing': replicatorFailing,
  'certificate-expiring': certificateExpiring,
  'client-expiring': clientExpiring,
  'check-failing': checkFailing,
  'operation-stuck': operationStuck,
  'clock-skew': clockSkew,
  'failure-domain': failureDomain,
  slow,
  evacuated,
  'out-of-reach': outOfReach,
  'leader-changed': leaderChanged,
  'mixed-versions': mixedVersions,
  'groups-failing': groupsFailing,
  'not-monitored': notMonitored,
  recording,
};

export const CODES: readonly ReasonCode[] = Object.keys(KINDS).filter(
  (code): code is ReasonCode => code in KINDS,
);
