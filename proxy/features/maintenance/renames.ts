/** Keeps a run with its machines when members are renamed. As in history, the address identifies a member. */

import { predecessorsOf } from '#core/domain/members/predecessors.ts';
import type { ListedMember, RollingMember } from './run.ts';

type Identity = Pick<RollingMember, 'name' | 'url' | 'formerNames'>;

/** Returns the members under their listed names. One that is no longer listed keeps its name. */
export function underListedNames<T extends Identity>(
  members: readonly T[],
  listed: readonly ListedMember[],
): T[] {
  const known = members.map((member) => ({ server_name: member.name, url: member.url ?? '', member }));
  const predecessorOf = predecessorsOf(known, listed);
  const listings = new Map(listed.map((each) => [predecessorOf(each)?.member, each]));
  const inUse = new Set(listed.map(({ server_name }) => server_name));
  return members.map((member) => {
    const listing = listings.get(member);
    if (listing === undefined) return member;
    const formerNames = [...(member.formerNames ?? []), member.name].filter((name) => !inUse.has(name));
    return { ...member, name: listing.server_name, url: listing.url, formerNames };
  });
}

export const namesOf = ({ name, formerNames = [] }: Identity): string[] => [name, ...formerNames];
