/** Periodic maintenance. Each call does a bounded amount of each kind of work. */

import type { Retention } from '../../store.ts';
import { expireAudit } from '../audit-and-sessions.ts';
import { dropOldestUsage, expireUsage } from '../samples/usage-writes.ts';
import type { Sql } from '../tables.ts';
import { dropOldest, expireLists, expireRuns } from './expire-lists.ts';
import { expireSamples, advanceCutoff, oldestChunk } from './expire-samples.ts';
import { createPruner } from './prune.ts';
import { rollUpDue } from './roll-up-due.ts';

export type StoreSpace = {
  /** Returns true if the data is larger than `maxBytes`. Reusable free space does not count. */
  exceeds(maxBytes: number): boolean | Promise<boolean>;
  /** Releases some free space. Returns true if more should be released. */
  shrink(): boolean;
};

/** The returned function resolves to true if more work remains. */
export function createUpkeep(
  db: Sql,
  space: StoreSpace,
): (retention: Retention, nowMs: number) => Promise<boolean> {
  const prune = createPruner(db);

  const enforceSizeLimit = async ({ maxBytes }: Retention): Promise<boolean> => {
    if (!(await space.exceeds(maxBytes))) return false;
    const oldest = await oldestChunk(db);
    if (await dropOldestUsage(db, oldest?.untilMs ?? Number.MAX_SAFE_INTEGER)) return true;
    if (oldest !== undefined) {
      await advanceCutoff(db, oldest.tier, oldest.untilMs);
      return true;
    }
    return (await dropOldest(db, 'occurrences')) || dropOldest(db, 'changes');
  };

  return async (retention, nowMs) => {
    const changesFromMs = nowMs - retention.changesMs;
    const hasMore = [
      await rollUpDue(db, nowMs),
      await expireSamples(db, retention, nowMs),
      await expireUsage(db, retention, nowMs),
      await expireLists(db, changesFromMs),
      await expireAudit(db, changesFromMs),
      await prune(changesFromMs, nowMs),
      await enforceSizeLimit(retention),
      space.shrink(),
    ];
    await expireRuns(db, changesFromMs);
    return hasMore.includes(true);
  };
}
