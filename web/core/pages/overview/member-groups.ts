/** Groups members by failure domain or cluster group. */

import { databaseRole } from '~domain/database/roles.ts';
import type { DomainSpread, DomainLossEffect } from '~domain/database/voter-spread.ts';
import { memberSeverity } from '~domain/members/member-status.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { compareNatural } from '../../../lib/text/natural.ts';

export type MemberGroup = {
  key: string;
  /** Null for members that are in no group. */
  name: string | null;
  description: string;
  /** The members that match the filter: unhealthy ones first, then voters. */
  members: Member[];
  /** The total number of members, ignoring the filter. */
  count: number;
  voters: number;
  /**
   * The impact on the cluster database if the whole domain fails. Null for cluster groups and for a single
   * domain.
   */
  loss: DomainLossEffect | null;
};

const ROLE_ORDER = { leader: 0, voter: 1, 'stand-by': 2, spare: 3 } as const;
const roleOrder = ({ roles }: Member): number => ROLE_ORDER[databaseRole(roles)];

const byName = (a: MemberGroup, b: MemberGroup): number =>
  Number(a.name === null) - Number(b.name === null) || compareNatural(a.name ?? '', b.name ?? '');

/** Sorts the groups and their members, and drops empty groups. */
function visibleLanes(
  lanes: readonly MemberGroup[],
  snapshot: ClusterSnapshot,
  nowMs: number,
): MemberGroup[] {
  const compareMembers = (a: Member, b: Member): number =>
    memberSeverity(b, snapshot, nowMs) - memberSeverity(a, snapshot, nowMs) ||
    roleOrder(a) - roleOrder(b) ||
    compareNatural(a.server_name, b.server_name);
  return lanes
    .filter(({ members }) => members.length > 0)
    .map((lane) => ({ ...lane, members: lane.members.toSorted(compareMembers) }))
    .toSorted(byName);
}

/** `filtered` contains the members that match the current filter. */
export function membersByDomain(
  snapshot: ClusterSnapshot,
  domains: readonly DomainSpread[],
  filtered: readonly Member[],
  nowMs: number,
): MemberGroup[] {
  const visible = new Set(filtered);
  const lanes = domains.map(({ name, members, voters, loss }): MemberGroup => ({
    key: name,
    name,
    description: '',
    members: members.filter((member) => visible.has(member)),
    count: members.length,
    voters: voters.length,
    loss: domains.length > 1 ? loss : null,
  }));
  return visibleLanes(lanes, snapshot, nowMs);
}

/** A member appears in each of its groups. */
export function membersByGroup(
  snapshot: ClusterSnapshot,
  filtered: readonly Member[],
  nowMs: number,
): MemberGroup[] {
  const visible = new Set(filtered);
  const descriptions = new Map(snapshot.groups.map(({ name, description }) => [name, description]));
  const lanes = new Map<string | null, MemberGroup>();
  for (const member of snapshot.members) {
    const names: (string | null)[] = member.groups.length === 0 ? [null] : member.groups;
    for (const name of new Set(names)) {
      const lane = lanes.get(name) ?? {
        key: name === null ? 'none' : `group ${name}`,
        name,
        description: descriptions.get(name ?? '') ?? '',
        members: [],
        count: 0,
        voters: 0,
        loss: null,
      };
      lane.count += 1;
      if (roleOrder(member) <= ROLE_ORDER.voter) lane.voters += 1;
      if (visible.has(member)) lane.members.push(member);
      lanes.set(name, lane);
    }
  }
  return visibleLanes([...lanes.values()], snapshot, nowMs);
}
