/** Reads the problem intervals of a time range. */

import { byStart, overlaps } from '#core/domain/problems/interval.ts';
import { isWithdrawn } from '#core/domain/problems/record.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { HistoryStore } from '../store.ts';
import type { UnreadableRow } from '../stored/read.ts';
import { lastVersions } from './problem-versions.ts';
import { type FactRange, weeklyFacts } from './weekly-facts.ts';

type ProblemRange = FactRange & {
  cluster: string;
  /** Starts and ends are backdated, so the last version can have been written long after the range. */
  recordedByMs: number;
};

/** Returns the problems that overlap the range, oldest first. Call within `catchStoreErrors`. */
export async function readProblems(
  store: HistoryStore,
  { cluster, fromMs, toMs, recordedByMs, signal }: ProblemRange,
  unreadable: UnreadableRow[],
): Promise<ProblemRecord[]> {
  const facts = weeklyFacts(store, cluster, ['problem'], { fromMs, toMs: recordedByMs + 1, signal });
  return (await lastVersions(facts, toMs, unreadable))
    .filter((each) => overlaps(each, fromMs, toMs) && !isWithdrawn(each))
    .toSorted(byStart);
}
