/** Describes the start and the end of each problem, for the log of a review. */
import { clauseOf, predicateOf } from '../../domain/problems/describe.ts';
import { endOf, isMemberOutage, isRetrospective, overlaps } from '../../domain/problems/interval.ts';
import type { Predicate } from '../../domain/problems/kind.ts';
import { OUTCOMES } from '../../domain/problems/outcomes.ts';
import { SECOND_MS } from '../../domain/time.ts';
import type { ProblemRecord } from '../../wire/problem.ts';
import type { ProblemTransition } from '../../wire/review.ts';

type Edge = Omit<ProblemTransition, 'text'> & { problem: ProblemRecord; predicate: Predicate };

function edgesOf(problem: ProblemRecord, seenAtMs: number): Edge[] {
  const { code, level, since, end } = problem;
  const edges: Edge[] = [];
  // A workload goes down with its member, so only its return is news.
  if (code !== 'workload-down')
    edges.push({
      ...since,
      visibleAtMs: isRetrospective(problem) ? since.atMs : Math.max(since.atMs, seenAtMs),
      level: level === 'notice' ? 'degraded' : level,
      problem,
      predicate: predicateOf(problem, 'present'),
    });
  if (end !== undefined && end.outcome !== 'superseded')
    edges.push({
      atMs: end.atMs,
      witnessed: end.afterMs === undefined,
      visibleAtMs: end.atMs,
      level: end.outcome === 'recovered' ? 'ok' : null,
      problem,
      predicate: end.outcome === 'recovered' ? predicateOf(problem, 'resolved') : OUTCOMES[end.outcome],
    });
  return edges;
}

/** A member's transition precedes the simultaneous ones that it causes. */
const rankOf = ({ problem }: Edge): number => (isMemberOutage(problem) ? 0 : 1);

/** Subjects with the same transition in the same second share an entry. `records` have the detection times. */
export function transitionsOf(
  problems: readonly ProblemRecord[],
  records: readonly ProblemRecord[],
): ProblemTransition[] {
  const byKey = Map.groupBy(records, ({ key }) => key);
  const edges = problems.flatMap((problem) => {
    const record = byKey.get(problem.key)?.find((each) => overlaps(each, problem.since.atMs, endOf(problem)));
    return edgesOf(problem, (record ?? problem).seenAtMs);
  });
  const groups = Map.groupBy(
    edges.toSorted((a, b) => a.atMs - b.atMs || rankOf(a) - rankOf(b)),
    ({ atMs, witnessed, problem, predicate }) =>
      [Math.floor(atMs / SECOND_MS), witnessed, problem.code, predicate[0]].join(' '),
  );
  return [...groups.values()].flatMap((group) =>
    group.slice(-1).map(({ problem: _problem, predicate, ...last }) => ({
      ...last,
      text: clauseOf(
        group.map(({ problem }) => problem),
        predicate,
      ),
    })),
  );
}
