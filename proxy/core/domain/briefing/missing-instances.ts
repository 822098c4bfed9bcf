/** Counts the instances that are down or unknown, so that the figures below the band agree with it. */

import type { InstanceGroup } from '#core/wire/account.ts';
import type { BriefingItem } from '#core/wire/briefing.ts';
import type { InstanceProblem } from '#core/wire/instance-problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { instanceId } from '../instances/instance.ts';
import { unreachableSinceMs } from '../instances/unknown-instances.ts';

export type MissingInstances = { down: number; unknown: number; 'probably running'?: number };

export const isUnwantedStop = ({ kind }: InstanceProblem): boolean =>
  kind === 'stopped' || kind === 'not-restarted';

export function missingInstances(
  member: Member,
  briefing: readonly Pick<BriefingItem, 'instances'>[],
  problems: readonly InstanceProblem[] = [],
): MissingInstances {
  const isOwn = (each: { member: string | null }): boolean => each.member === member.server_name;
  const groups = briefing.flatMap(({ instances }) => instances.filter(isOwn));
  const countOf = (
    states: readonly InstanceGroup['state'][],
    others: readonly InstanceProblem[] = [],
  ): number => {
    const own = groups.filter(({ state }) => states.includes(state));
    const named = new Set([...own.flatMap(({ instances }) => instances), ...others].map(instanceId));
    return own.reduce((sum, { count, instances }) => sum + count - instances.length, named.size);
  };
  const { unknown: unread = 0, lastKnown } = member.vitals.instances ?? {};
  // The briefing does not list an instance that its title names.
  if (unreachableSinceMs(member) === null && unread === 0)
    return { down: countOf(['down'], problems.filter(isOwn).filter(isUnwantedStop)), unknown: 0 };
  const down = countOf(['down']);
  // A member that responds may have started an instance since it was read.
  const stopped = unreachableSinceMs(member) === null ? 0 : (lastKnown?.stopped ?? 0);
  const likely = countOf(['probably-running']);
  const unknown = Math.max(countOf(['unknown']), unread - stopped - down - likely);
  return { down, unknown, ...(likely > 0 && { 'probably running': likely }) };
}
