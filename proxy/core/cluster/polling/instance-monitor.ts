/** Connects the states of the instances to the polls and the publisher. */

import type { MonitoringConfig } from '#core/config/config.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { UNKNOWN, instanceId } from '#core/domain/instances/instance.ts';
import { type Clock, isWithin } from '#core/util/clock.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { MemberDetails } from '../state/member-details.ts';
import type { Operations } from '../state/operations.ts';
import {
  type InstanceStates,
  type WantedReading,
  trackInstanceStates,
} from '../transitions/instance-tracker.ts';
import type { ReadStartError } from '../transitions/start-logs.ts';
import type { ClusterPolls } from './cluster-polls.ts';
import { PUBLISH_DELAY_MS } from './snapshot-publisher.ts';

const MAX_CONCURRENT_READS = 4;
/** Retries become less frequent, because an instance can be unreadable or in transition for a long time. */
const RETRY_MS = { min: 1000, max: 30_000 };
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
  polls(): Pick<ClusterPolls, 'readInstance' | 'refreshUnknown' | 'instancesRequestedAtMs'>;
  readStartError: ReadStartError;
  monitoring?: (() => MonitoringConfig | undefined) | undefined;
  publishWithin(ms: number): void;
  clock: Clock;
  signal: AbortSignal;
};

export type InstanceMonitor = {
  states: InstanceStates;
  onEvent(event: LifecycleEvent): void;
  /** Updates which instances are Unknown. Call it before the instances are counted. */
  markUnknown(snapshot: ClusterSnapshot): ClusterSnapshot;
};

export function createInstanceMonitor(deps: InstanceMonitorDeps): InstanceMonitor {
  const { first, details, operations, polls, publishWithin, clock, signal } = deps;
  const { instances } = details;
  /** These reads have their own queue, because a burst of events can delay the list for minutes. */
  const queue = new Map<string, InstanceRef>();
  /** When each instance that is still wanted was last requested. */
  let requestedAtMsById = new Map<string, number>();
  const inFlight = new Set<string>();
  let recovery: { startedAtMs: number; triedAtMs: number } | null = null;
  let isRecovering = false;

  const readQueued = async (): Promise<void> => {
    for (const [id, instance] of queue) {
      queue.delete(id);
      inFlight.add(id);
      await polls().readInstance(instance);
      inFlight.delete(id);
      if (signal.aborted) return;
      publishWithin(PUBLISH_READS_MS);
    }
  };

  /** Reads single instances, because the slow responses of a starting daemon delay the next list. */
  const readUnknown = async (members: readonly string[]): Promise<void> => {
    isRecovering = true;
    const unread = new Set(members);
    // The instances that a list has omitted are read with the next one, within its limits.
    const unknown = (instances.list() ?? []).filter(
      (each) =>
        each.status === UNKNOWN && unread.has(each.location) && !instances.omitted().has(instanceId(each)),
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
    if (recovery === null) polls().refreshUnknown();
    recovery ??= { startedAtMs: clock.nowMs(), triedAtMs: 0 };
    const isEarly = isWithin(clock, recovery.startedAtMs, RECOVERY_MS);
    const intervalMs = isEarly ? RECOVERY_INTERVAL_MS : LATE_RECOVERY_INTERVAL_MS;
    if (isRecovering || isWithin(clock, recovery.triedAtMs, intervalMs)) return;
    recovery.triedAtMs = clock.nowMs();
    void readUnknown(members);
  };

  const watch = (): MonitoringConfig['watch'] => deps.monitoring?.()?.watch;
  const priorityOf = (ref: InstanceRef): number => {
    const instance = instances.lastReading(ref);
    return Number(instance !== undefined && isWatched(instance, watch()));
  };

  const read = (wanted: readonly WantedReading[]): void => {
    const [nowMs, before] = [clock.nowMs(), requestedAtMsById];
    requestedAtMsById = new Map();
    const due: InstanceRef[] = [];
    for (const { instance, fromMs } of wanted) {
      const id = instanceId(instance);
      const lastMs = before.get(id) ?? -Infinity;
      const pauseMs = Math.min(RETRY_MS.max, Math.max(RETRY_MS.min, (nowMs - fromMs) / 4));
      const isDue = nowMs >= Math.max(fromMs, lastMs + pauseMs) && !inFlight.has(id);
      requestedAtMsById.set(id, isDue ? nowMs : lastMs);
      if (isDue) due.push(instance);
      else if (nowMs < fromMs) publishWithin(Math.min(fromMs - nowMs, RETRY_MS.max));
    }
    for (const ref of due.toSorted((a, b) => priorityOf(b) - priorityOf(a))) queue.set(instanceId(ref), ref);
    for (let free = MAX_CONCURRENT_READS - inFlight.size; free > 0; free -= 1) void readQueued();
  };

  const isListed = (): boolean => polls().instancesRequestedAtMs() !== null;
  const states = trackInstanceStates({
    first,
    instances,
    isListed,
    now: clock.nowMs,
    operations: operations.all,
    read,
    async readStartError(instance) {
      const error = await deps.readStartError(instance);
      if (!signal.aborted) publishWithin(PUBLISH_READS_MS);
      return error;
    },
  });

  return {
    onEvent: (event) => states.onEvent(event, clock.nowMs()),
    states,
    markUnknown(snapshot) {
      // Until the first member list arrives, the members are those from history.
      if (snapshot.parts.members.status === 'pending') return snapshot;
      instances.setMembers(snapshot.members);
      const outdated = instances.outdatedMembers();
      if (outdated.length === 0) recovery = null;
      else recover(outdated);
      return snapshot;
    },
  };
}
