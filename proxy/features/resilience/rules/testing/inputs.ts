/** Builders for the input of the failure prediction. Instances are on node-3 by default. */

import { type ServerName, instance, member, stateOf } from '#core/domain/placement/testing/state.ts';
import type { PlacementInstance } from '#core/domain/placement/types.ts';
import type { ResilienceInput, ResilienceMember } from '../types.ts';

export const host = (name: string, options: Partial<ResilienceMember> = {}): ResilienceMember => ({
  ...member(name),
  failureDomain: `rack-${name.at(-1)}`,
  vote: options.isDown === true ? 'gone' : 'present',
  isDown: false,
  kernel: '6.8.0',
  serverVersion: '6.9',
  ...options,
});

/** Three voters in different failure domains, with the given settings in order. */
export const hosts = (...options: Partial<ResilienceMember>[]): ResilienceMember[] =>
  ['node-1', 'node-2', 'node-3'].map((name, index) => host(name, options[index]));

/** An instance whose root disk is on remote storage. */
export const remote: typeof instance = (name, options) =>
  instance(name, {
    ...options,
    devices: { root: { type: 'disk', path: '/', pool: 'ceph' }, ...options?.devices },
  });

export const healing = (state: 'on' | 'off' | 'unknown'): Pick<ResilienceInput, 'healing'> => ({
  healing: { state, source: state === 'unknown' ? null : 'server', thresholdMs: null },
});

/** Healing is on by default. */
export const inputOf = (
  instances: readonly PlacementInstance[],
  options: Partial<ResilienceInput> = {},
  server: ServerName = 'LXD 6.9',
): ResilienceInput => ({
  ...stateOf(server, instances),
  members: hosts(),
  instancesReadable: true,
  isStandalone: false,
  poolGrowth: [],
  canHeal: server !== 'LXD 5.0',
  expectsRemovedHealing: false,
  ...healing('on'),
  ...options,
});
