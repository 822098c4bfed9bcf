/**
 * Finds when the dashboard shows a statement. The times of a problem are backdated to its first evidence, at which
 * the dashboard still shows the opposite, so links use the times at which its versions were recorded.
 */

import { listsInstances } from '#core/domain/account/recorded.ts';
import { countOf, namesIn } from '#core/domain/instances/instance-lists.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import {
  type Timed,
  UNREACHABLE_KEY,
  endOf,
  isOpenProblem,
  isRetrospective,
  memberDownKey,
  occurrenceId,
} from '#core/domain/problems/record.ts';
import { indexByTime } from '#core/domain/time-index.ts';
import type { ShownProblem } from '#core/history/read/shown-problems.ts';
import type { InstanceGroup } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';

/** Without stored versions, each function returns the time of the statement itself. */
export type Visibility = {
  openAt(atMs: number): ProblemRecord[];
  /** Prefers the first version that `agrees` with the statement, because a diagnosis can change. */
  ofStart(problem: ProblemRecord, agrees: (version: ProblemRecord) => boolean): number;
  /** Returns null if the end is not recorded yet. */
  ofEnd(problem: Timed & { key: string }): number | null;
  /** `groups` are instances of one member that returned in the same way at `atMs`. */
  ofReturn(groups: readonly InstanceGroup[], atMs: number): number;
  /** Returns the first time from `atMs` at which no fault is shown that was already over, or null if none is recorded. */
  caughtUpAt(atMs: number): number | null;
};

/** The versions of one occurrence, with its final times. */
type Run = { versions: ShownProblem[]; fromMs: number; toMs: number; closedAtMs: number };

function runOf(versions: ShownProblem[]): Run[] {
  const [first, last] = [versions[0], versions.at(-1)];
  if (first === undefined || last === undefined) return [];
  const closedAtMs = versions.findLast(({ problem }) => isOpenProblem(problem))?.toMs ?? first.fromMs;
  return [
    { versions, fromMs: last.problem.since.atMs, toMs: last.problem.end?.atMs ?? closedAtMs, closedAtMs },
  ];
}

const ifRecorded = (atMs: number): number | null => (atMs === Infinity ? null : atMs);

function listsReturn(workload: ProblemRecord, { state, instances, count }: InstanceGroup): boolean {
  const list = state === 'moved' ? 'healed' : 'restarted';
  const names = namesIn(workload, list);
  return countOf(workload, list) >= count && instances.every((each) => names.includes(qualifiedName(each)));
}

export function visibilityOf(shown: readonly ShownProblem[]): Visibility {
  const runs = [...Map.groupBy(shown, ({ problem }) => occurrenceId(problem)).values()].flatMap(runOf);
  const byKey = Map.groupBy(runs, ({ versions }) => versions[0]?.problem.key);
  const indexes = new Map([...byKey].map(([key, own]) => [key, indexByTime(own, (run) => run)]));
  // Both ends are inclusive, because a problem can have no length.
  const runsDuring = (key: string, during: Timed): Run[] =>
    indexes.get(key)?.(during.since.atMs - 1, endOf(during) + 1) ?? [];
  const versionsDuring = (key: string, during: Timed): ShownProblem[] =>
    runsDuring(key, during).flatMap(({ versions }) => versions);
  const openIn = indexByTime(
    runs.flatMap((run) =>
      run.versions.flatMap((each) => (isOpenProblem(each.problem) ? { ...each, run } : [])),
    ),
    (each) => each,
  );

  function caughtUpAt(fromMs: number): number | null {
    for (let atMs = fromMs; atMs !== Infinity;) {
      const outdated = openIn(atMs, atMs + 1).find(
        ({ problem: { level, state }, run }) =>
          level !== 'notice' && (run.toMs <= atMs || state === 'recovering'),
      );
      if (outdated === undefined) return atMs;
      atMs = outdated.toMs;
    }
    return null;
  }

  return {
    caughtUpAt,
    openAt: (atMs) => openIn(atMs, atMs + 1).map(({ problem }) => problem),
    ofStart(problem, agrees) {
      const { key, subject, since, seenAtMs } = problem;
      const own = versionsDuring(key, problem);
      // Such a problem was never open, but the dashboard may have shown the last part of that outage.
      const versions = isRetrospective(problem)
        ? [memberDownKey(subject.member), UNREACHABLE_KEY].flatMap((each) => versionsDuring(each, problem))
        : own;
      const open = versions
        .filter((each) => isOpenProblem(each.problem) && each.toMs > since.atMs)
        .toSorted((a, b) => a.fromMs - b.fromMs);
      const version = open.find((each) => agrees(each.problem)) ?? open[0] ?? own[0];
      return Math.max(since.atMs, version?.fromMs ?? seenAtMs);
    },
    ofEnd(problem) {
      const endMs = endOf(problem);
      const during = runsDuring(problem.key, problem);
      // The next occurrence can begin at the very end of this one.
      const run = during.findLast(({ fromMs }) => fromMs < endMs) ?? during[0];
      return ifRecorded(Math.max(endMs, run?.closedAtMs ?? endMs));
    },
    ofReturn(groups, atMs) {
      const version = shown.find(
        ({ problem, toMs }) =>
          toMs > atMs &&
          listsInstances(problem) &&
          groups.every(
            (group) =>
              group.member === problem.subject.member &&
              endOf(problem) >= group.startedAtMs &&
              listsReturn(problem, group),
          ),
      );
      return Math.max(atMs, version?.fromMs ?? atMs);
    },
  };
}

/** Knows when each problem was detected, but not when its end was. It saves reading the versions of a long range. */
export const visibilityOfRecords = (records: readonly ProblemRecord[]): Visibility =>
  visibilityOf(
    records.map((problem) => ({
      problem,
      fromMs: isRetrospective(problem) ? problem.since.atMs : problem.seenAtMs,
      toMs: endOf(problem),
    })),
  );
