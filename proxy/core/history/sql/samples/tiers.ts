/**
 * Samples are stored at three resolutions, called tiers: the raw measurements and two aggregates of them
 * (rollups).
 */

import { HOUR_MS, MINUTE_MS, SECOND_MS } from '#core/domain/time.ts';

/**
 * One sample resolution. `stepMs` is the time between points, and `chunkMs` is the time span of one database
 * row.
 */
export type Tier = { stepMs: number; chunkMs: number };

export const RAW: Tier = { stepMs: 10 * SECOND_MS, chunkMs: 10 * MINUTE_MS };
export const MINUTE: Tier = { stepMs: MINUTE_MS, chunkMs: HOUR_MS };
export const QUARTER: Tier = { stepMs: 15 * MINUTE_MS, chunkMs: 24 * HOUR_MS };

/** The tiers, highest resolution first. Each `chunkMs` is a multiple of the previous tier's. */
export const TIERS: readonly Tier[] = [RAW, MINUTE, QUARTER];

export const finerThan = (tier: Tier): Tier | undefined => TIERS[TIERS.indexOf(tier) - 1];
export const coarserThan = (tier: Tier): readonly Tier[] => TIERS.slice(TIERS.indexOf(tier) + 1);

export const floorTo = (atMs: number, ms: number): number => Math.floor(atMs / ms) * ms;
export const ceilTo = (atMs: number, ms: number): number => Math.ceil(atMs / ms) * ms;
