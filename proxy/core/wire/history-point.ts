/** Describes how well the history covers a point in time. */

import * as z from 'zod/mini';

/**
 * The reason why no history was recorded for a period.
 * - `unanswered`: the proxy was running, but no member returned the member list.
 * - `asleep`: the proxy was suspended or hung.
 * - `not-recorded`: writing to the history store failed.
 */
export const DataGapCause = z.enum(['not-running', 'unanswered', 'asleep', 'not-recorded', 'reloading']);
export type DataGapCause = z.infer<typeof DataGapCause>;

/** A period in which changes could not be observed. `toMs` is null while it is ongoing. */
export const DataGap = z.object({ fromMs: z.number(), toMs: z.nullable(z.number()), cause: DataGapCause });
export type DataGap = z.infer<typeof DataGap>;

/** The point in time that a historical response describes. */
export const HistoryPoint = z.object({
  atMs: z.number(),
  state: z.enum(['recorded', 'blind', 'before']),
  blind: z.nullable(DataGap),
  /** Set if no server responded at this time, and an incident confirms that outage. */
  unreachable: z.exactOptional(z.literal(true)),
  /** The start of the history. Null if the history is empty. */
  firstMs: z.nullable(z.number()),
  /** Set if the size limit has deleted the records of short-lived instances before this time. */
  shortLivedFromMs: z.exactOptional(z.number()),
  /** The number of stored rows that were omitted because this version of Rollcall cannot parse them. */
  unreadable: z.number(),
});
export type HistoryPoint = z.infer<typeof HistoryPoint>;

/**
 * The status of history recording. If it is `failing`, live data still works but no history has been stored
 * since `sinceMs`. `firstMs` is the start of the history, or null if it is empty.
 */
export const Recording = z.object({
  state: z.enum(['recording', 'failing']),
  sinceMs: z.nullable(z.number()),
  /** Why recording is failing, such as "the disk is full". Null while recording works. */
  reason: z.nullable(z.string()),
  firstMs: z.nullable(z.number()),
  /** Set if the size limit has deleted the records of short-lived instances before this time. */
  shortLivedFromMs: z.exactOptional(z.number()),
  /** Set if the records are kept in memory until the clock is corrected, so that none has been lost. */
  isHeld: z.exactOptional(z.literal(true)),
  /** Set if the database is damaged, so that it needs a repair or a restore. */
  isDamaged: z.exactOptional(z.literal(true)),
  /** Set with `isDamaged` if the damage is in a PostgreSQL index, which can be rebuilt. */
  needsReindex: z.exactOptional(z.literal(true)),
});
export type Recording = z.infer<typeof Recording>;
