/**
 * Tracks when each problem started. A rule sees only one snapshot, so it cannot know how long a pool has been
 * full, or that a recovered member stopped responding before LXD noticed. The proxy stores these start times
 * in `snapshot.began`.
 */
import { isFresh, isReadingFresh } from '../freshness.ts';
import type { Began, ClusterSnapshot, Member, Since } from '../../wire/snapshot.ts';
import type { Reason, ReasonCode } from '../../wire/verdict.ts';
import { findReasons } from './rules.ts';
import { dated } from './situation.ts';
import { awaySince, earliest } from './words.ts';

/** A reason has one key per member, because members can recover at different times. */
const keysOf = ({ code, members }: Reason): string[] =>
  (members.length === 0 ? [''] : members).map((name) => `${code}/${name}`);

/** Replaces the start time of a reason with the tracked one, if there is one. */
export function withBeginning(reason: Reason, { began }: Pick<ClusterSnapshot, 'began'>): Reason {
  const first = earliest(keysOf(reason).flatMap((key) => began[key] ?? []));
  return first === undefined ? reason : { ...reason, ...dated(first) };
}

/** Groups of reasons that follow each other during one outage, and therefore share a start time. */
const AWAY: readonly ReasonCode[] = [
  'silent',
  'evacuated-silent',
  'wrong-answer',
  'offline',
  'offline-yet-answering',
];
const UNREAD: readonly ReasonCode[] = ['list-failing', 'unreachable'];

/**
 * Computes the start times for `snapshot` from `previous`, the start times of `before`. A problem that cannot
 * currently be observed keeps its entry.
 */
export function beganAfter(
  before: ClusterSnapshot,
  was: Began,
  snapshot: ClusterSnapshot,
  { reasons } = findReasons(snapshot, snapshot.observedAtMs),
): Began {
  if (Object.keys(was).length === 0 && reasons.every(({ level }) => level === 'notice')) return was;
  const nowMs = snapshot.observedAtMs;
  const [now, then] = [namedIn(snapshot), namedIn(before)];
  const known = (codes: readonly ReasonCode[], name: string): Since | undefined =>
    earliest(codes.flatMap((code) => was[`${code}/${name}`] ?? []));
  const began = Object.fromEntries(Object.entries(was).filter(([key]) => !isSeen(key, snapshot, now)));
  for (const reason of reasons) {
    const { code, level, sinceMs } = reason;
    if (level === 'notice') continue;
    for (const key of keysOf(reason)) {
      const name = nameIn(key);
      if (AWAY.includes(code)) {
        // The rule reports the same time, unless the member has responded in between.
        const first = known(AWAY, name) ?? awaySince(then.get(name));
        const own = awaySince(now.get(name));
        if (first !== undefined && own !== undefined && first.atMs < own.atMs) began[key] = first;
      } else if (sinceMs === null || UNREAD.includes(code)) {
        const witnessed = sinceMs !== null || isSeen(key, before, then);
        began[key] = known(UNREAD.includes(code) ? UNREAD : [code], name) ?? {
          atMs: sinceMs ?? nowMs,
          witnessed,
        };
      }
    }
  }
  return began;
}

type Named = ReadonlyMap<string, Member>;
const namedIn = ({ members }: ClusterSnapshot): Named =>
  new Map(members.map((member) => [member.server_name, member]));
const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

/** Whether the snapshot has the data needed to detect the problem with this key. */
function isSeen(key: string, snapshot: ClusterSnapshot, named: Named): boolean {
  const { members, parts, rings, observedAtMs: nowMs } = snapshot;
  const member = named.get(nameIn(key));
  if (nameIn(key) !== '' && member === undefined) return true;
  const those = member === undefined ? members : [member];
  if (key.startsWith('pool-full/'))
    return those.some(({ vitals }) => isReadingFresh(vitals.poolsAtMs, rings.pools, nowMs));
  if (key.startsWith('memory-full/'))
    return those.some(({ vitals }) => isReadingFresh(vitals.resourcesAtMs, rings.resources, nowMs));
  return parts.members.status === 'ok' && isFresh(parts.members, snapshot, nowMs);
}
