/**
 * Fact kinds and names. Facts contain only values that rarely change. Values that change with every poll are
 * stored as samples, and the timestamp of regularly polled data is stored as `fresh`. The schemas are in
 * `stored/`.
 */
import type { Instance } from '../wire/instance.ts';

const INSTANCE_AT = 'instance@';
export const instanceKind = (member: string): string => INSTANCE_AT + member;
export const memberOfInstanceKind = (kind: string): string | null =>
  kind.startsWith(INSTANCE_AT) ? kind.slice(INSTANCE_AT.length) : null;
export const instanceName = ({ project, name }: Pick<Instance, 'project' | 'name'>): string =>
  `${project}/${name}`;

const MEMBER_LANE = 'member:';
export const memberLane = (member: string): string => MEMBER_LANE + member;
export const memberOfLane = (name: string): string | null =>
  name.startsWith(MEMBER_LANE) ? name.slice(MEMBER_LANE.length) : null;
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
  'watch',
] as const;
