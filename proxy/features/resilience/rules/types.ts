/** Input and output types of the failure prediction. */

import type { Vote } from '#core/domain/conditions.ts';
import type { PlacementMember, PlacementState } from '#core/domain/placement/types.ts';
import type { Healing, Resilience, ScenarioDetail } from '../wire/resilience.ts';

export type ResilienceMember = PlacementMember & {
  failureDomain: string;
  /** Null if the member is not a voter. */
  vote: Vote | null;
  /** The host is down, so it receives no instances. */
  isDown: boolean;
  kernel: string | null;
  serverVersion: string | null;
};

/** The current size and growth rate of a storage pool. `member` is null for a remote pool. */
export type PoolGrowth = {
  pool: string;
  member: string | null;
  usedBytes: number;
  totalBytes: number;
  bytesPerDay: number;
};

/**
 * An instance without a root disk in `expanded_devices` counts as one whose configuration is unknown, and so
 * does its outcome with healing.
 */
export type ResilienceInput = Omit<PlacementState, 'members'> & {
  members: readonly ResilienceMember[];
  /** If false, `instances` is ignored. */
  instancesReadable: boolean;
  isStandalone: boolean;
  canHeal: boolean;
  /** The configuration has `healing: on`, but healing was removed from the server. */
  expectsRemovedHealing: boolean;
  /** The setting from the server or the configuration. It is ignored if the server cannot heal. */
  healing: Healing;
  poolGrowth: readonly PoolGrowth[];
};

export type Assessment = Omit<Resilience, 'observedAtMs'>;

export type Prediction = Omit<ScenarioDetail, 'observedAtMs' | 'outlook'>;
