/**
 * Tracks when each problem started. Health rules see only the current snapshot, so they cannot determine how
 * long a pool has been full, for example. The proxy stores the start times in `snapshot.began`.
 */
import { isFresh, isReadingFresh } from '../freshness.ts';
import type { ProblemStartTimes, ClusterSnapshot, Member, Since } from '../../wire/snapshot.ts';
import type { Reason, ReasonCode } from '../../wire/verdict.ts';
import { MEMBER_DOWN_CODES } from '../outage-start.ts';
import { findReasons } from './rules.ts';
import { startFields } from './situation.ts';
import { downSince, earliest } from './phrases.ts';

/**
 * Start times are keyed by reason code and member, because members can recover at different times. A full
 * pool has the key `pool-full:POOL/MEMBER`.
 */
function keysOf({ code, members, subjects }: Reason): string[] {
  const prefix = code === 'pool-full' && subjects?.[0] !== undefined ? `${code}:${subjects[0].name}` : code;
  return (members.length === 0 ? [''] : members).map((name) => `${prefix}/${name}`);
}

/** Falls back to the key without the pool name, which older versions stored. */
const startOf = (began: ProblemStartTimes, key: string): Since | undefined =>
  began[key] ?? began[key.replace(/^pool-full:[^/]*/, 'pool-full')];

/** Replaces the start time of a reason with the tracked one, if there is one. */
export function withStartTime(reason: Reason, { began }: Pick<ClusterSnapshot, 'began'>): Reason {
  const first = earliest(keysOf(reason).flatMap((key) => startOf(began, key) ?? []));
  return first === undefined ? reason : { ...reason, ...startFields(first) };
}

/** Reason codes that replace each other while the cluster is unreadable, and so share one start time. */
const CLUSTER_UNREADABLE_CODES: readonly ReasonCode[] = ['list-failing', 'unreachable'];

/**
 * Computes the problem start times for `snapshot`, given the preceding snapshot (`before`) and its start
 * times (`previous`). A problem keeps its start time while the data needed to check it is unavailable.
 */
export function trackStartTimes(
  before: ClusterSnapshot,
  previous: ProblemStartTimes,
  snapshot: ClusterSnapshot,
  { reasons } = findReasons(snapshot, snapshot.observedAtMs),
): ProblemStartTimes {
  if (Object.keys(previous).length === 0 && reasons.every(({ level }) => level === 'notice')) return previous;
  const nowMs = snapshot.observedAtMs;
  const [now, then] = [membersByName(snapshot), membersByName(before)];
  const trackedStart = (codes: readonly ReasonCode[], name: string): Since | undefined =>
    earliest(codes.flatMap((code) => previous[`${code}/${name}`] ?? []));
  const began = Object.fromEntries(
    Object.entries(previous).filter(([key]) => !isObservable(key, snapshot, now)),
  );
  for (const reason of reasons) {
    const { code, level, sinceMs } = reason;
    if (level === 'notice') continue;
    for (const key of keysOf(reason)) {
      const name = nameIn(key);
      if (MEMBER_DOWN_CODES.includes(code)) {
        // Store the start time only if a snapshot cannot supply it: the member has responded since, or it may
        // return while the member list is unavailable.
        const own = downSince(now.get(name));
        const first = trackedStart(MEMBER_DOWN_CODES, name) ?? downSince(then.get(name));
        if (first !== undefined && first.atMs < (own?.atMs ?? Infinity)) began[key] = first;
        else if (own !== undefined && !isObservable(key, snapshot, now)) began[key] = own;
      } else if (sinceMs === null || CLUSTER_UNREADABLE_CODES.includes(code)) {
        const witnessed = sinceMs !== null || isObservable(key, before, then);
        const tracked = CLUSTER_UNREADABLE_CODES.includes(code)
          ? trackedStart(CLUSTER_UNREADABLE_CODES, name)
          : startOf(previous, key);
        began[key] = tracked ?? { atMs: sinceMs ?? nowMs, witnessed };
      }
    }
  }
  return began;
}

type MembersByName = ReadonlyMap<string, Member>;
const membersByName = ({ members }: ClusterSnapshot): MembersByName =>
  new Map(members.map((member) => [member.server_name, member]));
const nameIn = (key: string): string => key.slice(key.indexOf('/') + 1);

/** Whether the snapshot has the data needed to detect the problem with this key. */
function isObservable(key: string, snapshot: ClusterSnapshot, named: MembersByName): boolean {
  const { members, parts, rings, observedAtMs: nowMs } = snapshot;
  const member = named.get(nameIn(key));
  if (nameIn(key) !== '' && member === undefined) return true;
  const affected = member === undefined ? members : [member];
  if (key.startsWith('pool-full'))
    return affected.some(({ vitals }) => isReadingFresh(vitals.poolsAtMs, rings.pools, nowMs));
  if (key.startsWith('memory-full/'))
    return affected.some(({ vitals }) => isReadingFresh(vitals.resourcesAtMs, rings.resources, nowMs));
  return parts.members.status === 'ok' && isFresh(parts.members, snapshot, nowMs);
}
