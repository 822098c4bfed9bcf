/** What the states of the instances pass to the problem tracker. It is not published. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ProblemEnd, ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Since } from '#core/wire/snapshot.ts';
import type { Reboot } from '../members/reboot.ts';
import type { SensorReadings } from '../problems/sensor-reading.ts';
import type { RisesOf } from '../resources/named-user.ts';

/** `by` is who started the instance or dismissed its problem. */
export type InstanceProblemEnd = {
  outcome: ProblemEnd['outcome'];
  at?: Since;
  afterMs?: number;
  by?: string;
};

/** The instances that a member ran when it became unreachable. `params` are those of `workload-down`. */
export type Workload = { since: Since; params: ProblemRecord['params']; end?: InstanceProblemEnd };

export type InstanceEvidence = {
  /** How problems ended since the previous snapshot, by `instanceId`. */
  ends: ReadonlyMap<string, InstanceProblemEnd>;
  /** The `instanceId` of each instance that has a problem and cannot be read now. */
  hidden: ReadonlySet<string>;
  /** When each instance that has just rebooted from inside stopped for that, by `instanceId`. */
  guestReboots: ReadonlyMap<string, number>;
  /** The instances whose stop is being judged: their members, by `instanceId`. */
  undecided: ReadonlyMap<string, string>;
  /** The names of the watched instances that have not been read for too long. */
  unread: readonly string[];
  /** The names of the instances that would be unread, or awaited after an outage, if they were watched. */
  unwatched?: ReadonlySet<string>;
  /** Counts the interrupted instances of a member that has no workload, because none of them must come back. */
  countUnawaited?(member: string): number;
  /** Returns the names of the watched instances that the member's evacuation has stopped. */
  leftStopped?(member: string): string[];
  /** Returns the names of the instances that were running when they were last read, and must come back. */
  lastRunning?(): string[];
  /** By member. Null until the instances have been listed. */
  workloads: ReadonlyMap<string, Workload> | null;
};

/** The parameters of an outage that ended with its member's removal. The count includes stopped instances. */
export type Removal = { by?: string; lostCount?: number };

export type ObservedSnapshot = ClusterSnapshot & {
  instanceEvidence?: InstanceEvidence;
  /** Looks up an instance in the current list. */
  findInstance?: (
    instance: InstanceRef,
  ) => Pick<MonitoredInstance, 'type' | 'pools' | 'placement'> | undefined;
  reboots?: readonly Reboot[];
  /** By the name of a member that has just left. */
  removals?: ReadonlyMap<string, Removal>;
  readings?: SensorReadings;
  risesOf?: RisesOf;
  vanishedOperations?: ClusterSnapshot['operations'];
};
