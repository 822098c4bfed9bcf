import { countByMember } from '#core/domain/instances/instance.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { InstanceCounts } from '#core/wire/member-metrics.ts';

type MemberIndex = { instances: Map<string, readonly Instance[]>; counts: Map<string, InstanceCounts> };

/**
 * The returned function groups a list by member. A member whose instances are unchanged keeps its array and its
 * counts, so that whatever derives from them can be kept too.
 */
export function createMemberIndexer(): (list: readonly Instance[] | null) => MemberIndex {
  let indexed: readonly Instance[] | null = null;
  let index: MemberIndex = { instances: new Map(), counts: new Map() };
  return (list) => {
    if (list === indexed) return index;
    const next: MemberIndex = { instances: new Map(), counts: new Map() };
    for (const [member, own] of Map.groupBy(list ?? [], ({ location }) => location)) {
      const before = index.instances.get(member);
      const isSame = before?.length === own.length && own.every((each, at) => each === before[at]);
      const counts = (isSame ? index.counts : countByMember(own)).get(member);
      next.instances.set(member, isSame ? before : own);
      if (counts) next.counts.set(member, counts);
    }
    [indexed, index] = [list, next];
    return next;
  };
}
