import type { Instance } from '../instances/instance.ts';
import { groupsOf, isInMaintenance } from '../member.ts';
import type { Member } from '../member.ts';
import { isTrue } from '../permissions.ts';
import { rulesOf } from './context.ts';
import type { Context } from './context.ts';

/** Maps a host architecture to the additional architectures that it can run. */
const personalities: Record<string, readonly string[]> = {
  x86_64: ['i686'],
  aarch64: ['armv6l', 'armv7l', 'armv8l'],
};

export const architecturesOf = ({ architecture }: Member): string[] => [
  architecture,
  ...(personalities[architecture] ?? []),
];

/**
 * Returns the eligible member with the fewest instances. In a tie, the member that joined first is chosen.
 */
export function chooseTarget(instance: Instance, context: Context): Member | undefined {
  const eligible = context.world.members().filter((member) => isEligible(member, instance, context));
  const counts = countByMember(context.instances.list());
  return applyPlacementGroup(eligible, instance, context).toSorted(
    (one, other) => (counts.get(one.id) ?? 0) - (counts.get(other.id) ?? 0),
  )[0];
}

function isEligible(member: Member, instance: Instance, context: Context): boolean {
  if (member.id === instance.memberId || !member.responsive || isInMaintenance(member, context.world.version))
    return false;
  if (!architecturesOf(member).includes(instance.architecture)) return false;
  const rules = rulesOf(context);
  const groups = groupsOf(member);
  const ownGroup = rules.instanceGroup === 'ignored' ? undefined : instance.config['volatile.cluster.group'];
  if (ownGroup && !groups.includes(ownGroup)) return false;
  const scheduler = member.config['scheduler.instance'];
  if (scheduler === 'manual') return false;
  if (scheduler === 'group' && !(ownGroup && rules.instanceGroup === 'scheduled')) return false;
  return rules.projectGroups !== 'filter' || projectAllows(instance, member, context);
}

export function projectAllows({ project }: Instance, member: Member, { projects }: Context): boolean {
  const config = projects.find(project)?.config ?? {};
  const allowed = (config['restricted.cluster.groups'] ?? '')
    .split(',')
    .flatMap((group) => group.trim() || []);
  if (!isTrue(config['restricted'] ?? null) || allowed.length === 0) return true;
  return groupsOf(member).some((group) => allowed.includes(group));
}

function applyPlacementGroup(eligible: Member[], instance: Instance, context: Context): Member[] {
  const group = rulesOf(context).honorsPlacementGroups
    ? context.placementGroups.find(instance.project, instance.config['placement.group'] ?? '')
    : undefined;
  if (!group) return eligible;
  // Ignore instances on the evacuated member. Otherwise a placement group with the `compact` policy could
  // never move off it.
  const counts = countByMember(
    context.instances.inPlacementGroup(group).filter(({ memberId }) => memberId !== instance.memberId),
  );
  const countOn = ({ id }: Member): number => counts.get(id) ?? 0;
  const isStrict = group.config.rigor === 'strict';
  if (group.config.policy === 'spread') {
    const fewest = isStrict ? 0 : Math.min(...eligible.map(countOn));
    return eligible.filter((member) => countOn(member) === fewest);
  }
  const most = Math.max(0, ...counts.values());
  const preferred = eligible.filter((member) => countOn(member) === most);
  return preferred.length > 0 || isStrict ? preferred : eligible;
}

function countByMember(instances: readonly Instance[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const { memberId } of instances) counts.set(memberId, (counts.get(memberId) ?? 0) + 1);
  return counts;
}
