/** States an incident in the few words of a table row. */

import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { IncidentRow } from '#core/wire/incident.ts';
import { type Predicate, did, textParam, was } from '../problems/kind.ts';
import { nameList } from '../problems/phrases.ts';
import { counted } from '../summary/phrases.ts';
import { type Clause, leading, words } from '../text/clause.ts';
import { hasRebooted, hostEventOf, isHostOutage, isShutdown } from './hosts.ts';
import { describeOtherInstances, lostInstances } from './instance-counts.ts';
import { groupOfProblem, isInstanceOutage, isListedByProject, projectsOf, tally } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { actorClauses } from './outcome.ts';
import { clusterOutageOf } from './past-title.ts';
import { compareSeriousness } from './seriousness.ts';
import { eventsOf } from './summary-events.ts';
import { type Alike, clauseOfAlike, inState, instanceClause, membersOf, pastPredicate } from './topics.ts';
import { isUnexpectedStop } from './why-down.ts';

/** The row counts the others. */
const MAX_NAMES = 3;

/** A host that only did not respond for a while has not failed, as far as Rollcall knows. */
function hostPredicate(problem: AccountProblem, account: Account): Predicate {
  const { flapping, params, subject } = problem;
  if (isShutdown(problem)) return did(hasRebooted(problem, account) ? 'shut down and rebooted' : 'shut down');
  const isLoss =
    hasRebooted(problem, account) || membersOf(lostInstances(account)).includes(subject.member ?? '');
  if (isLoss && !flapping) return did(hostEventOf(problem, account));
  return params.isDaemonOnly === true && !flapping ? did('had no running daemon') : pastPredicate(problem);
}

function eventClause(problems: Alike, account: Account): Clause {
  const [first] = problems;
  if (isHostOutage(first)) return clauseOfAlike(problems, hostPredicate(first, account), nameList);
  if (!isInstanceOutage(first)) return clauseOfAlike(problems, pastPredicate(first), nameList);
  const groups = problems.flatMap(groupOfProblem);
  if (first.params.error !== undefined && groups.length > 0)
    return words(`the ${textParam(first, 'operation')} of ${nameList(tally(groups).names)} failed`);
  const predicate = isUnexpectedStop(first) ? did('stopped unexpectedly') : pastPredicate(first);
  return groups.length > 0
    ? instanceClause(groups, predicate, MAX_NAMES)
    : clauseOfAlike(problems, predicate, nameList);
}

/** Names the worst events, and an outage of the whole cluster. Further events are counted. */
function causeOf(account: Account): string | null {
  const outage = clusterOutageOf([...account.open, ...account.ended]);
  const events = eventsOf(account)
    .filter(([first]) => first !== outage)
    // A reboot that was found afterward weighs as much as an outage that was seen.
    .toSorted(([a], [b]) => (isHostOutage(a) && isHostOutage(b) ? 0 : compareSeriousness(a, b)));
  const clauses = new Map(events.map((each) => eventClause(each, account)).map((each) => [each.text, each]));
  const [first, ...others] = [
    ...[...clauses.values()].slice(0, outage ? 1 : 2),
    ...(outage ? [clauseOfAlike([outage], pastPredicate(outage))] : []),
  ];
  if (first === undefined) return null;
  const more = clauses.size - (outage ? 1 : 2);
  const rest = [...others.map(({ text }) => text), ...(more > 0 ? [counted(more, 'more problem')] : [])];
  const { groups } = lossesOf(account);
  const lost = groups.length === 0 ? [] : [instanceClause(groups, was('lost'), 0).text];
  return [leading(first), ...lost, ...rest].join(' · ');
}

export function incidentRowOf(account: Account): IncidentRow {
  const lost = lostInstances(account);
  const [{ names, total }, projects] = [tally(lost), projectsOf(lost)];
  const stillDown = tally(inState(account, 'down')).names;
  const [action] = actorClauses(account);
  return {
    cause: causeOf(account),
    down: [...new Set([...stillDown, ...names])].slice(0, MAX_NAMES),
    downCount: total,
    ...(isListedByProject({ total, projects }) && { downByProject: projects.slice(0, MAX_NAMES) }),
    otherInstances: describeOtherInstances(account).join(', '),
    action: action ? leading(action) : null,
  };
}
