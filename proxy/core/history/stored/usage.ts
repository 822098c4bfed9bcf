import * as z from 'zod/mini';

/** Each value is the difference from the previous value that is not null. Null is a step without a reading. */
const Deltas = z.array(z.nullable(z.int()));

/**
 * The usage of one instance on one member during the span of a row: project, name, member, CPU, used
 * memory and total memory. `wire/usage-series.ts` has the resolution of each series.
 */
export const StoredUsageTrack = z.tuple([z.string(), z.string(), z.string(), Deltas, Deltas, Deltas]);
export type StoredUsageTrack = z.infer<typeof StoredUsageTrack>;

/**
 * The peaks of a track's memory: by how much the highest reading of each step exceeds the step's value, and in which
 * minute of the step it was taken. Null is a step whose peak was not kept.
 */
export const StoredUsagePeaks = z.tuple([z.array(z.nullable(z.int())), z.array(z.nullable(z.int()))]);
export type StoredUsagePeaks = z.infer<typeof StoredUsagePeaks>;

/** The further columns of a track, by their stored names. A name that this version does not know must be kept. */
export const StoredUsageColumns = z.record(z.string(), Deltas);
export type StoredUsageColumns = z.infer<typeof StoredUsageColumns>;
