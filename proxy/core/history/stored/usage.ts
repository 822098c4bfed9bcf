import * as z from 'zod/mini';

/** Each value is the difference from the previous value that is not null. Null is a step without a reading. */
const Deltas = z.array(z.nullable(z.int()));

/**
 * The usage of one instance on one member during the span of a row: project, name, member, CPU in thousandths
 * of a core, used memory and total memory. Memory is in units of `MEMORY_UNIT_BYTES`.
 */
export const StoredUsageTrack = z.tuple([z.string(), z.string(), z.string(), Deltas, Deltas, Deltas]);
export type StoredUsageTrack = z.infer<typeof StoredUsageTrack>;

/**
 * The peaks of a track's memory: by how much the highest reading of each step exceeds the step's value, and in which
 * minute of the step it was taken. Null is a step whose peak was not kept.
 */
export const StoredUsagePeaks = z.tuple([z.array(z.nullable(z.int())), z.array(z.nullable(z.int()))]);
export type StoredUsagePeaks = z.infer<typeof StoredUsagePeaks>;

export const CPU_UNIT_CORES = 0.001;
export const MEMORY_UNIT_BYTES = 65_536;
