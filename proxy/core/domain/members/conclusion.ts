/** Combines the reported status, the probe and the disruption of a member into the one status that pages show. */

import type { ListedMember } from '#core/wire/api.ts';
import type { Since } from '#core/wire/since.ts';
import type { ClusterSnapshot, Member } from '#core/wire/snapshot.ts';
import { memberCondition } from '../conditions.ts';
import { isOpenProblem, memberDownKey } from '../problems/record.ts';
import {
  type StatusShapeKind,
  awaitsHeartbeat,
  hasRespondedSinceStatus,
  isJoining,
  isWaiting,
  probeStatusOf,
  productName,
  reportedStatusOf,
} from './member-status.ts';

export type MemberConclusion = {
  word: string;
  shape: StatusShapeKind;
  /** Null if the status has no known start. */
  since: Since | null;
  /** Follows the word. It names the other source if the two disagree, and is otherwise usually null. */
  note: string | null;
};

export function memberState(
  member: Member,
  snapshot: ClusterSnapshot,
  nowMs: number,
  hasFault: boolean,
): ListedMember['state'] {
  const condition = memberCondition(member, snapshot, nowMs);
  const { shape, stale } = reportedStatusOf(member, snapshot, nowMs);
  const { state, slow } = probeStatusOf(member.probe, snapshot, nowMs);
  if (isWaiting(member, snapshot, nowMs)) return 'attention';
  if (condition === 'down') return 'offline';
  if (condition === 'suspect') return state === 'wrong' ? 'attention' : 'offline';
  // The status proves nothing if it is old, if every member is Offline, or if no server responds anymore.
  if (stale || shape === 'offline' || (condition === 'unknown' && state !== 'unknown')) return 'unknown';
  return hasFault || (shape === 'online' && slow === true) ? 'attention' : shape;
}

function conclusionOfEvacuated({ disruption, statusSince }: Member, word: string): MemberConclusion {
  const { cause, phase, healed = false } = disruption ?? {};
  const conclusion = { word, shape: 'evacuated', since: statusSince, note: null } as const;
  if (phase === 'working') return { ...conclusion, word: cause === 'restore' ? 'Restoring' : 'Evacuating' };
  return healed ? { ...conclusion, shape: 'attention', note: 'after its failure' } : conclusion;
}

/** History does not store the time of each probe, so the recorded problem decides if there is one. */
function respondsWhileOffline(member: Member, { problems }: ClusterSnapshot): boolean {
  const key = memberDownKey(member.server_name);
  const outage = problems?.find((each) => each.key === key && isOpenProblem(each));
  return outage === undefined ? hasRespondedSinceStatus(member) : outage.code === 'offline-yet-answering';
}

/** If the cluster `isUnreachable`, its incident confirms what the probe shows. */
export function conclusionOf(
  member: Member,
  snapshot: ClusterSnapshot,
  nowMs: number,
  isUnreachable = false,
): MemberConclusion {
  const { probe, statusSince, disruption } = member;
  const shape = memberState(member, snapshot, nowMs, false);
  const reported = reportedStatusOf(member, snapshot, nowMs);
  const { state, slow, word: result } = probeStatusOf(probe, snapshot, nowMs);
  const otherSource = reported.stale ? null : `${productName(snapshot.cluster)} reports ${reported.word}`;
  if (shape === 'unknown' && isUnreachable && probe.state === 'silent')
    return { word: 'Unreachable', shape: 'offline', since: probe.since, note: null };
  if (shape === 'unknown')
    return { word: 'Unknown', shape, since: null, note: state === 'answering' ? 'but reachable' : null };
  if (isWaiting(member, snapshot, nowMs))
    return { word: 'Waiting', shape, since: probe.since, note: 'for the upgrade' };
  if (disruption?.phase === 'stopping')
    return { word: 'Shutting down', shape, since: disruption.outage?.since ?? null, note: null };
  if (shape === 'online' && isJoining(probe))
    return { word: 'Joining', shape, since: probe.since, note: null };
  if (state === 'wrong') return { word: 'Unexpected response', shape, since: probe.since, note: otherSource };
  if (memberCondition(member, snapshot, nowMs) === 'planned')
    return { word: 'Down', shape, since: probe.since, note: 'for maintenance' };
  if (shape === 'offline' && reported.shape !== 'offline') {
    const note = reported.shape === 'evacuated' ? 'and evacuated' : otherSource;
    return { word: 'Unreachable', shape, since: probe.since, note };
  }
  if (shape === 'offline' && state === 'answering' && respondsWhileOffline(member, snapshot))
    return awaitsHeartbeat(probe, nowMs, snapshot.cluster)
      ? { word: 'Back', shape: 'attention', since: probe.since, note: otherSource }
      : { word: reported.word, shape, since: statusSince, note: 'but reachable' };
  if (shape === 'offline')
    return { word: reported.word, shape, since: disruption?.outage?.since ?? statusSince, note: null };
  if (shape === 'evacuated') return conclusionOfEvacuated(member, reported.word);
  const isWorking = reported.word === 'Blocked' && member.upgrade !== undefined;
  const note = slow === true ? `but slow (${result})` : isWorking ? 'but working' : null;
  // Without quorum, the cluster never lists the member as Offline.
  const backAtMs = disruption?.outage?.backAtMs ?? 0;
  const since =
    backAtMs > statusSince.atMs ? { atMs: backAtMs, witnessed: probe.since.witnessed } : statusSince;
  return { word: reported.word, shape, since, note };
}
