/** What of a cluster is worth an alert: the reasons of its verdict, taken apart by whom they are about. Pure. */
import { LEVEL_RANK, assess } from '../../domain/assess.ts';
import { verdictOf } from '../../domain/diff.ts';
import type { Verdict } from '../../wire/verdict.ts';
import { MINUTE_MS } from '../../domain/time.ts';
import { shapeOf } from '../../domain/witness.ts';
import type { ClusterSnapshot, Member } from '../../wire/snapshot.ts';
import type { Level, ReasonCode } from '../../wire/verdict.ts';

export type Problem = {
  /** The same for as long as it is the same problem, whatever words it is told in. */
  key: string;
  /** Null: the cluster as a whole. */
  member: string | null;
  level: Level;
  text: string;
  /** Whether nothing that is said of members can be relied on meanwhile. */
  blind: boolean;
  /** How long it has to last before it is told, if not as long as any, ms. */
  afterMs: number;
};

/**
 * What is no part of an outage, but a problem of its own, and how long it has to last. All other reasons say whether members and the
 * cluster are there, and one often follows from another.
 */
const APART: Partial<Record<ReasonCode, number>> = {
  'pool-full': MINUTE_MS,
  'memory-full': 5 * MINUTE_MS,
  'certificate-expiring': MINUTE_MS,
  slow: 5 * MINUTE_MS,
};

/** With these, as with all that leaves the cluster unknown, nobody can say who is back. */
const BLINDING: ReadonlySet<ReasonCode> = new Set([
  'quorum-lost',
  'electing',
  'database-silent',
  'all-offline',
]);

const OUTAGE = 'outage/';
export const isOfOutage = (key: string): boolean => key.startsWith(OUTAGE);

/** The worst first. */
export function problemsOf(snapshot: ClusterSnapshot, nowMs: number): Problem[] {
  const onPurpose = new Set(snapshot.members.filter(isAwayOnPurpose).map((member) => member.server_name));
  const problems = reasonsAt(snapshot, nowMs).flatMap(({ code, level, members, text }): Problem[] => {
    if (level === 'notice' && code !== 'slow') return [];
    // That the first answer has not come yet is told when it is known why.
    const afterMs = code === 'waiting' ? Number.POSITIVE_INFINITY : (APART[code] ?? 0);
    const kind = code in APART ? `${code}/` : OUTAGE;
    const told = { level: level === 'notice' ? ('degraded' as const) : level, text, afterMs };
    if (members.length === 0) {
      const blind = level === 'unknown' || BLINDING.has(code);
      // One leads to the other, and only that it became critical is news.
      const key = `${kind}cluster/${blind ? `blind ${level === 'critical'}` : code}`;
      return [{ key, member: null, blind, ...told }];
    }
    return members
      .filter((member) => !onPurpose.has(member))
      .map((member) => ({ key: `${kind}member/${member}`, member, blind: false, ...told }));
  });
  return [...problems, ...unrecorded(snapshot)].toSorted((a, b) => LEVEL_RANK[b.level] - LEVEL_RANK[a.level]);
}

/** So long after a snapshot the next one is there, at the usual pace. */
const NEXT_WITHIN_MS = 2200;

/** All clusters are looked at each second: one that was just found to be well is not judged again. */
function reasonsAt(snapshot: ClusterSnapshot, nowMs: number): Verdict['reasons'] {
  const isJustJudged = Math.abs(nowMs - snapshot.observedAtMs) < NEXT_WITHIN_MS;
  const then = isJustJudged ? verdictOf(snapshot) : null;
  return (then?.level === 'ok' ? then : assess(snapshot, nowMs)).reasons;
}

/** That an outage left no voter that could be lost, too; null: it is not so. */
export function quorumAtRisk(snapshot: ClusterSnapshot, nowMs: number): string | null {
  const { state, headroom, present, voters, sentence } = assess(snapshot, nowMs).quorum;
  return state === 'holds' && headroom === 0 && present < voters ? sentence : null;
}

/** An operator evacuated it, and knows what comes of that. */
const isAwayOnPurpose = ({ status, evacuatedBy }: Member): boolean =>
  shapeOf(status) === 'evacuated' && evacuatedBy === undefined;

function unrecorded({ recording: { state, reason } }: ClusterSnapshot): Problem[] {
  if (state === 'recording') return [];
  const text = `What Rollcall sees can't be recorded${reason === null ? '' : `: ${reason}`}.`;
  return [{ key: 'recording', member: null, blind: false, level: 'degraded', text, afterMs: MINUTE_MS }];
}
