/**
 * Keeps the store within its size limit. It first deletes most summaries, which can be computed again, then old
 * short-lived instances, and then moves the start of the whole history. Incidents, notes, the audit log and the current
 * state are never deleted to free space.
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { oldestSampleMs } from '../samples/sample-chunks.ts';
import { TIERS, floorTo } from '../samples/tiers.ts';
import { USAGE_CHUNKS_MS } from '../samples/usage-format.ts';
import { dropUsageBefore } from '../samples/usage-writes.ts';
import { dropOldestSummaries } from '../summaries/stored-summaries.ts';
import type { Sql } from '../tables.ts';
import { expireLists } from './expire-lists.ts';
import { dropSamplesBefore } from './expire-samples.ts';
import { pruneFacts } from './prune.ts';
import { dropShortLived } from './short-lived.ts';

/**
 * The share of the limit up to which a full store builds and keeps summaries. Without any, each digest would read a
 * week of records. The difference keeps a new summary from being deleted at once, and built again without end.
 */
export const SUMMARY_RESERVE = { built: 0.03, kept: 0.08 };

const SHORT_LIVED_KEPT_MS = DAY_MS;
/** If what must stay exceeds the limit by itself, deleting the present would not help. */
const ALWAYS_KEPT_MS = HOUR_MS;
/** How much of the history one cut takes. The maximum bounds the loss if the clock is far ahead. */
const CUT = { share: 0.02, minMs: 10 * MINUTE_MS, maxMs: DAY_MS };

/** The returned function does one batch of work, and returns true if more may remain. */
export function createSizeLimit(
  db: Sql,
  exceeds: (maxBytes: number) => boolean | Promise<boolean>,
): (maxBytes: number, nowMs: number) => Promise<boolean> {
  // Both positions only save work. Starting again from 0 gives the same result.
  let [searchedToMs, cutToMs] = [0, 0];
  let cut: AsyncGenerator<void> | null = null;

  /** Deletes all kinds of history before `toMs`, and yields between batches. */
  async function* cutHistory(toMs: number): AsyncGenerator<void> {
    yield* pruneFacts(db, toMs);
    // The incidents stay, and only the renames and removals tell which machine they concern.
    while (await expireLists(db, toMs, ['member-renamed', 'member-removed'])) yield;
    while (await dropSamplesBefore(db, toMs)) yield;
    await dropUsageBefore(db, toMs);
    cutToMs = toMs;
  }

  async function continueCut(batches: AsyncGenerator<void>): Promise<true> {
    cut = (await batches.next()).done ? null : batches;
    return true;
  }

  return async (maxBytes, nowMs) => {
    if (cut !== null) return continueCut(cut);
    if (!(await exceeds(maxBytes))) return false;
    if (await dropOldestSummaries(db, SUMMARY_RESERVE.kept * maxBytes)) return true;
    // Rounding lets each stage finish although the clock advances.
    const presentMs = floorTo(nowMs, CUT.minMs);
    const [searchEndMs, cutEndMs] = [presentMs - SHORT_LIVED_KEPT_MS, presentMs - ALWAYS_KEPT_MS];
    const wasClockSetBack = searchedToMs > searchEndMs;
    if (wasClockSetBack) [searchedToMs, cutToMs] = [0, 0];
    if (searchedToMs < searchEndMs) {
      searchedToMs = await dropShortLived(db, searchedToMs, searchEndMs);
      return true;
    }
    const startMs = Math.max(cutToMs, await oldestTime(db));
    if (startMs >= cutEndMs) return false;
    const lengthMs = Math.min(CUT.maxMs, Math.max(CUT.minMs, CUT.share * (nowMs - startMs)));
    const toMs = Math.min(cutEndMs, floorTo(startMs + lengthMs, CUT.minMs));
    return continueCut(cutHistory(toMs));
  };
}

/** Metrics have their own retention, so they can be older than the start of the history. Infinity for an empty store. */
async function oldestTime(db: Sql): Promise<number> {
  const times = (await db.selectFrom('recorded').select('first_ms').execute()).map((row) => row.first_ms);
  return Math.min(
    ...times,
    await oldestSampleMs(db, [...TIERS.map((tier) => tier.stepMs), ...USAGE_CHUNKS_MS]),
  );
}
