/** Words what became of the instances and problems of an account. Messages and reports share these clauses. */
import type { Account, AccountProblem, InstanceGroup } from '../../wire/account.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { type Predicate, did, textParam, was } from '../problems/kind.ts';
import { nameList } from '../problems/phrases.ts';
import { type Clause, named, words } from '../text/clause.ts';
import { isOpenSpan } from './account.ts';
import { isInstanceOutage, tally } from './instance-groups.ts';
import { needsRestore } from './next-step.ts';
import {
  clauseOfAlike,
  failureWordOf,
  formatDowntime,
  formatLongest,
  groupAlike,
  inState,
  instanceClause,
  isNotResponding,
  longList,
  membersOf,
  pastPredicate,
} from './topics.ts';
import { POOL_USERS } from '../resources/pool-users.ts';
import { isMemberOutage } from '../problems/record.ts';

const MAX_TARGETS = 3;

const followedBy = (clause: Clause, rest: string): Clause => ({ ...clause, text: clause.text + rest });

/** Returns a clause such as `the cluster restarted db on h1 and web on h2`, or null without healing. */
export function movedClause(account: Account): Clause | null {
  const moved = inState(account, 'moved');
  if (moved.length === 0) return null;
  const { names, total } = tally(moved);
  const byTarget = Map.groupBy(moved, ({ to }) => to);
  const isShort = !byTarget.has(undefined) && byTarget.size <= MAX_TARGETS && total <= 2 * MAX_TARGETS;
  const places = [...byTarget].map(([to, groups]) => `${longList(tally(groups).names)} on ${to}`);
  const elsewhere = `${longList(names, total)} on ${total === 1 ? 'another member' : 'other members'}`;
  return words(`the cluster restarted ${isShort ? nameList(places) : elsewhere}`);
}

/** An instance with a problem of its own is described by that, and not again with its member's workload. */
function withoutOwn(groups: readonly InstanceGroup[], own: readonly InstanceGroup[]): InstanceGroup[] {
  const names = new Set(tally(own).names);
  return groups.flatMap((group) => {
    const instances = group.instances.filter((each) => !names.has(qualifiedName(each)));
    const count = group.count - group.instances.length + instances.length;
    return group.problem === undefined && count > 0 ? { ...group, instances, count } : [];
  });
}

/** Describes what became of the instances that are not down now, worst first. */
export function instanceResults(account: Account): Clause[] {
  const own = account.instances.filter((each) => each.problem !== undefined && !isOpenSpan(each));
  const others = (state: InstanceGroup['state']): InstanceGroup[] => withoutOwn(inState(account, state), own);
  const clause = (groups: readonly InstanceGroup[], state: string, rest = ''): Clause[] =>
    groups.length === 0 ? [] : [followedBy(instanceClause(groups, was(state)), rest)];
  const downFor = (groups: readonly InstanceGroup[]): Clause[] =>
    clause(groups, 'down', ` for ${formatDowntime(groups)}`);
  const moved = movedClause(account);
  const [kept, unknown] = [others('kept-running'), [...others('unknown'), ...others('probably-running')]];
  // Rollcall does not see what storage that hangs or is full does to an instance.
  const mayHaveWorked = [...account.open, ...account.ended].some(({ params }) => POOL_USERS in params);
  return [
    ...clause(others('removed'), 'removed from the cluster'),
    ...downFor(own),
    ...downFor(others('restarted')),
    ...(moved === null
      ? []
      : [
          followedBy(
            moved,
            ` after ${formatLongest(inState(account, 'moved'), tally(inState(account, 'moved')).total > 1)}`,
          ),
        ]),
    ...clause(others('stopped'), 'stopped'),
    ...clause(
      others('dependent'),
      mayHaveWorked ? 'using the affected storage' : 'without a pool or network',
    ),
    ...clause(unknown, `last seen running on ${nameList(membersOf(unknown))}`),
    ...(kept.length === 0 ? [] : [instanceClause(kept, did('kept running'))]),
  ];
}

/** Returns clauses such as `quorum was lost for 46 s` and `h3 was offline for 2 min and rebooted`. */
export function endClauses(problems: readonly AccountProblem[], { rebooted }: Account): Clause[] {
  const word = failureWordOf(problems.filter(isNotResponding));
  const stateOf = (problem: AccountProblem): Predicate =>
    isNotResponding(problem) ? was(word) : pastPredicate(problem);
  const rebootOf = (problem: AccountProblem): string =>
    isMemberOutage(problem) && rebooted.includes(problem.subject.member ?? '') ? ' and rebooted' : '';
  return groupAlike(
    problems.filter(({ code }) => code !== 'healed'),
    (problem) => did(stateOf(problem)[0] + rebootOf(problem)),
  ).map((group) =>
    followedBy(clauseOfAlike(group, stateOf(group[0])), ` for ${formatLongest(group)}${rebootOf(group[0])}`),
  );
}

/** Returns clauses such as `h3 was restored by ana`. A restore explains the starts that it caused. */
export function actorClauses({ ended }: Account): Clause[] {
  const recovered = ended.filter(({ state }) => state === 'recovered');
  const restored = recovered.filter(needsRestore);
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
      return named(`${longList(names)} ${was('restored')[names.length === 1 ? 0 : 1]}${by && ` by ${by}`}`);
    }),
    ...byActor(started).map(([by, group]) => {
      const names = group.map(({ subject }) => qualifiedName({ ...subject, name: subject.name ?? '' }));
      return named(`${longList(names)} ${was('started')[names.length === 1 ? 0 : 1]} by ${by}`);
    }),
  ];
}
