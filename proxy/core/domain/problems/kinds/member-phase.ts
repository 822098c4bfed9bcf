/** What all phases of a member's outage share: one key, one word, one start and one way to end. */

import { memberCondition } from '#core/domain/conditions.ts';
import { mayBeBehindPartition } from '#core/domain/database/cut-off.ts';
import { GRACE_MS } from '#core/domain/disruptions/grace.ts';
import { hasRejoinedSince, isDaemonOnly } from '#core/domain/disruptions/outage.ts';
import { awaitsHeartbeat, hasNoRoute, probeStatusOf } from '#core/domain/members/member-status.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { Described, Finding } from '../finding.ts';
import { type Predicate, type ProblemKind, has, is, subjectOf, was } from '../kind.ts';
import { downSince } from '../phrases.ts';
import { WITHDRAWN, isMemberOutage, isOpenProblem, memberDownKey } from '../record.ts';
import { RECOVERED, byMember, hasStatuses } from '../recovery.ts';
import type { Situation } from '../situation.ts';

export const memberRecovery: ProblemKind['recovery'] = byMember((member, situation, { state, since }) => {
  const { snapshot, nowMs } = situation;
  const { probe, statusSince } = member;
  const condition = memberCondition(member, snapshot, nowMs);
  const isResponding = probeStatusOf(probe, snapshot, nowMs).state === 'answering';
  if (condition === 'planned') return { outcome: 'maintenance' };
  const { outage } = member.disruption ?? {};
  if (outage && member.upgrade === 'waiting' && isDaemonOnly(outage)) {
    // The upgrade takes over from a routine restart. Any other outage lasts until the member responds.
    const beganWithStop = outage.since.atMs >= outage.lastSeenAtMs;
    const isShort = state !== 'recovering' && nowMs - (since?.atMs ?? nowMs) <= GRACE_MS.start;
    // A restart that overlaps the loss of a host can have been notified with it.
    const isHostLost = snapshot.problems?.some(
      (each) => isOpenProblem(each) && isMemberOutage(each) && each.params.isDaemonOnly !== true,
    );
    const isRoutine = beganWithStop && isShort && isHostLost !== true;
    return isRoutine ? { outcome: 'superseded' } : 'recovering';
  }
  // The first probes fail before Rollcall can tell that its own host may be the cause.
  if (since?.atMs === probe.since.atMs && mayBeBehindPartition(member, snapshot, nowMs))
    return { outcome: 'superseded', params: WITHDRAWN };
  // The cluster never reported a failure, and the failed probes are now known not to lead to this member.
  if (hasNoRoute(probe) && member.status !== 'Offline' && (since?.atMs ?? 0) >= statusSince.atMs)
    return { outcome: 'superseded', params: WITHDRAWN };
  if (!hasStatuses(situation) || member.status === 'Offline')
    return isResponding ? 'recovering' : 'unobserved';
  if (!isResponding) return condition === 'up' && hasNoRoute(probe) ? RECOVERED : 'unobserved';
  // The status of an evacuated member hides a partition, so only the database shows that it is back.
  if (probe.database !== undefined)
    return probe.database.state === 'served'
      ? { outcome: 'recovered', at: probe.database.since }
      : 'recovering';
  // The outage ended with the first response, unless the member stayed Offline for longer than a heartbeat.
  if (awaitsHeartbeat(probe, statusSince.atMs, snapshot.cluster)) {
    // After a data gap, the first response can precede the status that revealed the outage.
    const wasOver = state === 'recovering' && since !== undefined && since.atMs > probe.since.atMs;
    return { outcome: 'recovered', at: wasOver ? since : probe.since };
  }
  return {
    outcome: 'recovered',
    at: { ...statusSince, witnessed: statusSince.witnessed && state !== 'unobserved' },
  };
});

/** An outage keeps its first word, although the cluster lists the member as Offline later. */
export function failureWordOf({ code, params }: Pick<Described, 'code' | 'params'>): string {
  if (params.isShutdown === true) return 'shut down';
  return (params.beganAs ?? code) === 'offline' ? 'offline' : 'unreachable';
}

/** A member that has shut down did something, while the other words name a state. */
export const isInState = (state: string): Predicate =>
  state === 'shut down' ? [state, state, has('been shut down')] : is(state);

/** `stateOf` defaults to the word for a member that does not respond. */
export const phase = (
  stateOf: (problem: Described) => string = failureWordOf,
): Omit<ProblemKind, 'detect' | 'sentence' | 'label'> => ({
  recovery: memberRecovery,
  key: ({ subject }) => memberDownKey(subject.member),
  cause: () => 'member-down',
  notifies: 'faults',
  wording: {
    present: (problem) => isInState(stateOf(problem)),
    past: (problem) => was(stateOf(problem)),
    recovering: is('back'),
    resolved: is('back'),
  },
  groupBy: ({
    params: {
      beganAs: _beganAs,
      isDaemonOnly: _isDaemonOnly,
      isShutdown: _isShutdown,
      domain: _domain,
      domainSize: _domainSize,
      unawaitedCount: _unawaitedCount,
      ...params
    },
    state: progress,
  }) => [params, progress],
  nextStep: ({ subject, params }) =>
    params.isUnexplained !== undefined
      ? `Check the host of ${subject.member}. If this is planned work, dismiss the problem on its page.`
      : `Check that the host of ${subject.member} is up and connected to the network, then check its daemon.`,
});

export const findingOf = (member: Member, more: Partial<Finding>): Finding => ({
  subject: subjectOf(member),
  level: 'degraded',
  since: downSince(member),
  ...more,
});

/** Adds how the member went down. That still holds if the cluster lists it as Offline only after its return. */
export function outageOf(member: Member, more: Partial<Finding>): Finding {
  const { disruption } = member;
  const outage =
    disruption?.phase === 'away' || disruption?.phase === 'stopping' ? disruption.outage : undefined;
  const atMs = outage?.shutDownAtMs;
  if (atMs !== undefined && !hasRejoinedSince(member, atMs))
    return findingOf(member, {
      ...more,
      since: { atMs, witnessed: true },
      params: { ...more.params, isShutdown: true },
    });
  return findingOf(
    member,
    isDaemonOnly(outage) ? { ...more, params: { ...more.params, isDaemonOnly: true } } : more,
  );
}

/** The member list can show a failure before the first probe ends. The disruption is then still the stored one. */
function lastSeenAtOf({ probe, disruption }: Member, watchedSinceMs: number): number | undefined {
  const outage = disruption?.outage;
  const probedAtMs = probe.observedAtMs ?? Infinity;
  if (probedAtMs >= watchedSinceMs || outage?.backAtMs === null) return outage?.lastSeenAtMs;
  return probe.state === 'answering' ? probedAtMs : undefined;
}

/** An outage that is found after a data gap began after the member's last response before it. */
export const withBound =
  ({ memberNamed, snapshot: { watchedSinceMs } }: Situation) =>
  (finding: Finding): Finding => {
    const { since, subject } = finding;
    const member = memberNamed(subject.member);
    const afterMs = (member && lastSeenAtOf(member, watchedSinceMs)) ?? Infinity;
    const isInGap = since?.witnessed === false && afterMs < watchedSinceMs && watchedSinceMs <= since.atMs;
    return isInGap ? { ...finding, since: { ...since, afterMs } } : finding;
  };
