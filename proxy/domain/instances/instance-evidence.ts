/** What the states of the instances pass to the problem tracker. It is not published. */
import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { Instance } from '../../wire/instance.ts';
import type { ProblemEnd, ProblemRecord } from '../../wire/problem.ts';
import type { ClusterSnapshot, Since } from '../../wire/snapshot.ts';
import type { Reboot } from '../members/reboot.ts';
import type { SensorReadings } from '../problems/sensed.ts';

export type InstanceProblemEnd = { outcome: ProblemEnd['outcome']; at?: Since; afterMs?: number };

/** The instances that a member ran when it became unreachable. `params` are those of `workload-down`. */
export type Workload = { since: Since; params: ProblemRecord['params']; end?: InstanceProblemEnd };

export type InstanceEvidence = {
  /** How problems ended since the previous snapshot, by `instanceId`. */
  ends: ReadonlyMap<string, InstanceProblemEnd>;
  /** The `instanceId` of each instance that has a problem and cannot be read now. */
  hidden: ReadonlySet<string>;
  /** The names of the watched instances that have not been read for too long. */
  unread: readonly string[];
  /** By member. Null until the instances have been listed. */
  workloads: ReadonlyMap<string, Workload> | null;
};

export type ObservedSnapshot = ClusterSnapshot & {
  instanceEvidence?: InstanceEvidence;
  /** Looks up an instance in the current list. */
  findInstance?: (instance: InstanceRef) => Pick<Instance, 'type' | 'pools'> | undefined;
  reboots?: readonly Reboot[];
  readings?: SensorReadings;
};

export const MAX_LISTED_NAMES = 20;

export function namesIn({ params }: Pick<Workload, 'params'>, list: string): string[] {
  const names = params[list];
  return Array.isArray(names) ? names : [];
}

/** The count can exceed the number of names, because lists are capped. */
export const countOf = ({ params }: Pick<Workload, 'params'>, list: string): number =>
  Number(params[`${list}Count`] ?? 0);
