/**
 * The transitions of an instance. One that was running or has failed to start is expected to run until it has a
 * lasting reason not to, such as a user's stop. Everything else only excuses it for a time. Paths refer to the source
 * of LXD 6.9.
 */

import type { Disruption } from '#core/wire/disruption.ts';
import type { InstanceReason } from '#core/wire/instance-reason.ts';
import type { Instance } from '#core/wire/instance.ts';
import { isWorkInDoubt } from '../disruptions/disruption.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { evacuationBehind } from '../maintenance/maintenance.ts';
import { isInService } from '../members/member-status.ts';
import { attribute, awaitsRestore, isStatusMasked, stoppedSince } from './attribution.ts';
import { missingResource } from './instance-problems.ts';
import { isRunningStatus } from './instance.ts';
import {
  type Diagnosis,
  type InstanceObservation,
  type InstanceRecord,
  type InstanceState,
  diagnosisOf,
  isByHost,
  isFinished,
  isUndecided,
  outcomeOf,
} from './interruption.ts';
import { awaitsStop, isMarkVoid } from './shutdown.ts';
import {
  isOfFailedStart,
  isStopIntended,
  operationOf,
  readableFromMs,
  restartOf,
  withReading,
} from './stop-evidence.ts';

type Listed = InstanceObservation & { instance: Instance };

const isByWork = ({ by }: InstanceRecord): boolean => by !== undefined && by.kind !== 'outage';

const isExpectedToRun = (record: InstanceRecord): boolean =>
  record.lastRunningAtMs !== null || isOfFailedStart(record);

const isHealed = ({ by, member }: InstanceRecord, { instance, disruptionOf }: Listed): boolean =>
  by?.kind === 'outage' && instance.location !== member && disruptionOf(member)?.healed === true;

function running(record: InstanceRecord, observed: Listed): InstanceState {
  const { instance, nowMs, previousReadAtMs, disruptionOf } = observed;
  const { evidence, by, member, lastRunningAtMs, lastUsedAtMs } = record;
  const hasStartedInOutage =
    by?.kind === 'outage' && lastUsedAtMs !== null && lastUsedAtMs > by.since.atMs && lastUsedAtMs <= nowMs;
  const hasKeptRunning =
    !hasStartedInOutage &&
    instance.lastUsedAtMs === lastUsedAtMs &&
    evidence.stop === undefined &&
    !isByHost(record);
  const backAtMs =
    by?.kind === 'outage' && evidence.seenDownAtMs === undefined
      ? disruptionOf(member)?.outage?.backAtMs
      : undefined;
  const atMs = restartOf(evidence)?.seenAtMs ?? (hasKeptRunning ? backAtMs : instance.lastUsedAtMs) ?? 0;
  // The server's start time is used only if it fits the observations, because its clock can differ.
  const earliestMs =
    by?.kind === 'outage'
      ? Math.min(by.since.atMs, lastRunningAtMs ?? 0)
      : (lastRunningAtMs ?? record.noticedAtMs);
  const witnessed = atMs >= earliestMs && atMs <= nowMs;
  return {
    is: 'running',
    atMs: nowMs,
    since: { atMs: witnessed ? atMs : nowMs, witnessed },
    afterMs: witnessed ? atMs : Math.max(previousReadAtMs, stoppedSince(record).atMs),
    on: instance.location,
    result: isHealed(record, observed) ? 'healed' : hasKeptRunning ? 'keptRunning' : 'restarted',
  };
}

/**
 * A daemon that has just started reports Error for an instance whose pool or network is not up yet. See
 * `validateStartup` in lxd/instance/drivers/driver_common.go.
 */
const awaitsItsHost = ({ instance, host }: Listed): boolean =>
  !isInService(host?.status) || missingResource(instance, host) !== undefined;

const isActive = ({ phase }: Disruption): boolean => phase !== 'evacuated' && phase !== 'over';

const isMovedFrom = (member: string, { instance }: Listed): boolean =>
  instance.evacuatedFrom === member && instance.location !== member;

/** Whether a restore has not started the instance, and no known evacuation explains why its member is Evacuated again. */
const isLeftByRestore = (
  { by, lastUsedAtMs }: InstanceRecord,
  { phase }: Disruption,
  { instance, host }: Listed,
): boolean =>
  by?.kind === 'restore' &&
  phase === 'evacuated' &&
  instance.lastUsedAtMs === lastUsedAtMs &&
  (host && evacuationBehind(host))?.state !== 'done';

/**
 * An evacuation stops instances until the restore, but starts those that it moves. Work that has failed starts nothing
 * any more. See `evacuateInstances` in lxd/api_cluster_member.go.
 */
function isPlannedDowntime(disruption: Disruption, member: string, observed: Listed): boolean {
  if (isWorkInDoubt(disruption, observed.nowMs)) return false;
  // The member's outage does not keep an instance elsewhere from running.
  const { phase, work } = disruption;
  if (
    phase === 'away' &&
    work?.result === 'done' &&
    observed.instance.location !== member &&
    !awaitsRestore(disruption)
  )
    return false;
  return (
    (awaitsRestore(disruption) && !isMovedFrom(member, observed)) || (isActive(disruption) && !work?.failed)
  );
}

/**
 * A host that has rebooted starts its instances one by one. Until its uptime is read, it may have rebooted. See
 * `instancesStart` in lxd/instances.go.
 */
function mayStartWithHost(record: InstanceRecord, disruption: Disruption, { instance }: Listed): boolean {
  const { outage } = disruption;
  const mayHaveRebooted = outage?.rebooted === null && outage.backAtMs !== null;
  return (
    isActive(disruption) && (isByHost(record) || mayHaveRebooted) && instance.location === record.by?.member
  );
}

/**
 * A restart, a move or a snapshot restore starts the instance again before it ends, unless it hangs. See
 * `restartCommon` in lxd/instance/drivers/driver_common.go, and `migrateInstance` in lxd/instance_post.go.
 */
function runningOperation(record: InstanceRecord, { nowMs }: Listed): InstanceReason | undefined {
  const operation = operationOf(record.evidence);
  if (operation?.result !== 'running' || nowMs - stoppedSince(record).atMs > GRACE_MS.work) return undefined;
  return { kind: 'operation', id: operation.id, description: operation.description };
}

/** Returns what excuses the instance for now. */
function excuseOf(record: InstanceRecord, observed: Listed): InstanceState | undefined {
  const { by } = record;
  const disruption = observed.disruptionOf(by?.member);
  if (
    by &&
    disruption &&
    isByWork(record) &&
    !isLeftByRestore(record, disruption, observed) &&
    isPlannedDowntime(disruption, by.member, observed)
  )
    return { is: 'excused', reason: { kind: 'planned-work', member: by.member } };
  const cannotBeJudged =
    isStatusMasked(observed) ||
    (!isExpectedToRun(record) && awaitsItsHost(observed)) ||
    (disruption !== undefined && !isByWork(record) && mayStartWithHost(record, disruption, observed));
  if (cannotBeJudged) return { is: 'excused' };
  const reason = isByWork(record) ? undefined : runningOperation(record, observed);
  return reason && { is: 'excused', reason };
}

/**
 * Whether a user asked for the latest stop. Evacuations, restores and healing make requests too. See
 * `restoreClusterMember` in lxd/api_cluster_member.go.
 */
function isByUser(record: InstanceRecord): boolean {
  const { evidence, state, by } = record;
  if (!isStopIntended(evidence)) return false;
  // A user can stop an instance that the work has left in Error.
  if (isByWork(record)) return state.is === 'down' && (evidence.stop?.seenAtMs ?? 0) > state.atMs;
  return by === undefined || evidence.stop !== undefined || evidence.stopOperationAtMs !== undefined;
}

function requested({ evidence, noticedAtMs }: InstanceRecord): InstanceReason & { kind: 'requested' } {
  const atMs = evidence.stop?.seenAtMs ?? evidence.seenDownAtMs ?? noticedAtMs;
  return { kind: 'requested', by: evidence.requestedBy ?? null, atMs };
}

/**
 * Only a user moves an instance away from a member that is in service, and has to stop it first. An evacuation
 * records the origin. See `evacuateInstances` in lxd/api_cluster_member.go.
 */
const isMovedByUser = ({ member, origin }: InstanceRecord, { instance }: Listed): boolean =>
  ![member, origin].includes(instance.location) && instance.evacuatedFrom !== member;

/**
 * The server forces a stop itself if a device fails after the start. On LXD, a user's forced stop of a VM has no
 * requestor either, so only its operation tells them apart. See `Start` in lxd/instance/drivers/driver_lxc.go, and
 * `onStop` in driver_qemu.go.
 */
const mayBeForcedByUser = ({ evidence }: InstanceRecord, { seesOperations }: Listed): boolean =>
  evidence.stop?.isExit === false && !seesOperations;

/** Returns the reason for a stop whose request was not seen. */
function unrequestedReason(record: InstanceRecord, observed: Listed): InstanceReason | undefined {
  const { evidence, lastRunningAtMs, by } = record;
  if (observed.instance.status === 'Error' || isOfFailedStart(record)) return undefined;
  if (lastRunningAtMs === null) return { kind: 'never-seen-running' };
  if (observed.instance.ephemeral) return { kind: 'ephemeral' };
  const hasOtherCause =
    by !== undefined || evidence.withMember === true || operationOf(evidence) !== undefined;
  return !hasOtherCause && (isMovedByUser(record, observed) || mayBeForcedByUser(record, observed))
    ? { ...requested(record), assumed: true }
    : undefined;
}

function graceMs(record: InstanceRecord, observed: Listed): number {
  const { instance, isLooping, hidesGuestReboots } = observed;
  const { stop, withMember } = record.evidence;
  if (instance.unresponsive) return GRACE_MS.stop;
  if (instance.status === 'Error') return GRACE_MS.error;
  // Whoever requested the start has seen its error, and may be about to try again or to delete the instance.
  if (isLooping || isHealed(record, observed) || isOfFailedStart(record)) return GRACE_MS.start;
  // The member's disruption has already allowed for the start. If the member is gone, the list has yet to follow.
  if (isByHost(record) || (isByWork(record) && observed.host !== undefined)) return 0;
  const isMarked = stop && withMember && !isMarkVoid(stop.seenAtMs, observed.host, observed.databaseGap);
  // Without a probe, a member's shutdown shows only when the cluster lists it as Offline.
  if (isMarked && observed.nowMs - stop.seenAtMs < GRACE_MS.shutdown) return GRACE_MS.shutdown;
  // A container reboots in about a second. See `onStop` in lxd/instance/drivers/driver_qemu.go.
  if (instance.type === 'virtual-machine' && (hidesGuestReboots || !stop)) return GRACE_MS.guestReboot;
  // The operation of a forced stop can arrive after its event.
  return stop?.isExit ? GRACE_MS.stop : GRACE_MS.lateEvent;
}

/** An operation that has succeeded is not to blame, as when an instance crashes while it is being copied. */
function withOperation(diagnosis: Diagnosis, { evidence }: InstanceRecord): Diagnosis {
  const operation = operationOf(evidence);
  if (operation === undefined || operation.result === 'done') return diagnosis;
  const { description, by, error } = operation;
  // The operations of LXD 5.0 have no requestor.
  return { ...diagnosis, operation: { description, by: by ?? evidence.requestedBy ?? null, error } };
}

function diagnose(record: InstanceRecord, observed: Listed): Diagnosis {
  const { by, evidence, lastRunningAtMs } = record;
  const kind = observed.instance.status === 'Error' ? 'error' : 'stopped';
  const isBound = evidence.stop === undefined && lastRunningAtMs !== null;
  const own: Diagnosis = { kind, since: stoppedSince(record), ...(isBound && { lastRunningAtMs }) };
  const disruption = observed.disruptionOf(by?.member);
  if (by === undefined || disruption === undefined || disruption.cause === 'unknown')
    return withOperation(by?.kind === 'outage' && by.downSince ? { kind, since: by.downSince } : own, record);
  const { member } = by;
  if (by.kind === 'outage') {
    if (by.downSince === undefined && !isHealed(record, observed)) return withOperation(own, record);
    return {
      ...(by.downSince ? { since: by.downSince } : own),
      kind: kind === 'error' ? kind : 'not-restarted',
      cause: { kind: disruption.healed ? 'healing' : 'outage', member },
    };
  }
  if (kind === 'error') return own;
  const { cause, work } = disruption;
  const isOfRestore = cause === 'restore' || by.kind === 'restore';
  if (!isOfRestore && isWorkInDoubt(disruption, observed.nowMs)) {
    // Instances that run on a member that was empty are the only trace of a restore.
    return work?.result === 'done'
      ? {
          kind,
          since: { atMs: disruption.quietAtMs ?? observed.nowMs, witnessed: false },
          cause: { kind: 'restore', member },
        }
      : { ...own, cause: { kind: 'evacuate', member } };
  }
  return {
    kind,
    // The time until the restore was planned downtime.
    since: (by.planned && !isMovedFrom(member, observed) ? work?.end : null) ?? own.since,
    cause: { kind: isOfRestore ? 'restore' : 'evacuate', member, ...(work?.failed && { failed: true }) },
  };
}

/** A deadline counts from the transition, so that neither a restart of Rollcall nor a reading postpones it. */
function due(
  { state, evidence }: InstanceRecord,
  waitMs: number,
  nowMs: number,
): InstanceState & { is: 'due' } {
  const atMs = Math.max(state.is === 'due' ? state.atMs : nowMs, evidence.stop?.seenAtMs ?? 0);
  return { is: 'due', atMs, dueAtMs: atMs + waitMs };
}

/**
 * A move can delete the instance before its copy takes the name, so a second reading has to confirm the deletion. See
 * `migrateInstance` in lxd/instance_post.go.
 */
function whenUnlisted(record: InstanceRecord, observed: InstanceObservation): InstanceState {
  const { state, by } = record;
  const { readAtMs, previousReadAtMs, nowMs } = observed;
  if (state.is === 'idle' || observed.disruptionOf(by?.member)?.phase === 'working') return state;
  const isConfirmed = readAtMs >= Math.max(previousReadAtMs, record.noticedAtMs) + GRACE_MS.stop;
  return isConfirmed ? { is: 'idle', atMs: nowMs, reason: { kind: 'removed' } } : state;
}

/**
 * The server marks a stop as part of a shutdown or an evacuation only after its event. See `instancesShutdown` in
 * lxd/instances.go, and `clusterMemberStatePost` in lxd/api_cluster_member.go.
 */
const isMarkedLate = (before: InstanceRecord, { evidence }: InstanceRecord): boolean =>
  evidence.stop !== undefined && evidence.withMember !== before.evidence.withMember;

/** Events and operations arrive in any order, so a stop that seemed to be a user's can turn out not to be. */
function isOverturned(before: InstanceRecord, record: InstanceRecord): boolean {
  const { evidence, state } = record;
  // No such evidence changes this decision, so it would be repeated forever.
  if (state.is === 'idle' && state.reason.kind === 'never-seen-running') return false;
  const hasStoppedAgain = evidence.start !== undefined && restartOf(evidence) === undefined;
  const isByOperation = operationOf(evidence) !== undefined && !isStopIntended(evidence);
  return (
    isMarkedLate(before, record) ||
    hasStoppedAgain ||
    isByOperation ||
    (isByWork(record) && !isByWork(before))
  );
}

/** Whether the evacuation that was in doubt when the instance was reported has emptied its member after all. */
function hasSucceededLate({ by, state }: InstanceRecord, { host, instance }: Listed): boolean {
  if (by?.kind !== 'evacuation' || state.is !== 'down' || instance.status !== 'Stopped') return false;
  if (host?.server_name !== by.member || host.leftRunning !== 0 || !host.disruption) return false;
  return awaitsRestore(host.disruption) && host.disruption.phaseAtMs < state.atMs;
}

/** Whether a decision still holds. `before` is the record without the latest reading. */
function isSettled(before: InstanceRecord, record: InstanceRecord, observed: Listed): boolean {
  const { state } = record;
  if (state.is === 'idle') return outcomeOf(state.reason) !== 'stopped' || !isOverturned(before, record);
  if (hasSucceededLate(record, observed)) return false;
  const diagnosis = diagnosisOf(record);
  if (diagnosis === undefined || (isMarkedLate(before, record) && diagnosis.cause === undefined))
    return false;
  return isExpectedToRun(record) || missingResource(observed.instance, observed.host) === undefined;
}

/** An open problem keeps its start when the status changes between Stopped and Error, and has the latest error. */
function revised(record: InstanceRecord, observed: Listed): InstanceState {
  const { state } = record;
  const { status, unresponsive } = observed.instance;
  if (!('diagnosis' in state) || isStatusMasked(observed) || (status !== 'Stopped' && status !== 'Error'))
    return state;
  const is = unresponsive ? 'unreadable' : 'down';
  const diagnosis = state.diagnosis.operation ? withOperation(state.diagnosis, record) : state.diagnosis;
  if ((diagnosis.kind === 'error') === (status === 'Error')) return { ...state, is, diagnosis };
  const reason = unrequestedReason(record, observed);
  if (reason !== undefined) return { is: 'idle', atMs: observed.nowMs, reason };
  return { ...state, is, diagnosis: { ...diagnosis, kind: diagnose(record, observed).kind } };
}

function nextState(before: InstanceRecord, record: InstanceRecord, observed: Listed): InstanceState {
  const { instance, readAtMs, canDecide, nowMs } = observed;
  const { state, evidence } = record;
  const idle = (reason: InstanceReason): InstanceState => ({
    is: 'idle',
    atMs: state.is === 'idle' ? state.atMs : nowMs,
    reason,
  });
  if (awaitsStop(record, observed) && isUndecided(record)) return { is: 'excused' };
  const isUp = isRunningStatus(instance.status) && !observed.isStartInDoubt;
  if (isUp && readAtMs >= readableFromMs(evidence)) return running(record, observed);
  if (isByUser(record)) return idle(requested(record));
  if (isSettled(before, record, observed)) return revised(record, observed);
  const excuse = excuseOf(record, observed);
  if (excuse !== undefined) return excuse;
  const waiting = due(record, graceMs(record, observed), nowMs);
  const isDown = instance.status === 'Stopped' || instance.status === 'Error';
  if (!canDecide || !isDown || readAtMs < waiting.dueAtMs) return waiting;
  const reason = unrequestedReason(record, observed);
  if (reason !== undefined) return idle(reason);
  return {
    is: instance.unresponsive ? 'unreadable' : 'down',
    atMs: nowMs,
    diagnosis: diagnose(record, observed),
  };
}

/**
 * Healing can start an instance before the member list shows that the member is evacuated. See `healClusterMember`
 * in lxd/api_cluster.go.
 */
function withLateHealing(record: InstanceRecord, observed: Listed): InstanceRecord {
  const { state } = record;
  return state.is === 'running' && state.on !== record.member && isHealed(record, observed)
    ? { ...record, state: { ...state, result: 'healed' } }
    : record;
}

/** The record of an instance that runs again still takes late evidence about its host. */
export function nextRecord(before: InstanceRecord, observed: InstanceObservation): InstanceRecord {
  const { instance, nowMs } = observed;
  const isOver = isFinished(before);
  if (instance === undefined) return isOver ? before : { ...before, state: whenUnlisted(before, observed) };
  const evidence =
    isOver || isStatusMasked(observed) ? before.evidence : withReading(before, instance, nowMs);
  const { by: known, ...rest } = { ...before, evidence };
  const by = diagnosisOf(before) ? known : attribute({ ...before, evidence }, observed);
  const isStillUp = !isOver && isRunningStatus(instance.status) && awaitsStop(before, observed);
  const lastRunningAtMs = Math.max(before.lastRunningAtMs ?? 0, observed.readAtMs);
  const record = { ...rest, ...(by && { by }), ...(isStillUp && { lastRunningAtMs }) };
  return isOver
    ? withLateHealing(record, { ...observed, instance })
    : { ...record, state: nextState(before, record, { ...observed, instance }) };
}
