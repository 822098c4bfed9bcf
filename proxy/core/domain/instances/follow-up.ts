/** What follows from an instance's record: when to read the instance again, how it counts and when to forget it. */

import type { ClusterIdentity } from '#core/wire/snapshot.ts';
import { isGivenUp } from '../disruptions/disruption.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { awaitsHeartbeat } from '../members/member-status.ts';
import { UNKNOWN, isRunningStatus } from './instance.ts';
import { type InstanceObservation, type InstanceRecord, diagnosisOf, isFinished } from './interruption.ts';
import { awaitsStop, isShutDown } from './shutdown.ts';
import { isRequested, readableFromMs } from './stop-evidence.ts';

/** Returns the time from which a reading would advance the record. */
export function wantedFromMs(record: InstanceRecord, observed: InstanceObservation): number | undefined {
  const { state, evidence, noticedAtMs } = record;
  const { instance, previousReadAtMs, readAtMs, host } = observed;
  if (state.is === 'running' || state.is === 'idle') return undefined;
  if (instance === undefined) return Math.max(previousReadAtMs, noticedAtMs) + GRACE_MS.stop;
  // The cluster relays no events of a member that it lists as Offline, but the member itself can be read.
  if (awaitsStop(record, observed))
    return host?.status === 'Offline' ? readAtMs + GRACE_MS.lateEvent : undefined;
  if (isRunningStatus(instance.status)) return readableFromMs(evidence);
  // Only a reading after the stop has ended confirms the mark of a shutdown.
  if (state.is === 'due')
    return readAtMs < readableFromMs(evidence)
      ? Math.min(state.atMs + GRACE_MS.stop, state.dueAtMs)
      : state.dueAtMs;
  if (state.is !== 'excused' || host?.disruption?.phase !== 'starting') return undefined;
  if (instance.status === UNKNOWN && host.status === 'Offline') return host.disruption.phaseAtMs;
  // A host that has just booted starts its instances before Rollcall receives its events again.
  return instance.status === 'Stopped' ? readAtMs + GRACE_MS.lateEvent : undefined;
}

export const outageAtOf = (record: InstanceRecord | undefined): number | undefined =>
  record?.by?.kind === 'outage' ? record.by.outageAtMs : undefined;

/** A member that returns without quorum is listed as Offline until its next heartbeat, which hides its instances. */
export const isHiddenByLateReport = (
  result: InstanceRecord,
  { instance, host, nowMs }: InstanceObservation,
  cluster: ClusterIdentity,
): boolean =>
  instance?.status === UNKNOWN &&
  host !== undefined &&
  awaitsHeartbeat(host.probe, nowMs, cluster) &&
  host.disruption?.outage?.since.atMs === outageAtOf(result);

/** The instances of a member that is in one of these states are down, although they cannot be read. */
export const isLost = (record: InstanceRecord, { host }: InstanceObservation): boolean =>
  isGivenUp(host?.disruption) || isShutDown(record);

/** A closed record is kept while late evidence can change it, and while its member's outage is summed up. */
export function isObsolete(record: InstanceRecord, observed: InstanceObservation): boolean {
  const { state, by, evidence } = record;
  if (state.is !== 'running' && state.is !== 'idle') return false;
  const { instance, readAtMs, nowMs } = observed;
  const isUnread = instance?.status === UNKNOWN || readAtMs < (evidence.stop?.seenAtMs ?? 0);
  if (!isFinished(record) && (isUnread || isRunningStatus(instance?.status ?? ''))) return false;
  const { phase, phaseAtMs = 0 } =
    (by?.kind === 'outage' ? observed.disruptionOf(by.member) : undefined) ?? {};
  return phase !== 'away' && phase !== 'starting' && nowMs - Math.max(state.atMs, phaseAtMs) > GRACE_MS.start;
}

/** Whether the instance stopped by itself, without a request or a disruption of its member. */
export const isOwnStop = (record: InstanceRecord | undefined): boolean =>
  record !== undefined &&
  record.by === undefined &&
  !record.evidence.withMember &&
  !isRequested(record.evidence) &&
  (record.evidence.stop?.isExit ?? diagnosisOf(record)?.kind === 'stopped');
