/** Samples are stored in three tiers: raw measurements and two rollups. */
import { HOUR_MS, MINUTE_MS, SECOND_MS } from '../../domain/time.ts';

/** `chunkMs` is the time span of one row. */
export type Tier = { stepMs: number; chunkMs: number };

export const RAW: Tier = { stepMs: 10 * SECOND_MS, chunkMs: 10 * MINUTE_MS };
export const MINUTE: Tier = { stepMs: MINUTE_MS, chunkMs: HOUR_MS };
export const QUARTER: Tier = { stepMs: 15 * MINUTE_MS, chunkMs: 24 * HOUR_MS };

/** Finest first. Each chunk covers a whole number of chunks of the previous tier. */
export const TIERS: readonly Tier[] = [RAW, MINUTE, QUARTER];

export const finerThan = (tier: Tier): Tier | undefined => TIERS[TIERS.indexOf(tier) - 1];
export const coarserThan = (tier: Tier): readonly Tier[] => TIERS.slice(TIERS.indexOf(tier) + 1);

export const floorTo = (atMs: number, ms: number): number => Math.floor(atMs / ms) * ms;
export const ceilTo = (atMs: number, ms: number): number => Math.ceil(atMs / ms) * ms;
