/** Matches the interruption of an instance with the disruption of a member. */

import type { Disruption, Outage } from '../../wire/disruption.ts';
import type { Since } from '../../wire/snapshot.ts';
import { isEvacuation } from '../disruptions/disruption.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { isInService } from '../members/member-status.ts';
import { unseenSince } from '../summary/incident-span.ts';
import { UNKNOWN, isRunningStatus } from './instance.ts';
import {
  type Attribution,
  type InstanceObservation,
  type InstanceRecord,
  isUndecided,
} from './interruption.ts';
import { firstStopOf, isCurrent, isRequested } from './stop-evidence.ts';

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

export function stoppedSince({ evidence, noticedAtMs }: InstanceRecord): Since {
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

/** An evacuation marks the instances that it stops, although a slow server can take long to do so. */
function isStoppedByEvacuation(
  record: InstanceRecord,
  home: Disruption,
  observed: InstanceObservation,
): boolean {
  const { evidence, by } = record;
  const { work, phase, cause, outage } = home;
  if (isCurrent(evidence.stopOperationAtMs, evidence)) return false;
  if (cause === 'restore')
    return (
      by?.kind === 'evacuation' ||
      (by === undefined &&
        evidence.withMember === true &&
        wasActive(home, record) &&
        outage?.planned !== false)
    );
  if (!isEvacuation(home)) return by?.kind === 'evacuation' && cause === 'failure';
  if (phase === 'over' && !wasActive(home, record)) return false;
  if (outage?.planned && (isStatusMasked(observed) || by?.kind === 'outage'))
    return !isRequested(evidence) || by !== undefined;
  if (by?.kind === 'outage' || (evidence.stop ?? evidence.seenDownAtMs) === undefined) return false;
  if (evidence.withMember) return true;
  const isUnfinished =
    work !== undefined && (work.end === null || (work.failed && work.end.atMs >= earliestStopMs(record)));
  return isUnfinished && stoppedSince(record).atMs >= work.startedAtMs;
}

/** Without an uptime, only the instance itself shows whether it survived. */
function wentDown(
  record: InstanceRecord,
  outage: Outage,
  { instance, disruptionOf }: InstanceObservation,
): boolean {
  const { evidence, lastUsedAtMs } = record;
  const { rebooted, restarted, silentSince } = outage;
  if (outage.shutDownAtMs !== undefined) {
    if ((evidence.stop ?? evidence.seenDownAtMs) !== undefined) return true;
    // The daemon exits after it has stopped the last instance, unless it is killed.
    const hasSurvived = isRunningStatus(instance?.status ?? '') && instance?.lastUsedAtMs === lastUsedAtMs;
    if (outage.contact !== 'responding' && !hasSurvived) return true;
  }
  if (rebooted === true || (restarted && (evidence.withMember ?? evidence.stop) !== undefined)) return true;
  if (rebooted === false) return false;
  const hasStopped = instance?.status === 'Stopped' || (instance && instance.lastUsedAtMs !== lastUsedAtMs);
  const isHealed = disruptionOf(record.member)?.cause !== 'failure' && instance?.location !== record.member;
  // A daemon can get the same process ID after a reboot.
  if (evidence.withMember && outage.backAtMs !== null && instance?.location === record.member) return true;
  return hasStopped === true && silentSince !== null && (restarted || isHealed);
}

/** Dates a stop that had no event. It followed the host's last response, unless the instance was seen down before. */
function lostSince({ evidence: { seenDownAtMs }, lastRunningAtMs }: InstanceRecord, outage: Outage): Since {
  const { silentSince, bootAtMs, backAtMs, lastSeenAtMs, since } = outage;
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

function byOutage(
  record: InstanceRecord,
  home: Disruption | undefined,
  observed: InstanceObservation,
): Attribution | undefined {
  const { member, evidence, state } = record;
  const known = record.by?.kind === 'outage' ? record.by : undefined;
  if (home?.outage === undefined) return known;
  const { outage } = home;
  const { bootAtMs, backAtMs, shutDownAtMs } = outage;
  const outageAtMs = outage.since.atMs;
  if (known?.outageAtMs !== outageAtMs) {
    const isExplained =
      isStatusMasked(observed) ||
      outage.restarted ||
      evidence.withMember ||
      home.healed ||
      home.phase === 'stopping';
    const overlaps =
      (backAtMs ?? Infinity) > earliestStopMs(record) ||
      ((home.phase === 'away' || observed.host?.status === 'Offline') && isStatusMasked(observed));
    const isLater = !isUndecided(record) && 'atMs' in state && outage.lastSeenAtMs >= state.atMs;
    if (!isExplained || !overlaps || isLater) return known;
  }
  const since = known?.since ?? (evidence.stop ? stoppedSince(record) : outage.since);
  // It has been down since an earlier outage.
  if (known?.downSince && known.downSince.atMs < Math.min(outage.lastSeenAtMs, shutDownAtMs ?? Infinity))
    return { ...known, outageAtMs };
  const by: Attribution = {
    kind: 'outage',
    member,
    outageAtMs,
    since,
    ...(bootAtMs !== null && { bootAtMs }),
    ...(shutDownAtMs !== undefined && { isShutdown: true }),
  };
  if (!wentDown(record, outage, observed)) return by;
  if (evidence.stop) return { ...by, downSince: stoppedSince(record) };
  return {
    ...by,
    downSince: by.isShutdown ? shutDownSince(record, outage, observed.nowMs) : lostSince(record, outage),
  };
}

export function attribute(record: InstanceRecord, observed: InstanceObservation): Attribution | undefined {
  const { member, origin, by, lastRunningAtMs } = record;
  if (lastRunningAtMs === null) return undefined;
  // What seemed to be a shutdown has turned out to be none.
  if (
    by?.kind === 'outage' &&
    by.isShutdown &&
    observed.host?.server_name === member &&
    observed.host.disruption?.outage === undefined &&
    isUndecided(record)
  ) {
    const { by: _by, ...rest } = record;
    return attribute(rest, observed);
  }
  if (by?.kind === 'restore') return by;
  if (origin !== undefined && by === undefined && isStoppedByRestore(record, observed.disruptionOf(origin)))
    return { kind: 'restore', member: origin, planned: false };
  const home = observed.disruptionOf(member);
  // Without its operation, a failed restore looks like another evacuation, so remember that a start was due.
  if (by?.kind === 'evacuation' && home?.cause === 'restore' && home.work?.result === 'unknown')
    return { ...by, kind: 'restore' };
  return home !== undefined && isStoppedByEvacuation(record, home, observed)
    ? {
        kind: 'evacuation',
        member,
        planned: awaitsRestore(home) || (by?.kind === 'evacuation' && by.planned),
      }
    : byOutage(record, home, observed);
}
