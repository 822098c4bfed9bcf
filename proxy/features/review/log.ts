/** Lists what changed during an incident, with each change once. */

import { isDeepStrictEqual } from 'node:util';
import { needsRestore } from '#core/domain/account/next-step.ts';
import { movedClause } from '#core/domain/account/outcome.ts';
import { inState, instanceClause, keyOfGroup } from '#core/domain/account/topics.ts';
import { describeAction } from '#core/domain/activity/action.ts';
import { overlaps } from '#core/domain/problems/interval.ts';
import { is } from '#core/domain/problems/kind.ts';
import { endOf, isMemberOutage } from '#core/domain/problems/record.ts';
import type { EpisodeProblem } from '#core/domain/summary/episodes.ts';
import { leading } from '#core/domain/text/clause.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { Account, InstanceGroup } from '#core/wire/account.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ReviewLogEntry } from '#core/wire/review.ts';
import type { ActionEvent } from './actions.ts';
import { transitionsOf } from './transitions.ts';
import type { Visibility } from './visibility.ts';

/** `problems` are those of the incident, and `records` all that were recorded during it. */
type LogSources = {
  account: Account;
  problems: readonly EpisodeProblem[];
  records: readonly ProblemRecord[];
  actions: readonly ActionEvent[];
  /** The edits of its subjects, and the commands before a later stop. */
  changes: readonly ReviewLogEntry[];
  visibility: Visibility;
};

const MAX_NAMES = 6;

/** A reboot and its member's workload can both list the same start. */
const supersedes = (later: InstanceGroup, group: InstanceGroup): boolean =>
  later.member === group.member &&
  later.startedAtMs < (group.endedAtMs ?? 0) + MINUTE_MS &&
  (later.endedAtMs ?? 0) > (group.endedAtMs ?? 0) &&
  isDeepStrictEqual(later.instances, group.instances);

/** Names the instances that started after their member's outage, at the time when the last of them did. */
function returnsOf(account: Account, visibility: Visibility): ReviewLogEntry[] {
  const groups = inState(account, 'restarted', 'moved').filter(({ problem }) => problem === undefined);
  const alike = Map.groupBy(
    groups.filter((each) => !groups.some((other) => supersedes(other, each))),
    ({ member, state, endedAtMs }) => `${member} ${state} ${endedAtMs}`,
  );
  return [...alike.values()].flatMap((instances) => {
    const [first] = instances;
    if (first === undefined || first.endedAtMs === null) return [];
    const clause =
      movedClause({ ...account, instances }) ?? instanceClause(instances, is('running again'), MAX_NAMES);
    return {
      atMs: first.endedAtMs,
      witnessed: first.endedAfterMs === undefined,
      visibleAtMs: visibility.ofReturn(instances, first.endedAtMs),
      level: 'ok',
      text: leading(clause),
      problems: [keyOfGroup(first)],
    };
  });
}

/** An instance that an outage leaves down has been down since its start, but that is news only afterward. */
function atDetection(problem: EpisodeProblem, records: readonly ProblemRecord[]): EpisodeProblem {
  const { key, since, params } = problem;
  if (params.cause !== 'outage' && params.cause !== 'healing') return problem;
  const record = records.find((each) => each.key === key && overlaps(each, since.atMs, endOf(problem)));
  return record ? { ...problem, since: { atMs: record.seenAtMs, witnessed: true } } : problem;
}

const isEndedBy = (problem: ProblemRecord, { atMs, action }: ActionEvent): boolean =>
  needsRestore(problem) &&
  action.verb === 'restore' &&
  action.state === 'done' &&
  action.what === problem.subject.member &&
  action.startedAtMs <= endOf(problem) &&
  problem.since.atMs < atMs;

/** An action's entry states its result, which includes the recoveries during it. */
function resultVisibleAt(
  event: ActionEvent,
  problems: readonly ProblemRecord[],
  { ofEnd }: Visibility,
): number {
  const { atMs, action } = event;
  const ended = problems.filter(
    (each) => isEndedBy(each, event) || (action.startedAtMs <= endOf(each) && endOf(each) <= atMs),
  );
  return Math.max(atMs, ...ended.flatMap((each) => ofEnd(each) ?? []));
}

export function logOf({
  account,
  problems,
  records,
  actions,
  changes,
  visibility,
}: LogSources): ReviewLogEntry[] {
  const returns = returnsOf(account, visibility);
  const returned = new Set(returns.flatMap((each) => each.problems));
  const stated = problems
    .filter(({ code, key }) => code !== 'workload-down' || !returned.has(key))
    .map((problem) => {
      const { end: _end, ...unended } = problem;
      const isRestored = problem.end && actions.some((each) => isEndedBy(problem, each));
      return isRestored ? unended : atDetection(problem, records);
    });
  // The account does not say in which of several outages a host rebooted.
  const reboots = [...Map.groupBy(stated.filter(isMemberOutage), ({ key }) => key).values()]
    .flatMap((outages) => (outages.length === 1 ? outages : []))
    .filter(({ subject, isRepeated }) => !isRepeated && account.rebooted.includes(subject.member ?? ''));
  const actionEntries = actions.map((event): ReviewLogEntry => {
    const { startedAtMs: atMs, message } = event.action;
    return {
      atMs,
      witnessed: true,
      visibleAtMs: resultVisibleAt(event, problems, visibility),
      level: null,
      text: describeAction(event.action),
      problems: problems.flatMap((each) => (isEndedBy(each, event) ? each.key : [])),
      ...(message !== null && { error: message }),
    };
  });
  return [...transitionsOf(stated, visibility, reboots), ...returns, ...actionEntries, ...changes].toSorted(
    (a, b) => a.atMs - b.atMs,
  );
}
