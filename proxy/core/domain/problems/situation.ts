/** The input of every kind of problem. */

import type { Member } from '#core/wire/snapshot.ts';
import type { Quorum } from '#core/wire/verdict.ts';
import { assessQuorum } from '../database/quorum.ts';
import { isReadingFresh } from '../freshness.ts';
import type { ObservedSnapshot } from '../instances/instance-evidence.ts';
import {
  type ProbeStatus,
  type ReportedStatus,
  probeStatusOf,
  productName,
  reportedStatusOf,
} from '../members/member-status.ts';
import { formatUtcTimestamp } from '../text/utc.ts';

type MemberStatuses = { member: Member; lxd: ReportedStatus; probe: ProbeStatus };

/** `nowMs` is on the proxy's clock, and `product` is "LXD" or "Incus". */
export type Situation = {
  snapshot: ObservedSnapshot;
  quorum: Quorum;
  nowMs: number;
  product: string;
  seen: readonly MemberStatuses[];
  memberNamed(name: string | null): Member | undefined;
  formatTime: FormatTime;
};

/** Formats a time for a sentence, with its zone. */
export type FormatTime = (atMs: number) => string;

/** Computes each member's reported status and probe status once, for all kinds to share. */
export function situationOf(
  snapshot: ObservedSnapshot,
  nowMs: number,
  formatTime: FormatTime = (atMs) => formatUtcTimestamp(atMs, { nowMs }),
): Situation {
  const seen = snapshot.members.map((member) => ({
    member,
    lxd: reportedStatusOf(member, snapshot, nowMs),
    probe: probeStatusOf(member.probe, snapshot, nowMs),
  }));
  let byName: ReadonlyMap<string | null, Member> | undefined;
  const memberNamed: Situation['memberNamed'] = (name) =>
    (byName ??= new Map(snapshot.members.map((member) => [member.server_name, member]))).get(name);
  return {
    snapshot,
    quorum: assessQuorum(snapshot, nowMs),
    memberNamed,
    nowMs,
    product: productName(snapshot.cluster),
    seen,
    formatTime,
  };
}

export const membersWhere = (
  { seen }: Situation,
  test: (lxd: ReportedStatus, probe: ProbeStatus) => boolean,
): Member[] => seen.filter(({ lxd, probe }) => test(lxd, probe)).map(({ member }) => member);

/** A failed request counts only when the last list has become stale. */
export function cannotSeeInstances({ snapshot, nowMs }: Situation): boolean {
  const { instances: poll } = snapshot.rings;
  if (poll.status === 'failed') return !isReadingFresh(poll.observedAtMs, poll, nowMs);
  return poll.status === 'refused' || poll.status === 'unsupported';
}
