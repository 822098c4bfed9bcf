/** Matches the interruption of an instance with the disruption of a member. */

import type { Disruption, Outage } from '#core/wire/disruption.ts';
import type { Since } from '#core/wire/snapshot.ts';
import { isEvacuation } from '../disruptions/disruption.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { isInService } from '../members/member-status.ts';
import { unseenSince } from '../summary/incident-span.ts';
import { UNKNOWN, isRunningStatus } from './instance.ts';
import {
  type Attribution,
  type InstanceObservation,
  type InstanceRecord,
  type StopEvidence,
  isUndecided,
} from './interruption.ts';
import { firstStopOf, isCurrent, isOfFailedStart, isRequested } from './stop-evidence.ts';

/** The server lists the instances of an offline member as Error, whatever their state. */
export const isStatusMasked = ({ instance, host }: InstanceObservation): boolean =>
  instance?.status === UNKNOWN ||
  (instance?.status === 'Error' &&
    (host?.status === 'Offline' || (host?.disruption?.phase === 'away' && !isInService(host.status))));

/** Whether an evacuation has succeeded, and its restore has not begun. */
export const awaitsRestore = (disruption: Disruption): boolean =>
  isEvacuation(disruption) &&
  disruption.phase !== 'over' &&
  disruption.work?.end !== null &&
  !disruption.work?.failed;

const earliestStopMs = ({ evidence, lastRunningAtMs }: InstanceRecord): number =>
  evidence.stop?.seenAtMs ?? lastRunningAtMs ?? Infinity;

export function stoppedSince(record: InstanceRecord): Since {
  const { evidence, noticedAtMs } = record;
  if (isOfFailedStart(record)) return { atMs: noticedAtMs, witnessed: true };
  const stop = firstStopOf(evidence);
  return { atMs: stop?.seenAtMs ?? evidence.seenDownAtMs ?? noticedAtMs, witnessed: stop !== undefined };
}

/** An operation can end just before its last stop event, which is dated by its arrival if the clocks differ. */
function wasActive({ phase, phaseAtMs }: Disruption, record: InstanceRecord): boolean {
  const { stop } = record.evidence;
  const lateMs = stop?.seenAtMs === stop?.atMs ? GRACE_MS.stop : GRACE_MS.lateEvent;
  return (phase !== 'over' && phase !== 'evacuated') || phaseAtMs + lateMs >= earliestStopMs(record);
}

/** A restore stops an instance through the API, to move it back. */
function isStoppedByRestore(record: InstanceRecord, origin: Disruption | undefined): boolean {
  if (origin?.cause !== 'restore' || !wasActive(origin, record)) return false;
  const { stop, seenDownAtMs = -Infinity } = record.evidence;
  const isDuring = (stop?.seenAtMs ?? seenDownAtMs) + GRACE_MS.lateEvent >= (origin.work?.startedAtMs ?? 0);
  return isDuring && (stop === undefined || isRequested(record.evidence));
}

const wasSeenDown = ({ stop, seenDownAtMs }: StopEvidence): boolean => (stop ?? seenDownAtMs) !== undefined;

/** An evacuation marks the instances that it stops, although a slow server can take long to do so. */
function mayAwaitMark(record: InstanceRecord, { work }: Disruption): boolean {
  if (work === undefined) return false;
  const isUnfinished = work.end === null || (work.failed && work.end.atMs >= earliestStopMs(record));
  return isUnfinished && stoppedSince(record).atMs >= work.startedAtMs;
}

/** The restore can begin before Rollcall has read the mark of the evacuation. */
const isMarkReadLate = (record: InstanceRecord, restore: Disruption): boolean =>
  record.by === undefined &&
  record.evidence.withMember === true &&
  wasActive(restore, record) &&
  restore.outage?.planned !== false;

function isStoppedByEvacuation(
  record: InstanceRecord,
  home: Disruption,
  observed: InstanceObservation,
): boolean {
  const { evidence, by } = record;
  const [wasByEvacuation, wasByOutage] = [by?.kind === 'evacuation', by?.kind === 'outage'];
  const hasStopOperation = isCurrent(evidence.stopOperationAtMs, evidence);
  const hadEndedBefore = home.phase === 'over' && !wasActive(home, record);
  const isInPlannedOutage = home.outage?.planned === true && (isStatusMasked(observed) || wasByOutage);
  const isUsersStop = isRequested(evidence) && by === undefined;

  if (hasStopOperation) return false;
  if (home.cause === 'restore') return wasByEvacuation || isMarkReadLate(record, home);
  if (home.cause === 'failure') return wasByEvacuation;
  if (!isEvacuation(home) || hadEndedBefore) return false;
  if (isInPlannedOutage) return !isUsersStop;
  if (wasByOutage || !wasSeenDown(evidence)) return false;
  return evidence.withMember === true || mayAwaitMark(record, home);
}

/** The daemon exits after it has stopped the last instance, unless it is killed. */
function isStoppedByShutdown(
  { evidence, lastUsedAtMs }: InstanceRecord,
  { shutDownAtMs, contact }: Outage,
  { instance }: InstanceObservation,
): boolean {
  const hasExited = contact !== 'responding';
  const hasSurvived = isRunningStatus(instance?.status ?? '') && instance?.lastUsedAtMs === lastUsedAtMs;
  return shutDownAtMs !== undefined && (wasSeenDown(evidence) || (hasExited && !hasSurvived));
}

/** Without an uptime, only the instance itself shows whether it survived. */
function showsReboot(
  { evidence, lastUsedAtMs, member }: InstanceRecord,
  { restarted, silentSince, backAtMs }: Outage,
  { instance, disruptionOf }: InstanceObservation,
): boolean {
  if (instance === undefined) return false;
  // A healed member can be read through another one before it responds to a probe.
  const hasReturned = backAtMs !== null || disruptionOf(member)?.healed === true;
  // A daemon can get the same process ID after a reboot.
  const isMarkedAfterReturn = evidence.withMember === true && hasReturned && instance.location === member;
  const hasStopped = instance.status === 'Stopped' || instance.lastUsedAtMs !== lastUsedAtMs;
  const isHealed = disruptionOf(member)?.cause !== 'failure' && instance.location !== member;
  return isMarkedAfterReturn || (hasStopped && silentSince !== null && (restarted || isHealed));
}

function wentDown(record: InstanceRecord, outage: Outage, observed: InstanceObservation): boolean {
  const { withMember, stop } = record.evidence;
  const isStoppedWithDaemon = outage.restarted && (withMember ?? stop) !== undefined;
  if (isStoppedByShutdown(record, outage, observed) || isStoppedWithDaemon) return true;
  return outage.rebooted ?? showsReboot(record, outage, observed);
}

/** Dates a stop that had no event. It followed the host's last response, unless the instance was seen down before. */
function lostSince({ evidence: { seenDownAtMs }, lastRunningAtMs }: InstanceRecord, outage: Outage): Since {
  const { bootAtMs, backAtMs, lastSeenAtMs, since } = outage;
  const silentSince = outage.wasHeard ? null : outage.silentSince;
  if (silentSince?.witnessed) return silentSince;
  const atMs = silentSince?.atMs ?? bootAtMs ?? seenDownAtMs ?? backAtMs ?? since.atMs;
  const afterMs = (seenDownAtMs ?? Infinity) <= lastSeenAtMs ? (lastRunningAtMs ?? 0) : lastSeenAtMs;
  return unseenSince(atMs, afterMs);
}

/** The other members stop relaying the events of one that shuts down, so its last stops lie between two observations. */
function shutDownSince(
  { evidence, lastRunningAtMs, by }: InstanceRecord,
  outage: Outage,
  nowMs: number,
): Since {
  const known = by?.kind === 'outage' ? by.downSince : undefined;
  const bounds = [evidence.seenDownAtMs, known?.atMs, outage.bootAtMs].map((atMs) => atMs ?? nowMs);
  return unseenSince(Math.min(...bounds), lastRunningAtMs ?? 0);
}

function downSinceOf(record: InstanceRecord, outage: Outage, nowMs: number): Since {
  if (record.evidence.stop) return stoppedSince(record);
  return outage.shutDownAtMs === undefined ? lostSince(record, outage) : shutDownSince(record, outage, nowMs);
}

function isCaughtInOutage(
  record: InstanceRecord,
  { phase, healed }: Disruption,
  outage: Outage,
  observed: InstanceObservation,
): boolean {
  const { evidence, state } = record;
  const isMasked = isStatusMasked(observed);
  const isExplained =
    isMasked || outage.restarted || evidence.withMember === true || healed || phase === 'stopping';
  const hasOutlastedStop = (outage.backAtMs ?? Infinity) > earliestStopMs(record);
  const isStillMasked = isMasked && (phase === 'away' || observed.host?.status === 'Offline');
  const wasDecidedBefore = !isUndecided(record) && 'atMs' in state && outage.lastSeenAtMs >= state.atMs;
  return isExplained && (hasOutlastedStop || isStillMasked) && !wasDecidedBefore;
}

function byOutage(
  record: InstanceRecord,
  home: Disruption | undefined,
  observed: InstanceObservation,
): Attribution | undefined {
  const known = record.by?.kind === 'outage' ? record.by : undefined;
  if (home?.outage === undefined) return known;
  const { outage } = home;
  const { bootAtMs, shutDownAtMs, lastSeenAtMs } = outage;
  const outageAtMs = outage.since.atMs;
  const isSameOutage = known?.outageAtMs === outageAtMs;
  const isDownSinceEarlierOutage =
    known?.downSince !== undefined && known.downSince.atMs < Math.min(lastSeenAtMs, shutDownAtMs ?? Infinity);

  if (!isSameOutage && !isCaughtInOutage(record, home, outage, observed)) return known;
  if (isDownSinceEarlierOutage) return { ...known, outageAtMs };
  return {
    kind: 'outage',
    member: record.member,
    outageAtMs,
    since: known?.since ?? (record.evidence.stop ? stoppedSince(record) : outage.since),
    ...(bootAtMs !== null && { bootAtMs }),
    ...(shutDownAtMs !== undefined && { isShutdown: true }),
    ...(wentDown(record, outage, observed) && { downSince: downSinceOf(record, outage, observed.nowMs) }),
  };
}

/** What seemed to be a shutdown can turn out to be none, and its member then has no outage. */
function withoutFalseShutdown(record: InstanceRecord, { host }: InstanceObservation): InstanceRecord {
  const { by, ...rest } = record;
  const wasByShutdown = by?.kind === 'outage' && by.isShutdown === true;
  const hasNoOutage = host?.server_name === record.member && host.disruption?.outage === undefined;
  return wasByShutdown && hasNoOutage && isUndecided(record) ? rest : record;
}

function byRestore(record: InstanceRecord, { disruptionOf }: InstanceObservation): Attribution | undefined {
  const { member, origin, by } = record;
  if (by?.kind === 'restore') return by;
  if (origin !== undefined && by === undefined && isStoppedByRestore(record, disruptionOf(origin)))
    return { kind: 'restore', member: origin, planned: false };
  const home = disruptionOf(member);
  // Without its operation, a failed restore looks like another evacuation, so remember that a start was due.
  const mayHaveFailed = home?.cause === 'restore' && home.work?.result === 'unknown';
  return by?.kind === 'evacuation' && mayHaveFailed ? { ...by, kind: 'restore' } : undefined;
}

function byEvacuation(
  record: InstanceRecord,
  home: Disruption | undefined,
  observed: InstanceObservation,
): Attribution | undefined {
  const { member, by } = record;
  // A member that is removed or renamed takes its disruption with it, which does not change why the instance stopped.
  const hasLeft = home === undefined && observed.host?.server_name !== member;
  if (hasLeft && by?.kind === 'evacuation') return by;
  if (home === undefined || !isStoppedByEvacuation(record, home, observed)) return undefined;
  return {
    kind: 'evacuation',
    member,
    planned: awaitsRestore(home) || (by?.kind === 'evacuation' && by.planned),
  };
}

export function attribute(before: InstanceRecord, observed: InstanceObservation): Attribution | undefined {
  const wasRunning = before.lastRunningAtMs !== null;
  if (!wasRunning) return undefined;
  const record = withoutFalseShutdown(before, observed);
  const home = observed.disruptionOf(record.member);
  return (
    byRestore(record, observed) ?? byEvacuation(record, home, observed) ?? byOutage(record, home, observed)
  );
}
