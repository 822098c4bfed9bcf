/** Connects the instance problem tracker to the polls and the publisher. */
import { type Clock, isWithin } from '../../clock.ts';
import type { MonitoringConfig } from '../../config/config.ts';
import { instanceId } from '../../domain/instance.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { createInstanceProblemTracker } from '../state/instance-problem-tracker.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { Operations } from '../state/operations.ts';
import type { ClusterPolls } from './cluster-polls.ts';

const MAX_CONCURRENT_READS = 4;
/** Responses are batched, because each publish compares all instances. */
const PUBLISH_READS_MS = 100;
/** The delay before the list is fetched again while a reachable member has Unknown instances. It doubles. */
const FIRST_REFRESH_MS = 2000;
const MAX_REFRESH_MS = 60_000;

export type InstanceMonitorDeps = {
  first: ClusterSnapshot;
  details: MemberDetails;
  operations: Operations;
  polls(): Pick<ClusterPolls, 'readInstance' | 'refreshInstances' | 'instancesRequestedAtMs'>;
  monitoring?: (() => MonitoringConfig | undefined) | undefined;
  dismissed?: (() => ReadonlySet<string>) | undefined;
  publishWithin(ms: number): void;
  clock: Clock;
  signal: AbortSignal;
};

export type InstanceMonitor = {
  onEvent(event: LifecycleEvent): void;
  /** Updates which instances are Unknown. Call it before the instances are counted. */
  onMembers(snapshot: ClusterSnapshot): void;
  /** Returns the snapshot with `instanceProblems`. */
  apply(snapshot: ClusterSnapshot): ClusterSnapshot;
};

export function createInstanceMonitor(deps: InstanceMonitorDeps): InstanceMonitor {
  const { first, details, operations, polls, publishWithin, clock, signal } = deps;
  const { instances } = details;
  /** These reads have their own queue, because a burst of events can delay the list for minutes. */
  const queue = new Map<string, InstanceRef>();
  let readers = 0;
  let refresh: { atMs: number; pauseMs: number } | null = null;

  const readQueued = async (): Promise<void> => {
    readers += 1;
    for (const [id, instance] of queue) {
      queue.delete(id);
      await polls().readInstance(instance);
      if (signal.aborted) return;
      publishWithin(PUBLISH_READS_MS);
    }
    readers -= 1;
  };

  const tracker = createInstanceProblemTracker({
    first,
    instances,
    watch: () => deps.monitoring?.()?.watch,
    dismissed: () => deps.dismissed?.() ?? new Set(),
    lastOomKillAtMs: details.usage.lastOomKillAtMs,
    read(refs) {
      for (const ref of refs) queue.set(instanceId(ref), ref);
      for (let free = MAX_CONCURRENT_READS - readers; free > 0; free -= 1) void readQueued();
    },
    publishWithin,
  });

  return {
    onEvent: (event) => tracker.onEvent(event, () => operations.list(clock.nowMs()), clock.nowMs()),
    onMembers({ members, parts }) {
      // Until the first member list arrives, the members are those from history.
      if (parts.members.status === 'pending') return;
      instances.setMembers(members);
      if (!instances.isOutdated()) refresh = null;
      else if (refresh === null || !isWithin(clock, refresh.atMs, refresh.pauseMs)) {
        const pauseMs = refresh === null ? FIRST_REFRESH_MS : Math.min(MAX_REFRESH_MS, 2 * refresh.pauseMs);
        refresh = { atMs: clock.nowMs(), pauseMs };
        polls().refreshInstances();
      }
    },
    apply: (snapshot) => tracker.apply(snapshot, polls().instancesRequestedAtMs() !== null),
  };
}
