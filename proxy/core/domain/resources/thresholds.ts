/** Looks up the limits that the health rules and the meters share. */

import type { Thresholds, UsageLimits } from '#core/wire/thresholds.ts';

export const DEFAULT_THRESHOLDS: Thresholds = {
  pool: { notice: 0.9, degraded: 0.95 },
  pools: [],
  // Higher than for pools, because a host can run with little free memory.
  memory: { notice: 0.9, degraded: 0.97 },
  evacuatedMs: 86_400_000,
};

type Configured = { thresholds?: Thresholds | undefined };

export const poolLimits = ({ thresholds = DEFAULT_THRESHOLDS }: Configured, pool: string): UsageLimits =>
  thresholds.pools.find(({ name }) => name === pool) ?? thresholds.pool;

export const hasOwnLimits = ({ thresholds = DEFAULT_THRESHOLDS }: Configured, pool: string): boolean =>
  thresholds.pools.some(({ name }) => name === pool);

export const memoryLimits = ({ thresholds = DEFAULT_THRESHOLDS }: Configured): UsageLimits =>
  thresholds.memory;

export const isNearlyFull = (used: number, { notice }: UsageLimits): boolean => used >= notice;
