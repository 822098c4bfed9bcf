/**
 * Defines the kinds and names of history records (see `Fact` in `store.ts`). Their schemas are in `stored/`.
 * Records contain only values that rarely change. Values that change with every poll are stored as metric
 * samples, and the timestamp of regularly polled data is stored as the constant `fresh`.
 */

import type { Instance } from '../wire/instance.ts';

const INSTANCE_KIND_PREFIX = 'instance@';
export const instanceKind = (member: string): string => INSTANCE_KIND_PREFIX + member;
export const memberOfInstanceKind = (kind: string): string | null =>
  kind.startsWith(INSTANCE_KIND_PREFIX) ? kind.slice(INSTANCE_KIND_PREFIX.length) : null;
export const instanceName = ({ project, name }: Pick<Instance, 'project' | 'name'>): string =>
  `${project}/${name}`;

const MEMBER_LANE_PREFIX = 'member:';
export const memberLane = (member: string): string => MEMBER_LANE_PREFIX + member;
export const memberOfLane = (name: string): string | null =>
  name.startsWith(MEMBER_LANE_PREFIX) ? name.slice(MEMBER_LANE_PREFIX.length) : null;
export const LEADER_LANE = 'leader';
export const VERDICT_LANE = 'verdict';

export const VIEW_KINDS = [
  'frame',
  'rings',
  'member',
  'host',
  'pools',
  'counts',
  'warning',
  'instance-problem',
  'problem',
  'watch',
] as const;
