/** Finds the replicators whose last run has failed, or that have missed their runs. */

import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import {
  type ReplicatorReading,
  hasMissedRuns,
  isOverdue,
  isWarningOf,
} from '#core/domain/instances/replicator.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { openWithCode } from '#core/domain/problems/record.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Replicators } from '../state/replicators.ts';
import type { Sensor } from './sensor.ts';

function symptomOf(replicator: ReplicatorReading, snapshot: ClusterSnapshot): Symptom[] {
  const { project, schedule, lastRunAtMs, lastRunStatus, copyAtMs, isStandby } = replicator;
  const { warnings, observedAtMs: nowMs } = snapshot;
  const id = qualifiedName(replicator);
  const open = openWithCode('replicator-failing', snapshot).find(({ params }) => params.id === id);
  const common = { subject: CLUSTER, level: 'notice' } as const;
  const params = { id, projects: [project], copyAtMs };
  if (isStandby) return [];
  if (lastRunStatus === 'Failed') {
    // The warning can be deleted on the server.
    const error =
      warnings.find((each) => isWarningOf(each, replicator))?.last_message ?? open?.params.error ?? null;
    return [{ ...common, params: { ...params, condition: 'failed', error }, isConfirmed: true }];
  }
  if (isOverdue(replicator, nowMs))
    return [{ ...common, params: { ...params, condition: 'overdue' }, isConfirmed: true }];
  // Only a success ends the problem. Neither the start of a run nor a restart of Rollcall does.
  const isAwaited =
    lastRunStatus === 'Running' ||
    (open?.params.condition === 'overdue' && hasMissedRuns(schedule, lastRunAtMs ?? 0, nowMs));
  return open && isAwaited ? [{ ...common, params: open.params, isConfirmed: false }] : [];
}

export const createReplicatorSensor =
  (replicators: Replicators): Sensor =>
  (snapshot) => {
    const { state, value } = replicators.list;
    if (state !== 'ok') {
      const isAwaited = state === 'pending' || state === 'failed';
      return { symptoms: [], recovery: () => (isAwaited ? 'unobserved' : { outcome: 'unmonitored' }) };
    }
    return {
      symptoms: value.flatMap((each) => symptomOf(each, snapshot)),
      recovery({ params }) {
        const replicator = value.find((each) => qualifiedName(each) === params.id);
        if (replicator === undefined) return { outcome: 'removed' };
        return replicator.copyAtMs === params.copyAtMs ? { outcome: 'unmonitored' } : RECOVERED;
      },
    };
  };
