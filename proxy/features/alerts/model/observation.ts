/** Determines what a snapshot shows about each problem: that it holds, that it has ended, or neither. */
import { assess } from '../../../domain/assess.ts';
import { verdictOf } from '../../../domain/diff.ts';
import { isReadingFresh } from '../../../domain/freshness.ts';
import { qualifiedName } from '../../../domain/instance-name.ts';
import { awaitsHeartbeat, probeStatusOf } from '../../../domain/member-status.ts';
import { allReportedOffline } from '../../../domain/quorum.ts';
import { anyServerResponds, isDatabaseFailing, isMemberListCurrent } from '../../../domain/reachability.ts';
import { MINUTE_MS } from '../../../domain/time.ts';
import type { IncidentState, TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { ClusterSnapshot, Member } from '../../../wire/snapshot.ts';
import type { Verdict } from '../../../wire/verdict.ts';
import { UNREACHABLE_KEY, DATABASE_KEY, memberDownKey } from './causes.ts';
import { isExpectedByRun } from './expected-by-run.ts';
import { type Finding, findingsOf, mayBeDown } from './findings.ts';

export type Observation = {
  snapshot: ClusterSnapshot;
  verdict: Verdict;
  findings: ReadonlyMap<string, Finding>;
  /** Interprets the lack of a finding for a problem. */
  absenceOf(problem: TrackedProblem): Absence;
};

export type Absence =
  | { status: 'unobserved' | 'recovering' }
  | { status: 'clear'; atMs: number; outcome: TrackedProblem['outcome'] };

/** The expected time between snapshots at the default poll interval. */
const SNAPSHOT_FRESH_MS = 2200;

/** After an outage, the cluster needs up to this long to elect a leader, record heartbeats and assign roles. */
const RECOVERY_MS = MINUTE_MS;
const RECOVERY_CAUSES: ReadonlySet<string> = new Set(['all-offline', 'no-leader', 'few-voters']);

/** The member list does not show these problems, so only the member's own data can end them. */
const MEASURED_CAUSES: ReadonlySet<string> = new Set(['pool-full', 'memory-full', 'slow']);

/** After its start, Rollcall needs this long to learn a member's usual response time. */
const LATENCY_BASELINE_MS = 5 * MINUTE_MS;

/** Every cluster is checked each second, so reuse the cached verdict if it is recent and healthy. */
function verdictAt(snapshot: ClusterSnapshot, nowMs: number): Verdict {
  const cached = Math.abs(nowMs - snapshot.observedAtMs) < SNAPSHOT_FRESH_MS ? verdictOf(snapshot) : null;
  return cached?.level === 'ok' ? cached : assess(snapshot, nowMs);
}

/** Whether a finding is a normal step in the recovery from a current or recent outage. */
function isPartOfRecovery({ cause, subject }: Finding, state: IncidentState, nowMs: number): boolean {
  if (cause === 'electing')
    return state.problems.some(({ key, isOpen }) => key === UNREACHABLE_KEY && isOpen);
  if (!RECOVERY_CAUSES.has(cause)) return false;
  const outages = [
    ...state.problems,
    ...state.recent.filter(({ endedAtMs }) => nowMs - endedAtMs < RECOVERY_MS),
  ];
  const isMemberOutage = (key: string): boolean =>
    subject.member === null ? key.startsWith(memberDownKey('')) : key === memberDownKey(subject.member);
  return outages.some(
    ({ key }) =>
      key === DATABASE_KEY || key === UNREACHABLE_KEY || (cause === 'few-voters' && isMemberOutage(key)),
  );
}

function hasFreshReading(
  { cause, subject }: TrackedProblem,
  member: Member,
  snapshot: ClusterSnapshot,
  nowMs: number,
): boolean {
  const { rings, watchedSinceMs } = snapshot;
  const { vitals, unavailable = [] } = member;
  if (cause === 'pool-full') return isReadingFresh(vitals.poolsAtMs, rings.pools, nowMs);
  if (cause === 'memory-full') return isReadingFresh(vitals.resourcesAtMs, rings.resources, nowMs);
  if (cause === 'slow') return Math.abs(nowMs - watchedSinceMs) >= LATENCY_BASELINE_MS;
  if (subject.kind === 'instance')
    return isReadingFresh(rings.instances.observedAtMs, rings.instances, nowMs);
  return !unavailable.some(
    (each) =>
      each.kind === subject.kind &&
      qualifiedName(each) === qualifiedName({ ...subject, name: subject.name ?? '' }),
  );
}

const UNOBSERVED: Absence = { status: 'unobserved' };

function absenceIn(
  snapshot: ClusterSnapshot,
  { quorum, reasons }: Verdict,
  nowMs: number,
): Observation['absenceOf'] {
  const { members } = snapshot;
  const byName = new Map(members.map((member) => [member.server_name, member]));
  const isReadable =
    members.length > 0 && isMemberListCurrent(snapshot, nowMs) && !isDatabaseFailing(snapshot, nowMs);
  const hasStatuses = isReadable && !allReportedOffline(members);
  const clear = (outcome: TrackedProblem['outcome'] = null, atMs = nowMs): Absence => ({
    status: 'clear',
    atMs,
    outcome,
  });

  const ofCluster = (problem: TrackedProblem): Absence => {
    if (problem.cause === 'recording') return clear();
    if (problem.key === UNREACHABLE_KEY && anyServerResponds(snapshot, nowMs))
      return quorum.state === 'electing' ? { status: 'recovering' } : clear();
    if (!isReadable) return UNOBSERVED;
    if (problem.subject.kind === 'cluster') return clear();
    return members.some((member) => hasFreshReading(problem, member, snapshot, nowMs)) ? clear() : UNOBSERVED;
  };

  const ofDownMember = (problem: TrackedProblem, member: Member): Absence => {
    const { probe, status, statusSince } = member;
    const { state } = probeStatusOf(probe, snapshot, nowMs);
    if (!hasStatuses || status === 'Offline')
      return state === 'answering' ? { status: 'recovering' } : UNOBSERVED;
    if (state === 'answering') {
      // The outage ended with the first response, unless the member stayed Offline for longer than a heartbeat.
      const atMs = awaitsHeartbeat(probe, statusSince.atMs) ? probe.since.atMs : statusSince.atMs;
      return clear(null, atMs > problem.presentSinceMs ? Math.min(atMs, nowMs) : nowMs);
    }
    if (state === 'pending') return probe.failure === null ? UNOBSERVED : clear();
    return mayBeDown(member, snapshot, nowMs) ? clear('maintenance') : UNOBSERVED;
  };

  return (problem) => {
    // The verdict shows missing voters as a notice while a member outage explains them.
    if (problem.cause === 'few-voters' && reasons.some(({ code }) => code === 'few-voters'))
      return UNOBSERVED;
    if (problem.cause === 'evacuation-incomplete' && snapshot.rings.instances.status === 'pending')
      return UNOBSERVED;
    if (problem.subject.member === null) return ofCluster(problem);
    const member = byName.get(problem.subject.member);
    if (member === undefined) return isReadable ? clear('removed') : UNOBSERVED;
    if (problem.cause === 'member-down') return ofDownMember(problem, member);
    if (!hasStatuses) return UNOBSERVED;
    // The member list alone shows that a status has changed.
    if (problem.subject.kind === 'member' && !MEASURED_CAUSES.has(problem.cause)) return clear();
    const { state } = probeStatusOf(member.probe, snapshot, nowMs);
    const isUp = state === 'answering' || (state === 'pending' && member.probe.failure !== null);
    const isCurrent =
      isUp && member.status !== 'Offline' && hasFreshReading(problem, member, snapshot, nowMs);
    return isCurrent ? clear() : UNOBSERVED;
  };
}

export function observe(state: IncidentState, snapshot: ClusterSnapshot, nowMs: number): Observation {
  const verdict = verdictAt(snapshot, nowMs);
  const findings = findingsOf(snapshot, verdict.reasons, nowMs);
  for (const finding of findings.values())
    if (
      finding.role === 'fault' &&
      (isPartOfRecovery(finding, state, nowMs) || isExpectedByRun(finding, snapshot, nowMs))
    )
      findings.set(finding.key, { ...finding, role: 'expected' });
  let absenceOf: Observation['absenceOf'] | undefined;
  return {
    snapshot,
    verdict,
    findings,
    absenceOf: (problem) => (absenceOf ??= absenceIn(snapshot, verdict, nowMs))(problem),
  };
}
