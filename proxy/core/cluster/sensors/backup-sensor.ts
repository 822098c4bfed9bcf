/** Finds the watched instances whose latest known backup or export has failed. */

import { hasFailed, isBackup, isFinal } from '#core/domain/activity/operation.ts';
import { areInstancesLive } from '#core/domain/freshness.ts';
import { type Identity, indexByIdentity } from '#core/domain/instances/identity.ts';
import { hasSucceeded, instanceNamesOf } from '#core/domain/instances/instance-requests.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import type { Recovery } from '#core/domain/problems/finding.ts';
import { isOpenProblem } from '#core/domain/problems/record.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { isStreamed } from '../inspection/backups.ts';
import type { Instances } from '../state/instances.ts';
import type { Sensor } from './sensor.ts';

/** One full disk fails the backups of thousands of instances. */
const MAX_REPORTED = 100;
const CANCELLING = 104;

type FailedBackup = { instance: Identity; operation: string; error: string };

export type BackupSensorDeps = {
  operations(): readonly Operation[];
  instances: Pick<Instances, 'annotated' | 'lastKnown'>;
  /** Who dismissed a failure, by the ID of its operation. */
  dismissed(): ReadonlyMap<string, string | null>;
};

/**
 * A streamed export fails with this error if the client hangs up. A canceled export and a full disk at the client look
 * the same. On LXD, the error means a full disk on the member.
 */
const wasAbandoned = (backup: Operation, snapshot: ClusterSnapshot): boolean =>
  isStreamed(backup, snapshot) && backup.err.endsWith('io: read/write on closed pipe');

const refOf = ({ subject: { name, project = 'default' } }: Pick<ProblemRecord, 'subject'>): InstanceRef => ({
  project,
  name: name ?? '',
});

export function createBackupSensor({ operations, instances, dismissed }: BackupSensorDeps): Sensor {
  /** By `instanceId`. */
  const failures = new Map<string, FailedBackup>();
  /** A failure stays listed for longer than the success that follows it, so each result is applied only once. */
  const applied = new WeakSet<Operation>();
  /** LXD 6 continues a canceled backup, and then reports it as an ordinary success or failure. */
  let canceled = new Set<string>();
  let index: { list: readonly Instance[]; find: (instance: Identity) => Instance[] } | undefined;
  let hasResumed = false;

  const addFailure = (ref: InstanceRef, operation: string, error: string): void => {
    const id = instanceId(ref);
    const known = instances
      .lastKnown()
      .find(({ project, name }) => name === ref.name && project === ref.project);
    failures.set(id, { instance: known ?? { ...ref, createdAtMs: null }, operation, error });
  };

  const applyResults = (snapshot: ClusterSnapshot): void => {
    const backups = operations().filter(isBackup);
    canceled = new Set(
      backups.flatMap(({ id, status_code }) => (status_code === CANCELLING || canceled.has(id) ? id : [])),
    );
    const counts = (backup: Operation): boolean =>
      hasSucceeded(backup) ||
      (hasFailed(backup) && !canceled.has(backup.id) && !wasAbandoned(backup, snapshot));
    const latest = new Map<string, { ref: InstanceRef; backup: Operation }>();
    for (const backup of backups
      .filter(counts)
      .toSorted((a, b) => (a.updatedAtMs ?? 0) - (b.updatedAtMs ?? 0))) {
      const ref = { project: backup.project ?? 'default', name: instanceNamesOf(backup)[0] ?? '' };
      latest.set(instanceId(ref), { ref, backup });
    }
    for (const [id, { ref, backup }] of latest) {
      if (applied.has(backup)) continue;
      if (hasSucceeded(backup)) failures.delete(id);
      else addFailure(ref, backup.id, backup.err);
    }
    for (const backup of backups.filter(isFinal)) applied.add(backup);
  };

  /** Returns the instance under its current name. An imported backup has the same identity, but is another instance. */
  const locate = (
    id: string,
    { instance }: FailedBackup,
    list: readonly Instance[],
  ): Instance | undefined => {
    if (index?.list !== list) index = { list, find: indexByIdentity(list, (each) => each) };
    const same = index.find(instance);
    return (
      same.find((each) => instanceId(each) === id) ??
      same.find(({ formerly }) => formerly !== undefined && instanceId(formerly) === id)
    );
  };

  return (snapshot, { watch }) => {
    // The tracker discards the readings until then, and would miss why a failure has ended.
    if (snapshot.parts.members.status === 'pending') return { symptoms: [], recovery: () => 'unobserved' };
    const records = snapshot.problems?.filter(({ code }) => code === 'backup-failed') ?? [];
    if (!hasResumed)
      for (const record of records.filter(isOpenProblem))
        addFailure(refOf(record), record.params.operation ?? '', record.params.error ?? '');
    hasResumed = true;
    applyResults(snapshot);

    const { instances: poll } = snapshot.rings;
    const list = areInstancesLive(poll, snapshot.observedAtMs) ? instances.annotated() : null;
    const recorded = new Set(records.map(({ params }) => params.operation));
    const symptoms: Symptom[] = [];
    /** Why a failure has no symptom, by `instanceId`. */
    const reasons = new Map<string, Recovery>();
    for (const [id, failure] of Array.from(failures)) {
      const { operation, error } = failure;
      const end = (recovery: Recovery): void => {
        reasons.set(id, recovery);
        failures.delete(id);
      };
      const found = list === null ? undefined : locate(id, failure, list);
      if (dismissed().has(operation))
        end({ outcome: 'dismissed', params: { operation, error, by: dismissed().get(operation) ?? null } });
      else if (poll.status === 'refused') end({ outcome: 'unmonitored' });
      else if (list === null) reasons.set(id, 'unobserved');
      else if (found === undefined) {
        end({ outcome: 'removed' });
        // A rename or move takes the instance off the list for a moment, so wait as long as its record is kept.
        if (recorded.has(operation)) failures.set(id, failure);
      } else if (!isWatched(found, watch)) end({ outcome: 'unmonitored' });
      else {
        const { project, name, location: member } = found;
        if (instanceId(found) !== id) end({ outcome: 'superseded' });
        failures.set(instanceId(found), { ...failure, instance: found });
        symptoms.push({
          subject: { kind: 'instance', name, project, member },
          level: 'notice',
          params: { operation, error },
          isConfirmed: symptoms.length < MAX_REPORTED,
        });
      }
    }
    return { symptoms, recovery: (problem) => reasons.get(instanceId(refOf(problem))) ?? RECOVERED };
  };
}
