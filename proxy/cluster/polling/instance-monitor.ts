/** Connects the instance problem tracker to the polls and the publisher. */
import { type Clock, isWithin } from '../../util/clock.ts';
import type { MonitoringConfig } from '../../config/config.ts';
import type { ObservedSnapshot } from '../../domain/instances/instance-evidence.ts';
import { UNKNOWN, instanceId } from '../../domain/instances/instance.ts';
import type { LifecycleEvent } from '../../wire/event.ts';
import type { InstanceRef } from '../../wire/instance-problem.ts';
import type { ClusterSnapshot } from '../../wire/snapshot.ts';
import { createInstanceProblemTracker } from '../state/instance-problem-tracker.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { Operations } from '../state/operations.ts';
import type { ClusterPolls } from './cluster-polls.ts';
import { PUBLISH_DELAY_MS } from './snapshot-publisher.ts';

const MAX_CONCURRENT_READS = 4;
/** Responses are batched, because each publish compares all instances. */
const PUBLISH_READS_MS = 100;
/**
 * While a reachable member has Unknown instances, they are read again at these intervals. A daemon that has just
 * started accepts connections some time before it reports its instances.
 */
const RECOVERY_INTERVAL_MS = 2000;
const LATE_RECOVERY_INTERVAL_MS = 60_000;
const RECOVERY_MS = 120_000;
/** The remaining instances are left to the next round or the list. */
const MAX_RECOVERY_READS = 500;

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
  apply(snapshot: ClusterSnapshot): ObservedSnapshot;
};

export function createInstanceMonitor(deps: InstanceMonitorDeps): InstanceMonitor {
  const { first, details, operations, polls, publishWithin, clock, signal } = deps;
  const { instances } = details;
  /** These reads have their own queue, because a burst of events can delay the list for minutes. */
  const queue = new Map<string, InstanceRef>();
  let readers = 0;
  let recovery: { startedAtMs: number; triedAtMs: number } | null = null;
  let isRecovering = false;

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

  /** Reads single instances, because the slow responses of a starting daemon delay the next list. */
  const readUnknown = async (members: readonly string[]): Promise<void> => {
    isRecovering = true;
    const unread = new Set(members);
    const unknown = (instances.list() ?? []).filter(
      ({ status, location }) => status === UNKNOWN && unread.has(location),
    );
    const listReadAtMs = instances.readAtMs();
    for (const instance of unknown.slice(0, MAX_RECOVERY_READS)) {
      if (!unread.has(instance.location)) continue;
      const requestedAtMs = clock.nowMs();
      await polls().readInstance(instance);
      if (signal.aborted || instances.readAtMs() !== listReadAtMs) break;
      // After a failure, the member is not ready yet.
      if (instances.readAtMs(instance) < requestedAtMs) unread.delete(instance.location);
      else publishWithin(PUBLISH_DELAY_MS.event);
    }
    isRecovering = false;
  };

  const recover = (members: readonly string[]): void => {
    if (recovery === null) polls().refreshInstances();
    recovery ??= { startedAtMs: clock.nowMs(), triedAtMs: 0 };
    const isEarly = isWithin(clock, recovery.startedAtMs, RECOVERY_MS);
    const intervalMs = isEarly ? RECOVERY_INTERVAL_MS : LATE_RECOVERY_INTERVAL_MS;
    if (isRecovering || isWithin(clock, recovery.triedAtMs, intervalMs)) return;
    recovery.triedAtMs = clock.nowMs();
    void readUnknown(members);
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
      const outdated = instances.outdatedMembers();
      if (outdated.length === 0) recovery = null;
      else recover(outdated);
    },
    apply: (snapshot) => ({
      ...tracker.apply(snapshot, polls().instancesRequestedAtMs() !== null),
      findInstance: instances.lastReading,
    }),
  };
}
