/** Reduces the stored versions of problems to the last one of each occurrence. */

import * as z from 'zod/mini';
import { occurrenceId } from '#core/domain/problems/record.ts';
import { ProblemRecord } from '#core/wire/problem.ts';
import type { Fact } from '../store.ts';
import { type UnreadableRow, lazilyCompiled, readRow } from '../stored/read.ts';

/** Ends a problem whose record stops at `atMs` without an end. */
const cutOff = (problem: ProblemRecord, afterMs: number, atMs: number): ProblemRecord =>
  problem.end
    ? problem
    : { ...problem, end: { atMs, afterMs: problem.lastPresentAtMs ?? afterMs, outcome: 'unmonitored' } };

/** Parsing a whole record is the main cost of a long read. These fields tell whether it is needed. */
const Start = lazilyCompiled(z.pick(ProblemRecord, { seenAtMs: true, since: true }));
const Whole = lazilyCompiled(ProblemRecord);

/** Consecutive versions of one occurrence, and the start according to the last of them. */
type VersionRun = { versions: Fact[]; start: z.infer<typeof Start> };

/** `replacedAtMs` is the time of the record that follows the versions. */
function lastReadable(
  versions: readonly Fact[],
  replacedAtMs: number | undefined,
  unreadable: UnreadableRow[],
): ProblemRecord | undefined {
  let nextMs = replacedAtMs;
  for (const fact of versions.toReversed()) {
    const problem = readRow(Whole, fact, unreadable);
    if (problem) return nextMs === undefined ? problem : cutOff(problem, fact.fromMs, nextMs);
    nextMs = fact.fromMs;
  }
  return undefined;
}

/** Returns the occurrences that began before `toMs`, sorted by key. The records of one name must be in time order. */
export async function lastVersions(
  pages: AsyncIterable<readonly Fact[]>,
  toMs: number,
  unreadable: UnreadableRow[],
): Promise<ProblemRecord[]> {
  const found = new Map<string, ProblemRecord>();
  const runs = new Map<string, VersionRun>();
  const finish = (name: string, replacedAtMs?: number): void => {
    const run = runs.get(name);
    runs.delete(name);
    if (run === undefined || run.start.since.atMs >= toMs) return;
    const problem = lastReadable(run.versions, replacedAtMs, unreadable);
    if (problem) found.set(occurrenceId(problem), problem);
  };
  for await (const facts of pages)
    for (const fact of facts) {
      const start = fact.value === null ? undefined : readRow(Start, fact, unreadable);
      if (start?.seenAtMs !== runs.get(fact.name)?.start.seenAtMs) finish(fact.name, fact.fromMs);
      if (start === undefined) continue;
      const versions = runs.get(fact.name)?.versions ?? [];
      versions.push(fact);
      runs.set(fact.name, { versions, start });
    }
  for (const name of runs.keys()) finish(name);
  return [...found.values()].toSorted((a, b) => Number(a.key > b.key) - Number(a.key < b.key));
}
