import * as z from 'zod/mini';

/** A track is the usage of one instance on one member during the span of a row. This is its project, name and member. */
export const StoredUsageOwner = z.tuple([z.string(), z.string(), z.string()]);

/**
 * One column of a track. Each value is the difference from the previous value that is not null. Null is a step without
 * a reading. `wire/usage-series.ts` has the name and the resolution of each series.
 */
export const StoredUsageColumn = z.array(z.nullable(z.int()));
