/** Splits an account into the topics that titles and messages state, and words them as clauses. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { countSubjects, innerClauseOf, predicateOf } from '../problems/describe.ts';
import { type Predicate, is, was } from '../problems/kind.ts';
import { failureWordOf } from '../problems/kinds/member-phase.ts';
import { workloadKey } from '../problems/kinds/workload.ts';
import { describeOutcome, isAbandoned } from '../problems/outcomes.ts';
import { instanceCount, leftStoppedClause, nameList } from '../problems/phrases.ts';
import { isCalledFlapping, isMemberOutage } from '../problems/record.ts';
import { type Length, formatBounds, lengthOf } from '../summary/incident-span.ts';
import { type Clause, named, words } from '../text/clause.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { isOpenSpan } from './account.ts';
import { countsByProject } from './by-project.ts';
import { failedDomainOf } from './failed-domain.ts';
import { isShutdown } from './hosts.ts';
import { isInstanceOutage, tally } from './instance-groups.ts';
import { needsRestore } from './next-step.ts';
import { isClusterOutage } from './seriousness.ts';

/** Problems that share a clause. */
export type Alike = readonly [AccountProblem, ...AccountProblem[]];

export type Topics = {
  /** Outages of the whole cluster, and of members. */
  cluster: Alike[];
  hosts: Alike[];
  /** The instances that are down, and those that an unreachable member was running. */
  down: InstanceGroup[];
  affected: InstanceGroup[];
  others: Alike[];
};

const MAX_NAMES = 10;

/** Names ten items, and counts the rest. */
export const longList = (names: readonly string[], total = names.length): string =>
  nameList(names.slice(0, MAX_NAMES), { max: Infinity, total });

/** Names the instances, or counts them by project if the names do not fit. */
export function instanceList(groups: readonly InstanceGroup[]): string {
  const { names, total } = tally(groups);
  return countsByProject(groups) ?? longList(names, total);
}

export const keyOfGroup = ({ problem, member }: InstanceGroup): string => problem ?? workloadKey(member);

export const inState = ({ instances }: Account, ...states: InstanceGroup['state'][]): InstanceGroup[] =>
  instances.filter(({ state }) => states.includes(state));

export const membersOf = (items: readonly (AccountProblem | InstanceGroup)[]): string[] =>
  [
    ...new Set(items.flatMap((each) => ('subject' in each ? each.subject.member : each.member) ?? [])),
  ].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));

/** Names the members that the instances were on, or the failure domain that went down with them. */
export function placeOf(groups: readonly InstanceGroup[], { open, ended }: Account): string {
  const [members, outages] = [membersOf(groups), [...open, ...ended].filter(isMemberOutage)];
  const areSame = members.join() === membersOf(outages).join();
  return (areSame ? failedDomainOf(outages)?.name : undefined) ?? nameList(members);
}

/** What is true of the problem now, or how it ended. */
export function currentPredicate(problem: AccountProblem): Predicate {
  const { state, flapping, params } = problem;
  if (state === 'recovered')
    return flapping && isCalledFlapping(problem) ? is('stable again') : predicateOf(problem, 'resolved');
  if (state !== 'present' && state !== 'recovering' && state !== 'unobserved')
    return describeOutcome(state, problem);
  if (flapping && isCalledFlapping(problem)) return is('flapping');
  if (flapping) {
    const [one, many] = predicateOf(problem, 'present');
    return state === 'present' ? [`${one} again`, `${many} again`] : pastPredicate(problem);
  }
  if (problem.starting) return is('starting');
  if (state === 'recovering') return predicateOf(problem, 'recovering');
  if (state === 'present')
    return params.isUnexplained !== undefined
      ? ['is evacuated and does not respond', 'are evacuated and do not respond']
      : predicateOf(problem, 'present');
  const [one, many] = predicateOf(problem, 'past');
  return [`${one} when last observed`, `${many} when last observed`];
}

/** For a title about members that need a restore. It names at most `maxNames` of the instances that wait for it. */
export function restorePredicate(problems: Alike, maxNames: number): Predicate {
  const waiting = leftStoppedClause(problems, maxNames);
  if (waiting === '') return ['needs a restore', 'need a restore'];
  const areBack = problems.every(({ params }) => params.reason === 'rebooted');
  return is(`${areBack ? 'back but ' : ''}still evacuated, ${waiting}`);
}

export function pastPredicate(problem: AccountProblem): Predicate {
  const past = predicateOf(problem, 'past');
  if (!problem.flapping) return past;
  return isCalledFlapping(problem) ? was('flapping') : [`${past[0]} repeatedly`, `${past[1]} repeatedly`];
}

export function groupAlike(
  problems: readonly AccountProblem[],
  predicate: (problem: AccountProblem) => Predicate = currentPredicate,
): Alike[] {
  const groups = Map.groupBy(problems, (problem) =>
    problem.subject.kind === 'cluster' ? problem.key : `${problem.subject.kind} ${predicate(problem)[0]}`,
  );
  return [...groups.values()].flatMap(([first, ...others]): Alike[] => (first ? [[first, ...others]] : []));
}

/** The cluster lists members as Offline one after another, which is not worth two clauses. */
export const isNotResponding = ({ code, params, flapping }: AccountProblem): boolean =>
  (code === 'offline' || code === 'silent' || code === 'evacuated-silent') &&
  params.isUnexplained === undefined &&
  !flapping;

export const isDaemonDown = (problem: AccountProblem): boolean =>
  problem.host?.startsWith('daemon-down') === true && isNotResponding(problem) && !isShutdown(problem);

/** Returns one word for members that do not respond. */
export function sharedWordOf(problems: readonly AccountProblem[]): string {
  const [word = '', other] = new Set(problems.map(failureWordOf));
  return other === undefined ? word : 'unreachable';
}

export function topicsOf(account: Account): Topics {
  const present = account.open.filter(({ state }) => state === 'present');
  const cluster = present.filter(isClusterOutage);
  const hosts = present.filter(isMemberOutage);
  const away = new Set(membersOf(account.open.filter(isMemberOutage)));
  const stated = new Set([
    ...cluster,
    ...hosts,
    ...present.filter((each) => isInstanceOutage(each) && !each.flapping),
    // An outage of the whole cluster stands for the earlier outages that it hides.
    ...account.open.filter(
      (each) =>
        cluster.length > 0 && each.state === 'unobserved' && (isClusterOutage(each) || isMemberOutage(each)),
    ),
  ]);
  const others = account.open.filter(
    (each) => !stated.has(each) && !(needsRestore(each) && away.has(each.subject.member ?? '')),
  );
  const flapping = new Set(others.map(({ key }) => key));
  const isCurrent = (each: AccountProblem): number =>
    Number(each.state === 'present' || each.flapping === true);
  return {
    cluster: groupAlike(cluster),
    hosts: groupAlike(hosts, (each) =>
      isNotResponding(each) && !isShutdown(each) && !each.starting ? is('down') : currentPredicate(each),
    ),
    down: inState(account, 'down').filter((each) => !flapping.has(keyOfGroup(each))),
    affected: inState(account, 'unknown', 'probably-running').filter(
      (each) => each.problem === undefined && isOpenSpan(each),
    ),
    others: groupAlike(others.toSorted((a, b) => isCurrent(b) - isCurrent(a))),
  };
}

export function clauseOfAlike(
  problems: Alike,
  predicate: Predicate = currentPredicate(problems[0]),
  list: (names: readonly string[]) => string = longList,
): Clause {
  const domain = failedDomainOf(problems);
  if (domain) return named(`${domain.name} ${predicate[0]}`);
  return innerClauseOf(problems, predicate, (names) =>
    list(names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))),
  );
}

/** Counts the subjects if there are more than `maxNames`. */
export function shortClauseOf(problems: Alike, predicate: Predicate, maxNames: number): Clause {
  const count = countSubjects(problems);
  return count > maxNames && failedDomainOf(problems) === undefined
    ? words(`${count} ${problems[0].subject.kind}s ${predicate[1]}`)
    : clauseOfAlike(problems, predicate, nameList);
}

/** Returns a clause such as `db and web are down`, or `5 instances are down` if there are more than `maxNames`. */
export function instanceClause(
  groups: readonly InstanceGroup[],
  predicate: Predicate,
  maxNames = Infinity,
): Clause {
  const { names, total } = tally(groups);
  const verb = predicate[total === 1 ? 0 : 1];
  return total > maxNames || names.length === 0
    ? words(`${instanceCount(total)} ${verb}`)
    : named(`${instanceList(groups)} ${verb}`);
}

const outlastsItsSpan = (span: AccountProblem | InstanceGroup): boolean =>
  'subject' in span ? isAbandoned(span.state) : span.state === 'stopped' && span.problem !== undefined;

/** Without `shortestMs`, a member's instances were lost at some time after its outage began. */
function boundsOf(span: AccountProblem | InstanceGroup): Length {
  const length = lengthOf(span);
  if (outlastsItsSpan(span))
    return { minMs: 'subject' in span && span.recurred ? 0 : length.minMs, maxMs: null };
  // The span of a problem that has recurred includes its recoveries.
  if ('subject' in span)
    return span.recurred && !span.flapping && length.maxMs !== null ? { ...length, minMs: 0 } : length;
  if (span.problem !== undefined) return { ...length, minMs: span.shortestMs ?? length.minMs };
  const firstMs =
    span.witnessed && span.state !== 'moved' ? 0 : (span.firstEndedAtMs ?? Infinity) - span.startedAtMs;
  return { ...length, minMs: Math.min(length.minMs, span.shortestMs ?? firstMs) };
}

/** The longest outage is then no limit of the instance's downtime. */
export function wasDownTwice(spans: readonly (AccountProblem | InstanceGroup)[]): boolean {
  const endsAtMs = new Map<string, number>();
  for (const span of spans.toSorted((a, b) => a.startedAtMs - b.startedAtMs))
    for (const name of 'instances' in span ? span.instances.map(qualifiedName) : []) {
      if ((endsAtMs.get(name) ?? Infinity) < (span.startedAfterMs ?? span.startedAtMs)) return true;
      endsAtMs.set(name, span.endedAtMs ?? Infinity);
    }
  return false;
}

/** Returns one length that is true of each span, such as `4 min 2 s`, `up to 1 min 40 s` or `21 s to 1 min`. */
export function formatLongest(spans: readonly (AccountProblem | InstanceGroup)[]): string {
  if (spans.length === 0 || spans.some(isOpenSpan)) return 'an unknown time';
  const lengths = spans.map(boundsOf);
  const minMs = lengths.reduce((ms, each) => Math.min(ms, each.minMs), Infinity);
  const maxMs = lengths.reduce((ms, each) => Math.max(ms, each.maxMs ?? Infinity), 0);
  if (maxMs === Infinity) return formatBounds({ minMs, maxMs: null });
  // A range would suggest a doubt, where the lengths merely differ.
  const areExact = spans.every(({ witnessed, endedAfterMs }) => witnessed && endedAfterMs === undefined);
  const areDifferent = formatPreciseDuration(minMs) !== formatPreciseDuration(maxMs);
  return `${formatBounds({ minMs: areExact && areDifferent ? 0 : minMs, maxMs })}${wasDownTwice(spans) ? ' at a time' : ''}`;
}

/** Returns the latest end of each subject that has no open problem of the same kind. */
export function endsOf({ open, ended }: Account): AccountProblem[] {
  const latest = new Map(
    ended.toSorted((a, b) => (a.endedAtMs ?? 0) - (b.endedAtMs ?? 0)).map((each) => [each.key, each]),
  );
  for (const { key } of open) latest.delete(key);
  return ended.filter((each) => latest.get(each.key) === each);
}
