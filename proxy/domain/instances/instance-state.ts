/**
 * The transitions of an instance. One that was running is expected to run until a user stops or deletes it, or
 * dismisses its problem. Everything else only excuses it for a time.
 */
import type { Instance } from '../../wire/instance.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { attribute, awaitsRestore, isHidden, stoppedSince } from './attribution.ts';
import { missingResource } from './instance-problems.ts';
import {
  type Diagnosis,
  type InstanceObservation,
  type InstanceRecord,
  type InstanceState,
  diagnosisOf,
  isFinished,
} from './instance-record.ts';
import { isRunningStatus } from './instance.ts';
import { isRequested, readableFromMs, restartOf, withReading } from './stop-evidence.ts';

type Listed = InstanceObservation & { instance: Instance };

const EXCUSED: InstanceState = { is: 'excused' };

const isByWork = ({ by }: InstanceRecord): boolean => by !== undefined && by.kind !== 'outage';
const isByHost = ({ by }: InstanceRecord): boolean => by?.kind === 'outage' && by.downSince !== undefined;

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

function isExcused(record: InstanceRecord, observed: Listed): boolean {
  const { by, lastRunningAtMs } = record;
  const { instance, host } = observed;
  if (isHidden(observed)) return true;
  if (lastRunningAtMs === null)
    return host?.status !== 'Online' || missingResource(instance, host) !== undefined;
  const disruption = observed.disruptionOf(by?.member);
  if (by === undefined || disruption === undefined) return false;
  const { phase, work, outage } = disruption;
  const isActive = phase !== 'evacuated' && phase !== 'over';
  if (by.kind !== 'outage') return awaitsRestore(disruption) || (isActive && !work?.failed);
  const mayStart = isByHost(record) || (outage?.rebooted === null && outage.backAtMs !== null);
  return isActive && mayStart && instance.location === by.member;
}

/** Whether a user asked for the latest stop. Evacuations, restores and healing make requests too. */
function isByUser(record: InstanceRecord): boolean {
  const { evidence, state, by } = record;
  if (!isRequested(evidence)) return false;
  if (isByWork(record)) return state.is === 'down' && (evidence.stop?.seenAtMs ?? 0) > state.atMs;
  return by === undefined || evidence.stop !== undefined || evidence.stopOperationAtMs !== undefined;
}

/** Whether a stop without a known request needs no explanation. */
function isHarmless(record: InstanceRecord, { instance }: Listed): boolean {
  const { member, origin, evidence, lastRunningAtMs, by } = record;
  if (instance.status === 'Error') return false;
  if (lastRunningAtMs === null || instance.ephemeral) return true;
  if (by !== undefined || evidence.withMember) return false;
  // Only a user moves an instance away from a member that is in service, or makes the server force a stop.
  const isMoved = ![member, origin].includes(instance.location) && instance.evacuatedFrom !== member;
  return isMoved || evidence.stop?.isExit === false;
}

function graceMs(record: InstanceRecord, observed: Listed): number {
  const { instance, isLooping, hidesGuestReboots } = observed;
  const { stop, withMember } = record.evidence;
  if (instance.unresponsive) return GRACE_MS.stop;
  if (instance.status === 'Error') return GRACE_MS.error;
  if (isLooping || isHealed(record, observed)) return GRACE_MS.start;
  // The member's disruption has already allowed for the start.
  if (isByHost(record) || isByWork(record)) return 0;
  if (stop && withMember) return GRACE_MS.shutdown;
  if (instance.type === 'virtual-machine' && (hidesGuestReboots || !stop)) return GRACE_MS.guestReboot;
  return stop ? GRACE_MS.stop : GRACE_MS.lateEvent;
}

function diagnose(record: InstanceRecord, observed: Listed): Diagnosis {
  const { by, evidence, lastRunningAtMs } = record;
  const kind = observed.instance.status === 'Error' ? 'error' : 'stopped';
  const isBound = evidence.stop === undefined && lastRunningAtMs !== null;
  const own: Diagnosis = { kind, since: stoppedSince(record), ...(isBound && { lastRunningAtMs }) };
  const disruption = observed.disruptionOf(by?.member);
  if (by === undefined || disruption === undefined || disruption.cause === 'unknown') return own;
  const { member } = by;
  if (by.kind === 'outage') {
    if (by.downSince === undefined && !isHealed(record, observed)) return own;
    return {
      ...(by.downSince ? { since: by.downSince } : own),
      kind: kind === 'error' ? kind : 'not-restarted',
      cause: { kind: disruption.healed ? 'healing' : 'outage', member },
    };
  }
  if (kind === 'error') return own;
  const { cause, work } = disruption;
  return {
    kind,
    // The time until the restore was planned downtime.
    since: (by.planned ? work?.end : null) ?? own.since,
    cause: { kind: cause === 'restore' ? cause : 'evacuate', member, ...(work?.failed && { failed: true }) },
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

/** A list can omit an instance that is new or is being moved, so a deletion is confirmed by another reading. */
function whenUnlisted(record: InstanceRecord, observed: InstanceObservation): InstanceState {
  const { state, by } = record;
  const { canDecide, readAtMs, previousReadAtMs, nowMs } = observed;
  if (state.is === 'idle' || !canDecide || observed.disruptionOf(by?.member)?.phase === 'working')
    return state;
  const isConfirmed = readAtMs >= Math.max(previousReadAtMs, record.noticedAtMs) + GRACE_MS.stop;
  return isConfirmed ? { is: 'idle', atMs: nowMs, outcome: 'removed' } : state;
}

/** Whether a decision still holds. `before` is the record without the latest reading. */
function isSettled(before: InstanceRecord, record: InstanceRecord, observed: Listed): boolean {
  const { state, evidence, lastRunningAtMs } = record;
  const { instance, host } = observed;
  const isMarkedLate = evidence.stop !== undefined && evidence.withMember !== before.evidence.withMember;
  if (state.is === 'idle') {
    const hasStoppedAgain = evidence.start !== undefined && restartOf(evidence) === undefined;
    return (
      state.outcome !== 'stopped' ||
      !(isMarkedLate || hasStoppedAgain || (isByWork(record) && !isByWork(before)))
    );
  }
  const diagnosis = diagnosisOf(record);
  if (diagnosis === undefined || (isMarkedLate && diagnosis.cause === undefined)) return false;
  return lastRunningAtMs !== null || missingResource(instance, host) === undefined;
}

/** An open problem keeps its start when the status changes between Stopped and Error. */
function revised(record: InstanceRecord, observed: Listed): InstanceState {
  const { state } = record;
  const { status, unresponsive } = observed.instance;
  if (!('diagnosis' in state) || isHidden(observed) || (status !== 'Stopped' && status !== 'Error'))
    return state;
  const is = unresponsive ? 'unreadable' : 'down';
  if ((state.diagnosis.kind === 'error') === (status === 'Error')) return { ...state, is };
  if (isHarmless(record, observed)) return { is: 'idle', atMs: observed.nowMs, outcome: 'stopped' };
  return { ...state, is, diagnosis: { ...state.diagnosis, kind: diagnose(record, observed).kind } };
}

function nextState(before: InstanceRecord, record: InstanceRecord, observed: Listed): InstanceState {
  const { instance, readAtMs, canDecide, nowMs } = observed;
  const { state, evidence } = record;
  const idle: InstanceState = state.is === 'idle' ? state : { is: 'idle', atMs: nowMs, outcome: 'stopped' };
  if (isRunningStatus(instance.status) && readAtMs >= readableFromMs(evidence))
    return running(record, observed);
  if (isByUser(record)) return idle;
  if (isSettled(before, record, observed)) return revised(record, observed);
  if (isExcused(record, observed)) return EXCUSED;
  const waiting = due(record, graceMs(record, observed), nowMs);
  const isDown = instance.status === 'Stopped' || instance.status === 'Error';
  if (!canDecide || !isDown || readAtMs < waiting.dueAtMs) return waiting;
  if (isHarmless(record, observed)) return idle;
  return {
    is: instance.unresponsive ? 'unreadable' : 'down',
    atMs: nowMs,
    diagnosis: diagnose(record, observed),
  };
}

/** The record of an instance that runs again still takes late evidence about its host. */
export function nextRecord(before: InstanceRecord, observed: InstanceObservation): InstanceRecord {
  const { instance, nowMs } = observed;
  const isOver = isFinished(before);
  if (instance === undefined) return isOver ? before : { ...before, state: whenUnlisted(before, observed) };
  const evidence = isOver || isHidden(observed) ? before.evidence : withReading(before, instance, nowMs);
  const { by: known, ...rest } = { ...before, evidence };
  const by = diagnosisOf(before) ? known : attribute({ ...before, evidence }, observed);
  const record = { ...rest, ...(by && { by }) };
  return isOver ? record : { ...record, state: nextState(before, record, { ...observed, instance }) };
}
