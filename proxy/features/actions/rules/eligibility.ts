/** Determines which members can receive an instance. Mirrors `GetCandidateMembers` in LXD and Incus. */

import { isTrue } from '#core/domain/placement/instance.ts';
import type { PlacementRules } from '#core/domain/placement/rules.ts';
import type { PlacementInstance, PlacementMember, PlacementState } from '#core/domain/placement/types.ts';

/** Maps a host architecture to the additional architectures that it can run. */
const PERSONALITIES: ReadonlyMap<string, readonly string[]> = new Map([
  ['x86_64', ['i686']],
  ['aarch64', ['armv6l', 'armv7l', 'armv8l']],
  ['armv8l', ['armv6l', 'armv7l']],
  ['armv7l', ['armv6l']],
  ['ppc64', ['ppc']],
  ['mips64', ['mips']],
]);

export const canRunOn = ({ architecture }: PlacementInstance, member: PlacementMember): boolean =>
  member.architecture === architecture ||
  PERSONALITIES.get(member.architecture)?.includes(architecture) === true;

export function projectAllows(
  instance: PlacementInstance,
  member: PlacementMember,
  state: PlacementState,
  rules: PlacementRules,
): boolean {
  const config = state.projects?.find(({ name }) => name === instance.project)?.config;
  const allowed = config?.['restricted.cluster.groups'] ?? '';
  if (rules.projectGroups === 'ignore' || !isTrue(config?.['restricted']) || allowed.trim() === '')
    return true;
  return allowed.split(',').some((group) => member.groups.includes(group.trim()));
}

export const clusterGroupOf = ({ config }: PlacementInstance): string =>
  config['volatile.cluster.group'] ?? '';

export type Exclusion = 'offline' | 'architecture' | 'cluster-group' | 'project' | 'scheduler';

/** If no member is eligible, `exclusion` and `reason` identify the check that excluded the last candidates. */
export type Candidates = { members: PlacementMember[]; exclusion: Exclusion | null; reason: string };

export function candidatesFor(
  instance: PlacementInstance,
  state: PlacementState,
  rules: PlacementRules,
): Candidates {
  const group = rules.instanceGroup === 'ignore' ? '' : clusterGroupOf(instance);
  const isScheduled = ({ config, groups }: PlacementMember): boolean => {
    const scheduler = config['scheduler.instance'];
    return scheduler === 'group'
      ? rules.instanceGroup === 'target' && groups.includes(group)
      : scheduler !== 'manual';
  };
  const filters: [exclusion: Exclusion, accepts: (member: PlacementMember) => boolean, reason: string][] = [
    [
      'offline',
      ({ server_name, status }) => server_name !== instance.location && status === 'Online',
      'No other member is online.',
    ],
    [
      'architecture',
      (member) => canRunOn(instance, member),
      `No other online member can run ${instance.architecture}.`,
    ],
    [
      'cluster-group',
      ({ groups }) => group === '' || groups.includes(group),
      `Cluster group ${group} has no other suitable member.`,
    ],
    [
      'project',
      (member) => rules.projectGroups !== 'filter' || projectAllows(instance, member, state, rules),
      `Project ${instance.project} is restricted to cluster groups that have no other suitable member.`,
    ],
    [
      'scheduler',
      isScheduled,
      'All other suitable members are excluded by their scheduler.instance setting.',
    ],
  ];
  let members = [...state.members];
  for (const [exclusion, accepts, reason] of filters) {
    members = members.filter(accepts);
    if (members.length === 0) return { members, exclusion, reason };
  }
  return { members, exclusion: null, reason: '' };
}
