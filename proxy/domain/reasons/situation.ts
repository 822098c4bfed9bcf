/** Shared types and helpers for the rules that assess cluster health. */
import type { ClusterSnapshot, Member, Since } from '../../wire/snapshot.ts';
import type { Quorum, Reason, ReasonCode } from '../../wire/verdict.ts';
import {
  type ReportedStatus,
  type ProbeStatus,
  reportedStatusOf,
  probeStatusOf,
  productName,
} from '../member-status.ts';

type MemberStatuses = { member: Member; lxd: ReportedStatus; ours: ProbeStatus };

/** The input of every rule. `nowMs` is on the proxy's clock, and `product` is "LXD" or "Incus". */
export type Situation = {
  snapshot: ClusterSnapshot;
  quorum: Quorum;
  nowMs: number;
  product: string;
  seen: readonly MemberStatuses[];
  formatTime: FormatTime;
};

/** Formats a time for a sentence, with its zone. */
export type FormatTime = (atMs: number) => string;

/** Formats a time as `03:12:04 UTC`, preceded by its date unless that is the date of `nowMs`. */
function formatUtc(atMs: number, nowMs: number): string {
  const [iso, today] = [new Date(atMs).toISOString(), new Date(nowMs).toISOString().slice(0, 10)];
  return `${iso.startsWith(today) ? '' : `${iso.slice(0, 10)} `}${iso.slice(11, 19)} UTC`;
}

/** Computes each member's reported status and probe status once, for all rules to share. */
export function situationOf(
  snapshot: ClusterSnapshot,
  quorum: Quorum,
  nowMs: number,
  formatTime: FormatTime = (atMs) => formatUtc(atMs, nowMs),
): Situation {
  const seen = snapshot.members.map((member) => ({
    member,
    lxd: reportedStatusOf(member, snapshot, nowMs),
    ours: probeStatusOf(member.probe, snapshot, nowMs),
  }));
  return { snapshot, quorum, nowMs, product: productName(snapshot.cluster), seen, formatTime };
}

/** A health rule returns the problems that it finds, or an empty list. */
export type VerdictRule = (situation: Situation) => Reason[];

/** An empty `members` list means that the reason applies to the whole cluster. */
export const createReason = (
  code: ReasonCode,
  level: Reason['level'],
  members: readonly Member[],
  text: string,
  since: Since | number | null = null,
): Reason => ({
  code,
  level,
  members: members.map((member) => member.server_name),
  text,
  ...(since === null || typeof since === 'number' ? { sinceMs: since } : startFields(since)),
});

export const startFields = ({ atMs, witnessed }: Since): Pick<Reason, 'sinceMs' | 'witnessed'> =>
  witnessed ? { sinceMs: atMs } : { sinceMs: atMs, witnessed };

export const membersWhere = (
  { seen }: Situation,
  test: (lxd: ReportedStatus, ours: ProbeStatus) => boolean,
): Member[] => seen.filter(({ lxd, ours }) => test(lxd, ours)).map(({ member }) => member);

/** Returns a single `Reason` that covers all the given members, or an empty list if there are no members. */
export const reasonForAll = (
  members: readonly Member[],
  create: (members: readonly Member[]) => Reason,
): Reason[] => (members.length === 0 ? [] : [create(members)]);

/**
 * Groups members by a key, such as their status, and returns one `Reason` per group in order of first
 * appearance.
 */
export const reasonPerGroup = (
  members: readonly Member[],
  keyOf: (member: Member) => string,
  create: (members: readonly Member[], key: string) => Reason,
): Reason[] => [...Map.groupBy(members, keyOf)].map(([key, group]) => create(group, key));
