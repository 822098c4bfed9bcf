/** Describes the start and the end of each problem, for the log of a review. */

import { isInstanceOutage } from '#core/domain/account/instance-groups.ts';
import { needsRestore } from '#core/domain/account/next-step.ts';
import { clauseOf, predicateOf } from '#core/domain/problems/describe.ts';
import { type Predicate, did, is, textParam, was } from '#core/domain/problems/kind.ts';
import { describeOutcome } from '#core/domain/problems/outcomes.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { UNREACHABLE_KEY, isRetrospective, isMemberOutage } from '#core/domain/problems/record.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ProblemTransition } from '#core/wire/review.ts';
import type { Visibility } from './visibility.ts';

type Edge = Omit<ProblemTransition, 'text' | 'problems'> & { problem: ProblemRecord; predicate: Predicate };

function recoveryOf(problem: ProblemRecord, hasRebooted: boolean): Predicate {
  const by = textParam(problem, 'by');
  if (needsRestore(problem) && by !== '') return was(`restored by ${by}`);
  return hasRebooted || problem.code === 'rebooted'
    ? is('back after a reboot')
    : predicateOf(problem, 'resolved');
}

function eventOf(problem: ProblemRecord): Predicate {
  const { code, params, since } = problem;
  if (code === 'rebooted') {
    // The record of a reboot begins when the host went down, if that was observed.
    return did(since.witnessed ? (params.isShutdown === true ? 'shut down' : 'went down') : 'rebooted');
  }
  if (code === 'instance-stopped' && params.cause === undefined && params.operation === undefined)
    return did('stopped');
  if (code === 'instance-not-restarted' && params.cause === 'outage')
    return did(`did not start with ${textParam(problem, 'causeMember')}`);
  if (isInstanceOutage(problem) && code !== 'instance-error' && params.cause === 'healing')
    return is(`waiting for the restore of ${textParam(problem, 'causeMember')}`);
  return predicateOf(problem, 'present');
}

/** The dashboard shows these outages through the problems of the members too, so those must have ended as well. */
function endVisibleAt(problem: ProblemRecord, { ofEnd, caughtUpAt }: Visibility): number | null {
  const atMs = ofEnd(problem);
  const hasParts = isRetrospective(problem) || problem.key === UNREACHABLE_KEY;
  return atMs !== null && hasParts ? (caughtUpAt(atMs) ?? atMs) : atMs;
}

function edgesOf(problem: ProblemRecord, visibility: Visibility, hasRebooted: boolean): Edge[] {
  const { code, level, since, end } = problem;
  const edges: Edge[] = [];
  // A workload goes down with its member, so only its return is news.
  if (code !== 'workload-down')
    edges.push({
      atMs: since.atMs,
      witnessed: since.witnessed,
      visibleAtMs: visibility.ofStart(problem, (version) => eventOf(version)[0] === eventOf(problem)[0]),
      level: level === 'notice' ? 'degraded' : level,
      problem,
      predicate: eventOf(problem),
    });
  if (end !== undefined && end.outcome !== 'superseded')
    edges.push({
      atMs: end.atMs,
      witnessed: end.afterMs === undefined,
      visibleAtMs: endVisibleAt(problem, visibility) ?? end.atMs,
      level: end.outcome === 'recovered' ? 'ok' : null,
      problem,
      predicate:
        end.outcome === 'recovered'
          ? recoveryOf(problem, hasRebooted)
          : describeOutcome(end.outcome, problem),
    });
  return edges;
}

/** A member's transition precedes the simultaneous ones that it causes. */
const rankOf = ({ problem }: Edge): number => (isMemberOutage(problem) ? 0 : 1);

/** A server starts instances one after another. */
const START_SPREAD_MS = 30 * SECOND_MS;

const isSameEntry = (first: Edge, { atMs, level, problem }: Edge): boolean =>
  atMs - first.atMs < (level === 'ok' && problem.subject.kind === 'instance' ? START_SPREAD_MS : SECOND_MS);

/**
 * Subjects with the same transition share an entry, at the last of their times. `reboots` are the outages in
 * which a host rebooted.
 */
export function transitionsOf(
  problems: readonly ProblemRecord[],
  visibility: Visibility,
  reboots: readonly ProblemRecord[] = [],
): ProblemTransition[] {
  const edges = problems.flatMap((problem) => edgesOf(problem, visibility, reboots.includes(problem)));
  const groups: Edge[][] = [];
  const latest = new Map<string, Edge[]>();
  for (const edge of edges.toSorted((a, b) => a.atMs - b.atMs || rankOf(a) - rankOf(b))) {
    const id = [edge.witnessed, isMemberOutage(edge.problem) || edge.problem.code, edge.predicate[0]].join(
      ' ',
    );
    const group = latest.get(id);
    if (group?.[0] && isSameEntry(group[0], edge)) group.push(edge);
    else {
      const added = [edge];
      groups.push(added);
      latest.set(id, added);
    }
  }
  const transitions = groups.flatMap((group) =>
    group.slice(-1).map(({ problem: _problem, predicate, ...last }) => ({
      ...last,
      visibleAtMs: Math.max(...group.map(({ visibleAtMs }) => visibleAtMs)),
      text: clauseOf(
        group.map(({ problem }) => problem),
        predicate,
        (names) => nameList(names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))),
      ),
      problems: group.map(({ problem }) => problem.key),
    })),
  );
  return transitions.toSorted((a, b) => a.atMs - b.atMs);
}
