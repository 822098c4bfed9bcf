/** Derives alertable problems from the reasons in a cluster's verdict, one per affected member. */
import { LEVEL_RANK, assess } from '../../domain/assess.ts';
import { verdictOf } from '../../domain/diff.ts';
import { diagnoseUnreachable } from '../../domain/unreachable.ts';
import { HOSTED_CODES, hostedProblems } from './hosted-problems.ts';
import type { Reason, Verdict } from '../../wire/verdict.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import { shapeOf } from '../../domain/member-status.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Level, ReasonCode } from '../../wire/verdict.ts';

export type Problem = {
  /** Identifies the problem. It stays the same when the text changes. */
  key: string;
  /** Null for a cluster-wide problem. */
  member: string | null;
  level: Level;
  text: string;
  /** Whether member statuses are unreliable while this problem lasts. */
  hidesMemberStatus: boolean;
  /** The minimum duration before alerting. Applies only if it exceeds the configured delay. */
  afterMs: number;
};

/**
 * Reasons that are alerted separately, with their minimum durations. All other reasons concern availability
 * and often cause each other, so they are grouped into one outage.
 */
const SEPARATE_ALERT_DELAYS: Partial<Record<ReasonCode, number>> = {
  'pool-full': MINUTE_MS,
  'memory-full': 5 * MINUTE_MS,
  'certificate-expiring': MINUTE_MS,
  slow: 5 * MINUTE_MS,
  'evacuated-too-long': 0,
  'evacuated-at-shutdown': 0,
  'evacuation-incomplete': 0,
};

/** These reasons are about the evacuation itself, so they alert although the member is evacuated. */
const EVACUATION_REASONS: ReadonlySet<ReasonCode> = new Set([
  'evacuated-too-long',
  'evacuated-at-shutdown',
  'evacuation-incomplete',
]);

const UNREACHABLE_REASONS: ReadonlySet<ReasonCode> = new Set([
  'offline',
  'silent',
  'evacuated-silent',
  'unreachable',
]);

/**
 * While one of these reasons (or any reason with the level `unknown`) applies, Rollcall cannot determine
 * whether a member has recovered.
 */
const STATUS_UNKNOWN_REASONS: ReadonlySet<ReasonCode> = new Set([
  'quorum-lost',
  'electing',
  'database-silent',
  'all-offline',
]);

const OUTAGE = 'outage/';
export const isOutageKey = (key: string): boolean => key.startsWith(OUTAGE);

/** Returns the cluster's problems, most severe first. */
export function problemsOf(snapshot: ClusterSnapshot, nowMs: number): Problem[] {
  const evacuated = new Set(snapshot.members.filter(isManuallyEvacuated).map((member) => member.server_name));
  const reasons = reasonsAt(snapshot, nowMs);
  const problems = reasons.flatMap((reason): Problem[] => {
    const { code, level, members } = reason;
    if ((level === 'notice' && code !== 'slow') || HOSTED_CODES.has(code)) return [];
    const text = withDiagnosis(reason, snapshot, nowMs);
    // Never alert while waiting for the cluster's first response. If that request fails, the failure raises
    // its own alert.
    const afterMs = code === 'waiting' ? Number.POSITIVE_INFINITY : (SEPARATE_ALERT_DELAYS[code] ?? 0);
    const kind = code in SEPARATE_ALERT_DELAYS ? `${code}/` : OUTAGE;
    const common = { level: level === 'notice' ? ('degraded' as const) : level, text, afterMs };
    if (members.length === 0) {
      const hidesMemberStatus = level === 'unknown' || STATUS_UNKNOWN_REASONS.has(code);
      // Reasons that hide member status often occur in sequence, so they share one key to avoid repeated
      // alerts. Only an escalation to critical raises a new alert.
      const key = `${kind}cluster/${hidesMemberStatus ? `blind ${level === 'critical'}` : code}`;
      return [{ key, member: null, hidesMemberStatus, ...common }];
    }
    return members
      .filter((member) => !evacuated.has(member) || EVACUATION_REASONS.has(code))
      .map((member) => ({ key: `${kind}member/${member}`, member, hidesMemberStatus: false, ...common }));
  });
  return [...problems, ...hostedProblems(snapshot, reasons), ...recordingProblems(snapshot)].toSorted(
    (a, b) => LEVEL_RANK[b.level] - LEVEL_RANK[a.level],
  );
}

/** Adds what the probe shows about the hosts and instances of members that are down. */
function withDiagnosis({ code, members, text }: Reason, snapshot: ClusterSnapshot, nowMs: number): string {
  if (!UNREACHABLE_REASONS.has(code)) return text;
  const names = new Set(members);
  const unreachable = snapshot.members.filter(({ server_name }) => names.has(server_name));
  return [text, ...diagnoseUnreachable(unreachable, snapshot, nowMs).map(({ finding }) => finding)].join(' ');
}

/** The expected time between snapshots at the default poll interval. */
const SNAPSHOT_FRESH_MS = 2200;

/** Every cluster is checked each second, so reuse the cached verdict if it is recent and healthy. */
function reasonsAt(snapshot: ClusterSnapshot, nowMs: number): Verdict['reasons'] {
  const isRecent = Math.abs(nowMs - snapshot.observedAtMs) < SNAPSHOT_FRESH_MS;
  const cached = isRecent ? verdictOf(snapshot) : null;
  return (cached?.level === 'ok' ? cached : assess(snapshot, nowMs)).reasons;
}

/** Returns a warning if voters are down and one more failure would lose quorum, otherwise null. */
export function quorumAtRisk(snapshot: ClusterSnapshot, nowMs: number): string | null {
  const { state, headroom, present, voters, sentence } = assess(snapshot, nowMs).quorum;
  return state === 'holds' && headroom === 0 && present < voters ? sentence : null;
}

/** A member that an operator evacuated is expected to be unavailable. */
const isManuallyEvacuated = ({ status, evacuatedBy }: Member): boolean =>
  shapeOf(status) === 'evacuated' && evacuatedBy === undefined;

function recordingProblems({ recording: { state, reason } }: ClusterSnapshot): Problem[] {
  if (state === 'recording') return [];
  const text = `Rollcall cannot record history${reason === null ? '' : `: ${reason}`}.`;
  return [
    { key: 'recording', member: null, hidesMemberStatus: false, level: 'degraded', text, afterMs: MINUTE_MS },
  ];
}
