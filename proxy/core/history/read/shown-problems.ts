/** Reads every stored version of the problems of a range. `?at=` shows these, and not the backdated final ones. */

import { isOpenProblem } from '#core/domain/problems/record.ts';
import { ProblemRecord } from '#core/wire/problem.ts';
import type { Fact } from '../store.ts';
import { type UnreadableRow, lazilyCompiled, readRow } from '../stored/read.ts';

/** The dashboard has `problem` from `fromMs` until before `toMs`, which is Infinity if no later version was read. */
export type ShownProblem = { problem: ProblemRecord; fromMs: number; toMs: number };

/** Reading continues after `toMs` while a fault, or a notice with one of the `keys`, is open. */
export type ShownProblemsQuery = {
  fromMs: number;
  toMs: number;
  keys: ReadonlySet<string>;
  signal?: AbortSignal | undefined;
};

const Compiled = lazilyCompiled(ProblemRecord);

/** Returns the versions in the order in which they were recorded. */
export async function shownProblemsOf(
  pages: AsyncIterable<readonly Fact[]>,
  { toMs, keys }: ShownProblemsQuery,
  unreadable: UnreadableRow[],
): Promise<ShownProblem[]> {
  const versions: ShownProblem[] = [];
  const latest = new Map<string, ShownProblem>();
  const awaited = new Set<string>();
  for await (const facts of pages)
    for (const fact of facts.toSorted((a, b) => a.fromMs - b.fromMs)) {
      const { name, fromMs } = fact;
      const problem = fact.value === null ? undefined : readRow(Compiled, fact, unreadable);
      const isLater =
        problem !== undefined && problem.since.atMs > toMs && fromMs !== versions.at(-1)?.fromMs;
      if (isLater && awaited.size === 0) return versions;
      const previous = latest.get(name);
      if (previous?.toMs === Infinity) previous.toMs = fromMs;
      awaited.delete(name);
      if (problem === undefined) continue;
      const version = { problem, fromMs, toMs: Infinity };
      versions.push(version);
      latest.set(name, version);
      if (isOpenProblem(problem) && (problem.level !== 'notice' || keys.has(name))) awaited.add(name);
    }
  return versions;
}
