/** Words what became of the instances and problems of an account. Messages and reports share these clauses. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import { actorClause } from '../activity/operator.ts';
import { predicateOf } from '../problems/describe.ts';
import { type Predicate, did, instanceNameOf, textParam, was } from '../problems/kind.ts';
import { isAbandoned } from '../problems/outcomes.ts';
import { nameList } from '../problems/phrases.ts';
import { isMemberOutage } from '../problems/record.ts';
import { POOL_USERS } from '../resources/pool-users.ts';
import { counted } from '../summary/phrases.ts';
import { type Clause, named, words } from '../text/clause.ts';
import { isOpenSpan, longestFirst } from './account.ts';
import { hasRebooted, isShutdown } from './hosts.ts';
import { isInstanceOutage, tally, withoutInstances } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { needsRestore } from './next-step.ts';
import {
  clauseOfAlike,
  endsOf,
  formatLongest,
  groupAlike,
  inState,
  instanceClause,
  instanceList,
  isNotResponding,
  longList,
  membersOf,
  pastPredicate,
  placeOf,
  sharedWordOf,
} from './topics.ts';

const MAX_TARGETS = 3;
const MAX_KEPT_NAMES = 4;

const followedBy = (clause: Clause, rest: string): Clause => ({ ...clause, text: clause.text + rest });

/** Returns a clause such as `the cluster restarted db on h1 and web on h2`, or null without healing. */
export function movedClause(account: Account): Clause | null {
  const moved = inState(account, 'moved');
  if (moved.length === 0) return null;
  const { total } = tally(moved);
  const byTarget = Map.groupBy(moved, ({ to }) => to);
  const isShort = !byTarget.has(undefined) && byTarget.size <= MAX_TARGETS && total <= 2 * MAX_TARGETS;
  const places = [...byTarget].map(([to, groups]) => `${longList(tally(groups).names)} on ${to}`);
  const elsewhere = `${instanceList(moved)} on ${total === 1 ? 'another member' : 'other members'}`;
  return words(`the cluster restarted ${isShort ? nameList(places) : elsewhere}`);
}

/** An instance with a problem of its own is described by that, and not again with its member's workload. */
function withoutOwn(groups: readonly InstanceGroup[], own: readonly InstanceGroup[]): InstanceGroup[] {
  const names = new Set(tally(own).names);
  return groups.flatMap((group) => (group.problem === undefined ? withoutInstances(group, names) : []));
}

/** An instance that was down twice is described by the longer outage. */
function repairedOf(account: Account): InstanceGroup[] {
  const withHosts = inState(account, 'restarted').filter(({ problem }) => problem === undefined);
  const isOutlasted = (own: InstanceGroup): boolean =>
    withHosts.some(
      (other) =>
        (other.endedAtMs ?? Infinity) <= own.startedAtMs &&
        longestFirst(other, own) < 0 &&
        tally([other]).names.includes(tally([own]).names[0] ?? ''),
    );
  return account.instances.filter(
    (each) => each.problem !== undefined && !isOpenSpan(each) && !isOutlasted(each),
  );
}

/** Returns the instances without a problem of their own that have this result. */
export const groupsByResult = (account: Account, state: InstanceGroup['state']): InstanceGroup[] =>
  withoutOwn(inState(account, state), repairedOf(account));

const clausesOf = (groups: readonly InstanceGroup[], predicate: Predicate): Clause[] =>
  groups.length === 0 ? [] : [instanceClause(groups, predicate)];

const downFor = (groups: readonly InstanceGroup[]): Clause[] =>
  clausesOf(groups, was(`down for ${formatLongest(groups)}`));

/** Describes the instances that came back without help. `isContrast` is set if others did not. */
export function returnClauses(account: Account, isContrast = false): Clause[] {
  const [restarted, moved] = [groupsByResult(account, 'restarted'), movedClause(account)];
  return [
    ...(isContrast ? clausesOf(restarted, did('started again')) : downFor(restarted)),
    ...(moved === null ? [] : [followedBy(moved, ` after ${formatLongest(inState(account, 'moved'))}`)]),
  ];
}

/** Describes the instances that neither came back nor kept running, and that are not down now. */
export function otherResults(account: Account): Clause[] {
  // Rollcall does not see what storage that hangs or is full does to an instance.
  const mayHaveWorked = [...account.open, ...account.ended].some(({ params }) => POOL_USERS in params);
  const unknown = [...groupsByResult(account, 'unknown'), ...groupsByResult(account, 'probably-running')];
  const lost = membersOf(lossesOf(account).outages);
  const deleted = groupsByResult(account, 'removed').filter(({ member }) => !lost.includes(member ?? ''));
  return [
    ...clausesOf(deleted, was('removed from the cluster')),
    ...clausesOf(groupsByResult(account, 'stopped'), was('stopped')),
    ...clausesOf(
      groupsByResult(account, 'dependent'),
      was(mayHaveWorked ? 'using the affected storage' : 'without a pool or network'),
    ),
    ...clausesOf(unknown, was(`last seen running on ${placeOf(unknown, account)}`)),
  ];
}

/** Their names are not worth a long list. */
export function keptClauses(account: Account): Clause[] {
  const kept = groupsByResult(account, 'kept-running');
  return kept.length === 0 ? [] : [instanceClause(kept, did('kept running'), MAX_KEPT_NAMES)];
}

/** The first message counted these too. */
export function describeUnawaited({ unawaited = 0 }: Account): string {
  if (unawaited === 0) return '';
  return `Rollcall did not wait for ${counted(unawaited, 'other instance')}, which ${unawaited === 1 ? 'is' : 'are'} not watched.`;
}

/** Describes what became of the instances that are not down now. */
export function instanceResults(account: Account): Clause[] {
  const lost = new Set(lossesOf(account).groups);
  const outcomes = new Map(endsOf(account).map(({ key, state }) => [key, state]));
  const own = Object.groupBy(
    repairedOf(account).filter((each) => !lost.has(each)),
    ({ problem = '' }) => {
      const outcome = outcomes.get(problem);
      return isAbandoned(outcome) ? outcome : 'over';
    },
  );
  const { unmonitored = [], dismissed = [], over = [] } = own;
  return [
    ...clausesOf(unmonitored, was('still down when last watched')),
    ...clausesOf(dismissed, was('still down when dismissed')),
    ...downFor(over),
    ...returnClauses(account),
    ...otherResults(account),
    ...keptClauses(account),
  ];
}

/** Returns clauses such as `quorum was lost for 46 s` and `h3 was offline for 2 min and rebooted`. */
export function endClauses(problems: readonly AccountProblem[], account: Account): Clause[] {
  const word = sharedWordOf(problems.filter((each) => isNotResponding(each) && !isShutdown(each)));
  const stateOf = (problem: AccountProblem): Predicate =>
    isNotResponding(problem) && !isShutdown(problem) ? was(word) : pastPredicate(problem);
  const rebootOf = (problem: AccountProblem): string =>
    isMemberOutage(problem) && hasRebooted(problem, account) ? ' and rebooted' : '';
  // The downtime of the instances says more than the bounds of the host's.
  const isBrief = (problem: AccountProblem): boolean =>
    (problem.code === 'rebooted' || (isShutdown(problem) && hasRebooted(problem, account))) &&
    account.instances.some(({ member }) => member === problem.subject.member);
  return groupAlike(
    problems.filter(({ code }) => code !== 'healed'),
    (problem) => did(`${stateOf(problem)[0]}${rebootOf(problem)} ${isBrief(problem)}`),
  ).map((group) =>
    isBrief(group[0])
      ? clauseOfAlike(group, isShutdown(group[0]) ? did('rebooted') : predicateOf(group[0], 'present'))
      : followedBy(
          clauseOfAlike(group, stateOf(group[0])),
          ` for ${formatLongest(group)}${rebootOf(group[0])}`,
        ),
  );
}

/** Returns a clause such as `ana removed h3 by force`. Only a forced removal succeeds while a member is down. */
export function removalClause(outages: readonly AccountProblem[]): Clause {
  const [actor, other] = new Set(outages.map((each) => textParam(each, 'by')));
  const names = membersOf(outages);
  return actor && other === undefined
    ? actorClause(actor, `removed ${longList(names)} by force`)
    : named(`${longList(names)} ${was('removed by force')[names.length === 1 ? 0 : 1]}`);
}

/** Returns clauses such as `ana restored h3`. A restore explains the starts that it caused. */
export function actorClauses({ ended }: Account): Clause[] {
  const recovered = ended.filter(({ state }) => state === 'recovered');
  const restored = recovered.filter((each) => needsRestore(each) && each.params.nextState !== 'Evacuated');
  const started = recovered.filter(
    (each) =>
      isInstanceOutage(each) &&
      each.params.by !== undefined &&
      !membersOf(restored).includes(textParam(each, 'causeMember')),
  );
  const byActor = (problems: readonly AccountProblem[]): [string, AccountProblem[]][] => [
    ...Map.groupBy(problems, (each) => textParam(each, 'by')),
  ];
  return [
    ...byActor(restored).map(([by, group]) => {
      const names = membersOf(group);
      return by
        ? actorClause(by, `restored ${longList(names)}`)
        : named(`${longList(names)} ${was('restored')[names.length === 1 ? 0 : 1]}`);
    }),
    ...byActor(started).map(([by, group]) => {
      const names = group.map(instanceNameOf);
      return actorClause(by, `started ${longList(names)}`);
    }),
  ];
}
