/** Groups members by failure domain or cluster group. */

import { databaseRole } from '~domain/database/roles.ts';
import type { DomainSpread, DomainLossEffect } from '~domain/database/voter-spread.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { sortRows } from '#web/lib/rows.ts';
import { compareNatural } from '#web/lib/text/natural.ts';

export type MemberGroup = {
  key: string;
  /** Null for members that are in no group. */
  name: string | null;
  description: string;
  /** The members that match the filter, in display order. */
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

const byName = (a: MemberGroup, b: MemberGroup): number =>
  Number(a.name === null) - Number(b.name === null) || compareNatural(a.name ?? '', b.name ?? '');

/** Gives each group its part of `shown`, in that order. Sorts the groups, and drops the empty ones. */
function visibleLanes(lanes: readonly MemberGroup[], shown: readonly Member[]): MemberGroup[] {
  const places = new Map(shown.map((member, index) => [member, index]));
  return lanes
    .map((lane) => ({
      ...lane,
      members: sortRows(
        lane.members.filter((member) => places.has(member)),
        (member) => places.get(member) ?? null,
        false,
      ),
    }))
    .filter(({ members }) => members.length > 0)
    .toSorted(byName);
}

export function membersByDomain(domains: readonly DomainSpread[], shown: readonly Member[]): MemberGroup[] {
  const lanes = domains.map(({ name, members, voters, loss }): MemberGroup => ({
    key: name,
    name,
    description: '',
    members: [...members],
    count: members.length,
    voters: voters.length,
    loss: domains.length > 1 ? loss : null,
  }));
  return visibleLanes(lanes, shown);
}

/** A member appears in each of its groups. */
export function membersByGroup(snapshot: ClusterSnapshot, shown: readonly Member[]): MemberGroup[] {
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
      if (['leader', 'voter'].includes(databaseRole(member.roles))) lane.voters += 1;
      lane.members.push(member);
      lanes.set(name, lane);
    }
  }
  return visibleLanes([...lanes.values()], shown);
}
