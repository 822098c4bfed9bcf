/** Splits the reasons of a verdict into findings, each with one subject and one cause. */
import { qualifiedName } from '../../../domain/instance-name.ts';
import { unplannedDowntime } from '../../../domain/maintenance-run.ts';
import { awaitsHeartbeat, shapeOf } from '../../../domain/member-status.ts';
import { isMemberListCurrent } from '../../../domain/reachability.ts';
import { outageStart } from '../../../domain/outage-start.ts';
import { upgradeOf } from '../../../domain/upgrade.ts';
import type { ProblemSubject, Severity } from '../../../wire/incident.ts';
import type { ClusterSnapshot, Member, Since } from '../../../wire/snapshot.ts';
import { DEFAULT_THRESHOLDS } from '../../../wire/thresholds.ts';
import type { Reason, ReasonCode } from '../../../wire/verdict.ts';
import { UNREACHABLE_KEY, DATABASE_KEY, memberDownKey } from './causes.ts';

/** Evidence of a problem in one snapshot. */
export type Finding = {
  key: string;
  subject: ProblemSubject;
  cause: string;
  severity: Severity;
  label: string;
  predicate: string;
  since: Since | undefined;
  /** A sentence with current figures. It is not stored, because it changes constantly. */
  detail: string | null;
  /** `recovering` and `expected` findings keep a problem open, but never raise one. */
  role: 'fault' | 'recovering' | 'expected';
};

export const CLUSTER: ProblemSubject = { kind: 'cluster', name: null, member: null };

type ClusterRule = [key: string, cause: string, label: string, predicate: string];

const CLUSTER_RULES: Partial<Record<ReasonCode, ClusterRule>> = {
  'quorum-lost': [DATABASE_KEY, 'quorum-lost', 'Quorum', 'is lost'],
  'database-silent': [DATABASE_KEY, 'database-down', 'The cluster database', 'is not responding'],
  electing: [DATABASE_KEY, 'electing', 'The cluster database', 'is electing a leader'],
  'quorum-recovering': [DATABASE_KEY, 'electing', 'The cluster database', 'is electing a leader'],
  unreachable: [UNREACHABLE_KEY, 'cluster-unreachable', 'The cluster', 'is unreachable'],
  'list-failing': ['cluster/unreadable', 'cluster-unreadable', 'The member list', 'is unreadable'],
  'not-trusted': ['cluster/unreadable', 'cluster-unreadable', "Rollcall's certificate", 'is rejected'],
  'not-clustered': ['cluster/unreadable', 'cluster-unreadable', 'The server', 'is not part of a cluster'],
  'certificate-mismatch': ['cluster/pin', 'certificate-mismatch', 'The server certificate', 'is not trusted'],
  'all-offline': ['cluster/heartbeats', 'all-offline', 'The cluster', 'is missing all heartbeats'],
  'no-leader': ['cluster/leader', 'no-leader', 'The cluster database', 'is without a leader'],
  'few-voters': ['cluster/voters', 'few-voters', 'The cluster database', 'is short of voters'],
  blocked: ['cluster/upgrade', 'upgrade', 'The cluster', 'is being upgraded'],
};

const DOWN_PREDICATES: Partial<Record<ReasonCode, string>> = {
  offline: 'is offline',
  silent: 'is unreachable',
  unreachable: 'is unreachable',
  'evacuated-silent': 'is unreachable',
  'wrong-answer': 'is sending unexpected responses',
  'offline-yet-answering': 'is reachable but reported as offline',
  'checking-resources': 'is being checked',
};

export const PREDICATES: Readonly<Record<string, string>> = {
  'probe-stale': 'is not being probed',
  blocked: 'is blocked',
  'unknown-status': 'is in an unrecognized status',
  'few-voters': 'is missing as a voter',
  'memory-full': 'is almost out of memory',
  slow: 'is slow to respond',
  'evacuation-incomplete': 'is incompletely evacuated',
  'evacuated-too-long': 'is overdue for a restore',
  'evacuated-at-shutdown': 'is still evacuated after a shutdown',
  'maintenance-failed': 'is not fully restored after maintenance',
  'pool-full': 'is almost full',
  'pool-unavailable': 'is unavailable',
  'network-unavailable': 'is unavailable',
  'instance-stopped': 'is stopped',
  'instance-not-restarted': 'is stopped after a member restart',
  'instance-error': 'is in Error',
  'instance-restart-loop': 'is restarting in a loop',
};

/** These reasons are about the evacuation itself, so they count although the member is evacuated. */
const EVACUATION_CODES: ReadonlySet<ReasonCode> = new Set([
  'evacuated-too-long',
  'evacuated-at-shutdown',
  'evacuation-incomplete',
  'maintenance-failed',
]);

/** A member that an operator evacuated is expected to be unavailable. */
const isManuallyEvacuated = ({ status, evacuatedBy }: Member): boolean =>
  shapeOf(status) === 'evacuated' && evacuatedBy === undefined;

/** A maintenance run knows when its member should be up, which limits the downtime that is expected. */
export const mayBeDown = (member: Member, snapshot: ClusterSnapshot, nowMs: number): boolean =>
  isManuallyEvacuated(member) && unplannedDowntime(member, snapshot, nowMs) === null;

const sinceOf = ({ sinceMs, witnessed }: Reason): Since | undefined =>
  sinceMs === null ? undefined : { atMs: sinceMs, witnessed: witnessed ?? true };

/** A reason has the earliest start of all its members, so look up the start for one of them. */
const trackedSince = (reason: Reason, member: string | null, snapshot: ClusterSnapshot): Since | undefined =>
  snapshot.problems?.find(({ code, subject }) => code === reason.code && subject.member === member)?.since;

function baseOf(reason: Reason): Omit<Finding, 'key' | 'subject' | 'label'> {
  const { code, level, text } = reason;
  return {
    cause: code,
    severity: level === 'notice' ? 'degraded' : level,
    predicate: PREDICATES[code] ?? 'is unhealthy',
    since: sinceOf(reason),
    detail: text,
    role: 'fault',
  };
}

function clusterFinding(reason: Reason): Finding {
  const base = { ...baseOf(reason), subject: CLUSTER };
  if (reason.code === 'certificate-expiring') {
    // The reason has no field that identifies the certificate.
    const [label = ''] = reason.text.split(' expire');
    return { ...base, key: `certificate-expiring/${label}`, label, predicate: 'is due for renewal' };
  }
  const rule = CLUSTER_RULES[reason.code];
  if (rule === undefined) return { ...base, key: `cluster/${reason.code}`, label: 'The cluster' };
  const [key, cause, label, predicate] = rule;
  if (reason.code === 'quorum-recovering')
    return { ...base, key, cause, label, predicate, role: 'recovering' };
  // The short outage at the end of an upgrade is no escalation.
  return { ...base, key, cause, label, predicate, ...(cause === 'upgrade' && { severity: 'degraded' }) };
}

function memberSince(reason: Reason, member: Member, snapshot: ClusterSnapshot): Since | undefined {
  const { statusSince, probe } = member;
  if (reason.members.length === 1) return sinceOf(reason);
  if (reason.code === 'slow' && probe.slow) return { atMs: probe.slow.sinceMs, witnessed: true };
  if (reason.code === 'evacuated-too-long') {
    const { evacuatedMs } = snapshot.thresholds ?? DEFAULT_THRESHOLDS;
    return { ...statusSince, atMs: statusSince.atMs + evacuatedMs };
  }
  if (['blocked', 'unknown-status', 'evacuated-at-shutdown'].includes(reason.code)) return statusSince;
  return trackedSince(reason, member.server_name, snapshot);
}

function memberFinding(reason: Reason, member: Member, snapshot: ClusterSnapshot, nowMs: number): Finding[] {
  const { code } = reason;
  const name = member.server_name;
  const base = { ...baseOf(reason), subject: { kind: 'member' as const, name, member: name }, label: name };
  const isExpected = isManuallyEvacuated(member) && !EVACUATION_CODES.has(code);
  const predicate = DOWN_PREDICATES[code];
  if (predicate === undefined) {
    const since = memberSince(reason, member, snapshot);
    return [{ ...base, key: `${code}/${name}`, since, role: isExpected ? 'expected' : 'fault' }];
  }
  if (mayBeDown(member, snapshot, nowMs)) return [];
  const explainsItself = code === 'evacuated-silent' && isExpected;
  const isBack =
    code === 'checking-resources' ||
    (code === 'offline-yet-answering' && awaitsHeartbeat(member.probe, nowMs));
  return [
    {
      ...base,
      key: memberDownKey(name),
      cause: 'member-down',
      predicate,
      since: outageStart(member, snapshot),
      detail:
        explainsItself || code === 'wrong-answer' || code === 'offline-yet-answering' ? reason.text : null,
      role: isBack ? 'recovering' : 'fault',
    },
  ];
}

function hostedFindings(reason: Reason, snapshot: ClusterSnapshot, members: Map<string, Member>): Finding[] {
  const { code, subjects = [] } = reason;
  const instanceStarts = new Map(snapshot.instanceProblems?.map((each) => [qualifiedName(each), each.since]));
  return subjects.map((subject): Finding => {
    const name = qualifiedName(subject);
    const base = { ...baseOf(reason), subject };
    // An instance has one problem at a time, and keeps it when it moves to another member.
    if (subject.kind === 'instance')
      return { ...base, key: `instance/${name}`, label: name, since: instanceStarts.get(name) };
    const member = subject.member === null ? undefined : members.get(subject.member);
    const located = {
      ...base,
      key: `${code}/${name}/${subject.member ?? ''}`,
      label: subject.member === null ? name : `${name} on ${subject.member}`,
    };
    if (code === 'pool-full') {
      const role = member !== undefined && isManuallyEvacuated(member) ? 'expected' : 'fault';
      return { ...located, role, since: trackedSince(reason, subject.member, snapshot) };
    }
    const resource = member?.unavailable?.find(
      (each) => each.kind === subject.kind && qualifiedName(each) === name,
    );
    return { ...located, since: resource?.since };
  });
}

function recordingFindings({ recording: { state, reason, sinceMs } }: ClusterSnapshot): Finding[] {
  if (state === 'recording') return [];
  return [
    {
      key: 'recording',
      subject: CLUSTER,
      cause: 'recording',
      severity: 'degraded',
      label: 'History recording',
      predicate: 'is failing',
      since: sinceMs === null ? undefined : { atMs: sinceMs, witnessed: true },
      detail: `Rollcall cannot record history${reason === null ? '' : `: ${reason}`}.`,
      role: 'fault',
    },
  ];
}

function isClusterWide({ code, members }: Reason, snapshot: ClusterSnapshot, nowMs: number): boolean {
  if (members.length === 0 || code === 'electing') return true;
  if (code !== 'blocked' || upgradeOf(snapshot) === null) return false;
  return members.length === snapshot.members.length || !isMemberListCurrent(snapshot, nowMs);
}

/** Returns the findings by key. `reasons` are sorted worst first, so the worst one for a key is used. */
export function findingsOf(
  snapshot: ClusterSnapshot,
  reasons: readonly Reason[],
  nowMs: number,
): Map<string, Finding> {
  const relevant = reasons.filter(
    ({ code, level }) => code !== 'waiting' && (level !== 'notice' || code === 'slow'),
  );
  const members = new Map(relevant.length === 0 ? [] : snapshot.members.map((m) => [m.server_name, m]));
  const all = relevant.flatMap((reason) => {
    if (reason.subjects !== undefined) return hostedFindings(reason, snapshot, members);
    if (isClusterWide(reason, snapshot, nowMs)) return clusterFinding(reason);
    return reason.members
      .flatMap((name) => members.get(name) ?? [])
      .flatMap((member) => memberFinding(reason, member, snapshot, nowMs));
  });
  const findings = new Map<string, Finding>();
  for (const finding of [...all, ...recordingFindings(snapshot)])
    if (!findings.has(finding.key)) findings.set(finding.key, finding);
  return findings;
}
