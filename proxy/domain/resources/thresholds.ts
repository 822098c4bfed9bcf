/** Looks up the limits that the health rules and the meters share. */
import { DEFAULT_THRESHOLDS, type Thresholds, type UsageLimits } from '../../wire/thresholds.ts';

type Configured = { thresholds?: Thresholds | undefined };

export const poolLimits = ({ thresholds = DEFAULT_THRESHOLDS }: Configured, pool: string): UsageLimits =>
  thresholds.pools.find(({ name }) => name === pool) ?? thresholds.pool;

export const memoryLimits = ({ thresholds = DEFAULT_THRESHOLDS }: Configured): UsageLimits =>
  thresholds.memory;

export const isNearlyFull = (used: number, { notice }: UsageLimits): boolean => used >= notice;
