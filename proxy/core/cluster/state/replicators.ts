/** The latest reading of a cluster's replicators. */

import type { ReplicatorReading } from '#core/domain/instances/replicator.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';

/** After a failure, `value` is the last list that was read. */
export type ReplicatorList = {
  state: 'pending' | 'ok' | 'refused' | 'unsupported' | 'failed';
  value: readonly ReplicatorReading[];
};

export type Replicators = { list: ReplicatorList };

export const createReplicators = (): Replicators => ({ list: { state: 'pending', value: [] } });

/** A successful run has copied every instance that its project had then. */
export function findReplica(
  { value }: ReplicatorList,
  { project, createdAtMs, arrivedAtMs = createdAtMs ?? Infinity }: MonitoredInstance,
): MonitoredInstance['replica'] {
  return value
    .flatMap(({ project: own, isStandby, link, copyAtMs: atMs, succeededAtMs }) =>
      own === project && !isStandby && atMs !== null && arrivedAtMs < atMs
        ? { link, atMs, finishedAtMs: succeededAtMs ?? atMs }
        : [],
    )
    .toSorted((a, b) => b.atMs - a.atMs)[0];
}
