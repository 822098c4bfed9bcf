/** Decides whether the subject of a problem really had a fault. A fault of another subject justifies nothing. */

import type { Problem } from '#core/wire/incident.ts';
import { QUIET_FAULTS } from '../quiet/faults.ts';
import { type Evidence, hasSubject } from './evidence.ts';
import {
  type Frame,
  canReadInstance,
  canReadMember,
  hasPromptLists,
  idOf,
  instanceIn,
  isHealthy,
  isHostDown,
  isWatched,
  mayBeDown,
  memberIn,
  receivesEvents,
  responds,
} from './observability.ts';
import type { Outage } from './outages.ts';
import { type Span, between, during, endOfWait, overlaps, spansWhere } from './spans.ts';
import {
  AFTERMATH_MS,
  FRESH_MS,
  INSTANCE_EVENT_MS,
  INSTANCE_POLL_MS,
  RESTART_LOOP_MS,
  RESTORE_AFTER_REBOOT_MS,
  RESTORE_AFTER_UNSEEN_WORK_MS,
  SERVER_STATUS_MS,
  TICK_MS,
} from './tolerances.ts';

export function hasFault(evidence: Evidence, problem: Problem, span: Span): boolean {
  const { frames, outages, log } = evidence;
  const { cause, subject, witnessed } = problem;
  const name = subject.name ?? '';
  const since = (ms: number): Span => ({ fromMs: span.fromMs - ms, toMs: span.toMs + TICK_MS });
  // `quiet-failures-are-reported` checks the times and the subject of these.
  if (cause in QUIET_FAULTS)
    return log.steps.some(({ step }) => step.kind === 'quiet' && step.code === cause);
  if (cause === 'instance-restart-loop') return restartsOf(evidence, name, since(RESTART_LOOP_MS)) >= 3;
  if (subject.kind === 'instance') return mayBeCalledDown(evidence, name, since(0), !witnessed);
  if (subject.kind === 'cluster') return during(frames, since(SERVER_STATUS_MS)).some(clusterFault(cause));
  if (cause === 'evacuated-too-long' && isRestoreOverdue(evidence, name, span.fromMs)) return true;
  if (subject.kind === 'member' && cause !== 'member-down' && cause !== 'rebooted')
    return during(frames, since(AFTERMATH_MS)).some((frame) => isTroubled(frame, name));
  return outages.some(
    (outage) =>
      (subject.kind === 'member' ? outage.label === name : hasSubject(problem, outage)) &&
      overlaps(since(SERVER_STATUS_MS), outage) &&
      (outage.kind !== 'member' || !isMaintenance(frames, outage)),
  );
}

const clusterFault =
  (cause: string) =>
  ({ truth, view }: Frame): boolean => {
    const { members, database, isCertificateRejected } = truth;
    if (cause === 'upgrade') return truth.isUpgrading === true;
    if (cause === 'few-voters')
      return members.some((each) => !isHealthy(each) || each.evacuation === 'healed');
    const isHandover = view?.snapshot.maintenanceRun !== undefined && members.every(isHealthy);
    return (
      isCertificateRejected ||
      database === 'lost' ||
      (database === 'electing' && !isHandover) ||
      members.every((each) => !responds(each) || (each.name === truth.ownHost?.member && members.length > 1))
    );
  };

/** Whether something is wrong with the member, what it hosts, or the requests that concern it. */
function isTroubled(frame: Frame, name: string): boolean {
  const { truth } = frame;
  const member = memberIn(frame, name);
  if (member === undefined) return false;
  const hosted = truth.instances.filter((each) => each.member === name);
  return (
    member.fullPools.length + member.unavailablePools.length > 0 ||
    ['failed', 'healed'].includes(member.evacuation) ||
    (mayBeDown(member) ? hosted.some(({ stopped }) => !stopped) : !isHealthy(member)) ||
    hosted.some(({ stopped }) => stopped !== null && stopped !== 'requested' && stopped !== 'planned') ||
    truth.areResponsesSlow
  );
}

/** Whether a watched instance waits for a restore long after a reboot, or after a time in which work could go unseen. */
function isRestoreOverdue({ frames, setup }: Evidence, name: string, atMs: number): boolean {
  const watched = setup.instances.filter(isWatched).map(({ id }) => id);
  const isWaiting = ({ truth }: Frame): boolean =>
    truth.instances.some(
      ({ id, member, stopped }) => member === name && stopped === 'planned' && watched.includes(id),
    );
  const wait = spansWhere(frames, isWaiting).find((each) => each.fromMs <= atMs && atMs < each.toMs);
  if (wait === undefined) return false;
  const olderThan = (ms: number): Frame[] => between(frames, wait.fromMs, atMs - ms + FRESH_MS);
  const hidesOperations = setup.access === 'projects' || setup.access === 'restricted';
  return (
    olderThan(RESTORE_AFTER_REBOOT_MS).some((frame) => isHostDown(frame, name)) ||
    olderThan(RESTORE_AFTER_UNSEEN_WORK_MS).some((frame) => hidesOperations || !canReadMember(frame, name))
  );
}

/** The downtime of an evacuated member is a fault only if quorum is lost meanwhile. */
const isMaintenance = (frames: readonly Frame[], outage: Outage): boolean =>
  during(frames, outage).every(
    (frame) => mayBeDown(memberIn(frame, outage.label)) && frame.truth.database !== 'lost',
  );

/** A restart can be too short for a frame to show the instance as stopped. */
function restartsOf({ frames }: Evidence, name: string, span: Span): number {
  const id = idOf(frames, name);
  const runs = during(frames, span).map((frame) => instanceIn(frame, id)?.run);
  return new Set(runs.filter((run) => run !== undefined)).size - 1;
}

/** If the request for a stop was not observable, Rollcall may report the stop, but only as one that it did not see. */
export const mayBeCalledDown = (
  { outages, frames }: Evidence,
  name: string,
  span: Span,
  admitsDoubt: boolean,
): boolean =>
  outages.some(
    (outage) =>
      outage.kind === 'instance' &&
      outage.names.includes(name) &&
      outage.fromMs <= span.toMs &&
      (outage.unplanned !== null || (admitsDoubt && !receivesEvents(frames, outage.fromMs))) &&
      (span.fromMs <= outage.toMs || span.fromMs <= recoveryDueMs(frames, outage)),
  );

/** Returns the time by which Rollcall must have noticed that the instance runs again. */
function recoveryDueMs(frames: readonly Frame[], { label, cause, toMs }: Outage): number {
  const isPrompt =
    cause !== 'hung' &&
    receivesEvents(frames, toMs) &&
    between(frames, toMs, toMs + INSTANCE_EVENT_MS).every(hasPromptLists);
  const waitMs = isPrompt ? INSTANCE_EVENT_MS : INSTANCE_POLL_MS;
  return endOfWait(between(frames, toMs, Infinity), (frame) =>
    canReadInstance(frame, label) ? waitMs : null,
  );
}
