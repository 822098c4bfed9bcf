/** Periodic maintenance. Each call does a bounded amount of each kind of work. */

import type { Retention } from '#core/history/store.ts';
import { expireAudit } from '../audit-and-sessions.ts';
import { expireUsage } from '../samples/usage-writes.ts';
import { buildMissingSummary, expireSummaries, readSummaryBytes } from '../summaries/stored-summaries.ts';
import type { Sql } from '../tables.ts';
import { expireLists, expireRuns } from './expire-lists.ts';
import { expireSamples } from './expire-samples.ts';
import { createPruner } from './prune.ts';
import { rollUpDue } from './roll-up-due.ts';
import { SUMMARY_RESERVE, createSizeLimit } from './size-limit.ts';

/** A fuller store has room only for the reserve of summaries. */
const MAX_SHARE_FOR_SUMMARIES = 0.95;

export type StoreSpace = {
  /** Returns true if the data is larger than `maxBytes`. Reusable free space does not count. */
  exceeds(maxBytes: number): boolean | Promise<boolean>;
  /** Releases some free space. Returns true if more should be released. */
  shrink(maxBytes: number): boolean;
};

/** The returned function resolves to true if more work remains. */
export function createUpkeep(
  db: Sql,
  space: StoreSpace,
): (retention: Retention, nowMs: number) => Promise<boolean> {
  const prune = createPruner(db);
  const enforceSizeLimit = createSizeLimit(db, (maxBytes) => space.exceeds(maxBytes));
  const hasRoom = async (maxBytes: number): Promise<boolean> =>
    !(await space.exceeds(MAX_SHARE_FOR_SUMMARIES * maxBytes)) ||
    (await readSummaryBytes(db)) < SUMMARY_RESERVE.built * maxBytes;

  return async (retention, nowMs) => {
    const changesFromMs = nowMs - retention.changesMs;
    const isExpiring = [
      await rollUpDue(db, nowMs),
      await expireSamples(db, retention, nowMs),
      await expireUsage(db, retention, nowMs),
      await expireLists(db, changesFromMs),
      await expireAudit(db, changesFromMs),
      await prune(changesFromMs, nowMs),
    ].includes(true);
    await expireRuns(db, changesFromMs);
    await expireSummaries(db, retention, nowMs);
    // What expires anyway may free enough space.
    const isDeleting = isExpiring || (await enforceSizeLimit(retention.maxBytes, nowMs));
    const hasMore =
      isDeleting ||
      ((await hasRoom(retention.maxBytes)) && (await buildMissingSummary(db, retention, nowMs)));
    return space.shrink(retention.maxBytes) || hasMore;
  };
}
