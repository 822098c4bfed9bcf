/**
 * Follows each member's evacuation or restore and adds it to the member. History stores members, so `?at=` and a restarted
 * Rollcall show the same state as the live view did.
 */

import { actorOf } from '#core/domain/activity/operator.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { UNKNOWN } from '#core/domain/instances/instance.ts';
import { isInService } from '#core/domain/members/member-status.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import { CLOCK_SKEW_MS } from '#core/domain/server-timings.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { type Baseline, baselineOf, isActive, progressOf } from './maintenance-progress.ts';
import {
  type MaintenanceReport,
  reportOfOperation,
  reportOfRun,
  reportOfStatus,
  resultOfStatus,
} from './maintenance-sources.ts';

/** How long a finished evacuation or restore is still shown on a member that is Online. */
const RETENTION_MS = 10_000;

const STEP_EVENT = /^instance-(?:started|stopped|shutdown|restarted|migrated|deleted|renamed)$/;
const END_EVENT = /^cluster-member-(?:evacuated|restored)$/;

export type MaintenanceInput = {
  snapshot: ClusterSnapshot;
  runs: readonly ActionRun[];
  instances: readonly Instance[] | null;
  instancesRequestedAtMs: number | null;
};

export type MaintenanceTracker = {
  /** Returns the snapshot with `maintenance` and `leftRunning` set on its members. */
  apply(input: MaintenanceInput): ClusterSnapshot;
  /** Sets `maintenanceOf` on an event that belongs to an evacuation or restore. Call it after `apply`. */
  attribute(event: LifecycleEvent): LifecycleEvent;
};

export type MaintenanceTrackerDeps = {
  /** The members as history last recorded them. */
  members: readonly Member[];
  refreshMembers(): void;
  /** `soon` respects the limit on the cost of lists. */
  refreshInstances(when: 'now' | 'soon'): void;
};

type Tracked = {
  name: string;
  record?: Maintenance | undefined;
  baseline?: Baseline | undefined;
  /**
   * When the sources stopped reporting the maintenance as running. An operation's `updated_at` is not used,
   * because it can be earlier than the end.
   */
  idleSinceMs?: number | undefined;
  leftRunning?: number | undefined;
  /** When `leftRunning` last changed. */
  changedAtMs?: number;
  /** Whether the server showed the work in the member's status, as Incus 7 does. */
  hasOwnStatus?: boolean;
};

export function createMaintenanceTracker(deps: MaintenanceTrackerDeps): MaintenanceTracker {
  /** Keyed by member URL, which does not change when the member is renamed. */
  let tracked = new Map<string, Tracked>(
    deps.members.map(({ url, server_name: name, maintenance: record, leftRunning }) => [
      url,
      { name, record, leftRunning },
    ]),
  );
  /** IDs of the reports that have already been assigned to an evacuation or restore. */
  let handled = new Set<string>();
  /**
   * The instance list from the previous call. By the time an operation is first seen, it may already have
   * moved an instance.
   */
  let earlierInstances: readonly Instance[] | null = null;

  const start = (entry: Tracked, reports: readonly MaintenanceReport[], snapshot: ClusterSnapshot): void => {
    const fresh = reports.filter(
      ({ id, state, endedAtMs }) =>
        !handled.has(id) && (state === 'running' || (endedAtMs ?? 0) >= snapshot.watchedSinceMs),
    );
    const [report] = fresh;
    // A pending request only names the user of work that another source reports.
    if (report === undefined || fresh.every(({ isPending }) => isPending)) return;
    const { member, isPending: _isPending, ...record } = report;
    entry.record = { ...record, state: 'running', endedAtMs: null, error: null, progress: null };
    entry.hasOwnStatus = false;
    const instances = record.startedAtMs >= snapshot.watchedSinceMs ? earlierInstances : null;
    entry.baseline = instances === null ? undefined : baselineOf(record.kind, member, instances);
  };

  const advance = (
    entry: Tracked,
    record: Maintenance,
    member: Member,
    reports: readonly MaintenanceReport[],
    { snapshot, instances }: MaintenanceInput,
  ): Maintenance => {
    const { rings: slowPolls, parts, observedAtMs: nowMs } = snapshot;
    const own = reportsFor(record, reports, handled);
    for (const { id } of own) handled.add(id);
    entry.hasOwnStatus ||= reportOfStatus(member) !== null;
    const isLive =
      slowPolls.instances.status === 'ok' &&
      slowPolls.events.status === 'ok' &&
      slowPolls.events.failure === null;
    const next: Maintenance = {
      ...record,
      operation: own.find((each) => each.operation !== null)?.operation ?? record.operation,
      by: record.by ?? own.find((each) => each.by !== null)?.by ?? null,
      progress:
        isLive && instances !== null && entry.baseline !== undefined
          ? progressOf(record.kind, member.server_name, entry.baseline, instances)
          : null,
    };
    // After a restart, the operation may be running although it has not been read yet.
    if (
      own.some(({ state }) => state === 'running') ||
      (own.length === 0 && slowPolls.operations.status === 'pending')
    ) {
      entry.idleSinceMs = undefined;
      return next;
    }
    if (entry.idleSinceMs === undefined) deps.refreshMembers();
    entry.idleSinceMs ??= nowMs;
    // Wait for a member list that was fetched after the operation ended. A failed evacuation may have set the
    // member Online again.
    if ((parts.members.observedAtMs ?? 0) <= entry.idleSinceMs) return next;
    deps.refreshInstances('now');
    const result = own.find(({ state }) => state !== 'unknown');
    const endedAtMs = entry.idleSinceMs;
    entry.idleSinceMs = undefined;
    // An operation that has disappeared with its member did not report a success, whatever the status has become.
    const isLost = next.operation !== null && member.probe.state === 'silent' && member.probe.since.witnessed;
    const state =
      result?.state ??
      (entry.hasOwnStatus && !isLost ? resultOfStatus(record.kind, member, snapshot.cluster) : 'unknown');
    return { ...next, state, error: result?.error ?? null, endedAtMs };
  };

  const update = (
    entry: Tracked,
    member: Member,
    reports: readonly MaintenanceReport[],
    input: MaintenanceInput,
  ): void => {
    const { snapshot } = input;
    if (entry.record?.state !== 'running') start(entry, reports, snapshot);
    const { record } = entry;
    if (record?.state === 'running') {
      const next = advance(entry, record, member, reports, input);
      if (!jsonEqual(next, record)) entry.record = next;
    } else if (
      isInService(member.status) &&
      snapshot.observedAtMs - (record?.endedAtMs ?? 0) > RETENTION_MS
    ) {
      entry.record = undefined;
    }
    const { observedAtMs: nowMs } = snapshot;
    const leftRunning = countLeftRunning(entry, member, input);
    if (leftRunning !== entry.leftRunning) entry.changedAtMs = nowMs;
    entry.leftRunning = leftRunning;
    // Without an operation, this count is the only sign of progress, and the events that update it can be lost.
    const mayBeWorking = entry.record === undefined && nowMs - (entry.changedAtMs ?? 0) < GRACE_MS.start;
    if (leftRunning && mayBeWorking && nowMs - (input.instancesRequestedAtMs ?? nowMs) > GRACE_MS.lateEvent)
      deps.refreshInstances('soon');
  };

  return {
    apply(input) {
      const { snapshot, runs } = input;
      const reports = [
        ...runs.map(reportOfRun),
        ...snapshot.operations.map((operation) => reportOfOperation(operation, snapshot.observedAtMs)),
        ...snapshot.members.map(reportOfStatus),
      ].filter((report) => report !== null);
      const byMember = Map.groupBy(reports, ({ member }) => member);
      const before = tracked;
      tracked = new Map();
      const members = snapshot.members.map((member) => {
        const { url, server_name: name, status } = member;
        const own = byMember.get(name);
        if (own === undefined && status !== 'Evacuated' && !before.has(url)) return withTracked(member);
        const entry = { ...before.get(url), name };
        if (snapshot.parts.members.status !== 'pending') update(entry, member, own ?? [], input);
        if (entry.record !== undefined || entry.leftRunning !== undefined) tracked.set(url, entry);
        return withTracked(member, entry);
      });
      handled = new Set(reports.map(({ id }) => id).filter((id) => handled.has(id)));
      earlierInstances = input.instances;
      return { ...snapshot, members };
    },
    attribute(event) {
      const owner = [...tracked.values()].find((entry) => isPartOf(entry, event));
      if (owner === undefined) return event;
      // The operations of Incus have no requestor, but the event at their end has.
      if (owner.record?.by === null && END_EVENT.test(event.action))
        owner.record = { ...owner.record, by: actorOf(event) };
      return { ...event, maintenanceOf: owner.name };
    },
  };
}

/** The reports that describe the running `record`, the most reliable first. */
function reportsFor(
  record: Maintenance,
  reports: readonly MaintenanceReport[],
  handled: ReadonlySet<string>,
): MaintenanceReport[] {
  const run = reports.find(({ id, operation }) => id === record.id && id !== operation);
  const own = reports.filter(({ id, kind, state, operation, startedAtMs }) => {
    if (id === record.id || (operation !== null && operation === record.operation)) return true;
    const isNew = !handled.has(id) && startedAtMs >= record.startedAtMs - CLOCK_SKEW_MS;
    // A retry is a single action that consists of a restore followed by an evacuation.
    if (run?.state === 'running') return isNew || state === 'running';
    if (kind !== record.kind) return false;
    return operation === null
      ? state === 'running'
      : record.operation === null && (isNew || state === 'running');
  });
  // If the action has ended, an operation that still appears to be running has lost its final event.
  const isRunOver = run?.state === 'done' || run?.state === 'failed';
  return own.map((report) =>
    isRunOver && report.state === 'running' ? { ...report, state: 'unknown' } : report,
  );
}

/**
 * Counts the instances still running on an evacuated member. Returns undefined unless the instances were
 * listed after the evacuation ended.
 */
function countLeftRunning(
  { record, leftRunning }: Tracked,
  { server_name: name, status, statusSince }: Member,
  { snapshot, instances, instancesRequestedAtMs }: MaintenanceInput,
): number | undefined {
  if (status !== 'Evacuated' || record?.state === 'running') return undefined;
  const { rings: slowPolls, watchedSinceMs } = snapshot;
  if (slowPolls.instances.status === 'refused') return undefined;
  const endedAtMs = Math.max(
    record?.endedAtMs ?? 0,
    statusSince.witnessed ? statusSince.atMs : watchedSinceMs,
  );
  const isListed = instances !== null && (instancesRequestedAtMs ?? -1) >= endedAtMs;
  // An operation may be running that has not been read yet.
  const isUnchecked =
    record === undefined &&
    (slowPolls.operations.status === 'pending' ||
      (slowPolls.operations.status === 'ok' && (slowPolls.operations.observedAtMs ?? 0) < endedAtMs));
  if (!isListed || isUnchecked) return leftRunning;
  const remaining = instances.filter(({ location }) => location === name);
  const running = remaining.filter(isActive).length;
  // An instance in Error may still be running. One that was seen stopped cannot have started on an evacuated member.
  const isUncertain = remaining.some(
    (each) => (each.status === UNKNOWN && each.lastKnown?.status !== 'Stopped') || each.status === 'Error',
  );
  return running === 0 && isUncertain ? leftRunning : running;
}

function isPartOf({ name, record, baseline }: Tracked, event: LifecycleEvent): boolean {
  if (record === undefined || event.atMs < record.startedAtMs) return false;
  if (record.endedAtMs !== null && event.atMs > record.endedAtMs) return false;
  if (END_EVENT.test(event.action)) return event.subject === name;
  const instance = STEP_EVENT.test(event.action) ? instanceOf(event) : null;
  return instance !== null && (event.location === name || baseline?.has(instanceKey(instance)) === true);
}

function withTracked(member: Member, { record, leftRunning }: Omit<Tracked, 'name'> = {}): Member {
  if (member.maintenance === record && member.leftRunning === leftRunning) return member;
  const { maintenance: _maintenance, leftRunning: _leftRunning, ...rest } = member;
  return {
    ...rest,
    ...(record !== undefined && { maintenance: record }),
    ...(leftRunning !== undefined && { leftRunning }),
  };
}
