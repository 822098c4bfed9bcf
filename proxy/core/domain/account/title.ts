/** Renders an account as a title: what is down, or what has recovered. */

import type { Account, AccountProblem, InstanceGroup } from '../../wire/account.ts';
import { predicateOf } from '../problems/describe.ts';
import { type Predicate, did, is, textParam, was } from '../problems/kind.ts';
import { areAllDaemonsDown } from '../problems/kinds/access.ts';
import { isInState } from '../problems/kinds/member-phase.ts';
import { crashTitle, followsCrash } from '../problems/own-crash.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';
import { UPGRADE_KEY, isMemberOutage } from '../problems/record.ts';
import { usersClause } from '../resources/pool-users.ts';
import { type Clause, named, words } from '../text/clause.ts';
import { isOpenSpan } from './account.ts';
import { isHostOutage, isNamedReboot, isShutdown } from './hosts.ts';
import { tally } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { needsRestore } from './next-step.ts';
import { isClusterOutage } from './seriousness.ts';
import {
  type Alike,
  type Topics,
  currentPredicate,
  endsOf,
  groupAlike,
  inState,
  instanceClause,
  isDaemonDown,
  isNotResponding,
  keyOfGroup,
  membersOf,
  restorePredicate,
  sharedWordOf,
  shortClauseOf,
  topicsOf,
} from './topics.ts';
import { upgradeBehind } from './upgrade-behind.ts';
import { isUnexpectedStop } from './why-down.ts';

/** `keys` are the problems that the title states, so that the text below does not repeat it. */
export type Title = Clause & { keys: ReadonlySet<string> };

/** `news` has the keys of the problems that began or ended since the last message. */
export type TitleOptions = {
  news?: ReadonlySet<string> | undefined;
  maxLength?: number;
  /** Set for a page, which wraps a title that has no shorter form. */
  wraps?: boolean;
  /** More instances that are down are counted. */
  maxInstanceNames?: number;
};

/** `brief` counts the subjects that `full` names. */
type Part = { keys: string[]; full: Clause; brief: Clause };

/** This fits the lock screen of a phone. */
export const MAX_TITLE_LENGTH = 80;
const MAX_NAMES = 3;

const problemPart = (problems: Alike, predicate = currentPredicate(problems[0])): Part => ({
  keys: problems.map(({ key }) => key),
  full: shortClauseOf(problems, predicate, MAX_NAMES),
  brief: shortClauseOf(problems, predicate, 1),
});

function clusterPart(problems: Alike): Part {
  const [part, [first]] = [problemPart(problems), problems];
  return followsCrash(first) && !first.flapping
    ? { ...part, full: named(crashTitle(first)), brief: named(crashTitle(first, 0)) }
    : part;
}

const instancePart = (
  groups: readonly InstanceGroup[],
  predicate: Predicate,
  maxNames = MAX_NAMES,
): Part => ({
  keys: groups.map(keyOfGroup),
  full: instanceClause(groups, predicate, maxNames),
  brief: instanceClause(groups, predicate, 0),
});

function downPredicate(problem: AccountProblem | undefined, { rebooted }: Account): Predicate {
  if (problem === undefined || problem.params.cause === 'healing') return is('down');
  const { code, params } = problem;
  const host = textParam(problem, 'causeMember');
  if (code === 'instance-not-restarted' && host !== '')
    return did(`did not start after ${host} ${rebooted.includes(host) ? 'rebooted' : 'restarted'}`);
  if (code === 'instance-stopped' && params.error !== undefined) {
    const failed = `${textParam(problem, 'operation')} failed`;
    return [`is down, its ${failed}`, `are down, their ${failed}`];
  }
  return isUnexpectedStop(problem) ? did('stopped unexpectedly') : predicateOf(problem, 'present');
}

function downPart(groups: readonly InstanceGroup[], account: Account, maxNames: number): Part {
  const byKey = new Map(account.open.map((each) => [each.key, each]));
  const [first = is('down'), ...others] = groups.map((each) =>
    each.queuedBehind === undefined ? downPredicate(byKey.get(keyOfGroup(each)), account) : is('queued'),
  );
  return instancePart(groups, others.every(([one]) => one === first[0]) ? first : is('down'), maxNames);
}

function hostPart(problems: Alike, isOld: boolean): Part {
  if (!isNotResponding(problems[0])) return problemPart(problems);
  const state = sharedWordOf(problems);
  const part = problemPart(problems, isOld ? is(`still ${state}`) : isInState(state));
  if (!problems.every(isDaemonDown)) return part;
  const [names, stopped] = [membersOf(problems), `${isOld ? 'still ' : ''}not running`];
  if (names.length === 1) return { ...part, full: words(`the daemon of ${names[0]} is ${stopped}`) };
  const brief = words(`${names.length} daemons are ${stopped}`);
  return {
    ...part,
    brief,
    full: names.length > MAX_NAMES ? brief : words(`the daemons of ${nameList(names)} are ${stopped}`),
  };
}

function countPart(groups: readonly InstanceGroup[]): Part {
  const count = words(`${instanceCount(tally(groups).total)} affected`);
  return { keys: groups.map(keyOfGroup), full: count, brief: count };
}

/** States the instances whose state is unknown. That they are probably running is no news beside its cause. */
function affectedParts({ cluster, hosts, affected }: Topics, { open }: Account, maxNames: number): Part[] {
  if (affected.length === 0) return [];
  const isUp = hosts.length + cluster.length === 0;
  if (isUp && open.some(({ key }) => key === UPGRADE_KEY)) return [];
  if (affected.some(({ state }) => state !== 'probably-running'))
    return [isUp ? instancePart(affected, is('not yet seen running'), maxNames) : countPart(affected)];
  if (cluster.length > 0) {
    const clause = words('their hosts are up');
    return cluster.flat().some(areAllDaemonsDown)
      ? [{ ...countPart(affected), full: clause, brief: clause }]
      : [];
  }
  const isExplained = open.some(isMemberOutage);
  return isExplained ? [] : [instancePart(affected, is('probably running'), maxNames)];
}

function openParts(account: Account, { news, maxInstanceNames = MAX_NAMES }: TitleOptions): Part[] {
  const topics = topicsOf(account);
  const { cluster, hosts, down, others } = topics;
  const isOld = (problems: Alike): boolean =>
    news !== undefined && problems.every(({ key }) => !news.has(key)) && down.length === 0;
  const {
    shutdowns = [],
    failures = [],
    starting = [],
  } = Object.groupBy(hosts, ([first]) =>
    first.starting && !first.flapping ? 'starting' : isShutdown(first) ? 'shutdowns' : 'failures',
  );
  const { back = [], rest = [] } = Object.groupBy(others, ([first]) => {
    if (first.state !== 'recovering' || first.flapping) return 'rest';
    if (isMemberOutage(first)) return 'back';
    // "All daemons are back" must not stand beside a member that is not.
    return areAllDaemonsDown(first) && account.open.some(isMemberOutage) ? 'implied' : 'rest';
  });
  // The return of a member does not change the title while another one is away.
  const isAnyAway = cluster.length + shutdowns.length + failures.length > 0;
  const onTheirWay = [...starting, ...back].flat();
  // A member that has left the title must not reappear when a later member starts.
  const latest = onTheirWay.filter(({ startedEarlier }) => !startedEarlier);
  const returning = isAnyAway ? [] : groupAlike(latest.length > 0 ? latest : onTheirWay);
  // Count the instances of a shutdown to keep the title short. The message body names them.
  const maxNames = shutdowns.length > 0 ? Math.min(1, maxInstanceNames) : maxInstanceNames;
  const stopping = inState(account, 'stopping').filter(isOpenSpan);
  const returned = failures.length > 0 ? membersOf(onTheirWay) : [];
  const { awaited = [], lost = [] } = Object.groupBy(down, ({ member, problem }) =>
    problem === undefined && returned.includes(member ?? '') ? 'awaited' : 'lost',
  );
  // A failure needs the operator more than a shutdown does.
  const [leading, following] = shutdowns.length > 0 ? [[...failures, ...shutdowns], []] : [[], failures];
  const stopped = lost.length > 0 ? [downPart(lost, account, maxNames)] : [];
  return [
    ...cluster.map(clusterPart),
    ...returning.map((each) => problemPart(each)),
    ...leading.map((each) => hostPart(each, isOld(each))),
    ...(stopping.length > 0 ? [countPart([...down, ...stopping])] : stopped),
    ...following.map((each) => hostPart(each, isOld(each))),
    ...affectedParts({ ...topics, affected: [...topics.affected, ...awaited] }, account, maxInstanceNames),
    ...rest.map((each) =>
      needsRestore(each[0]) && each[0].state === 'present'
        ? {
            ...problemPart(each, restorePredicate(each, 2)),
            brief: problemPart(each, restorePredicate(each, 0)).brief,
          }
        : problemPart(each),
    ),
    ...usersPart(account),
  ];
}

/** Follows the clause about the storage, so it is stated only if that is the only problem. */
function usersPart(account: Account): Part[] {
  const { total } = tally(inState(account, 'dependent').filter(isOpenSpan));
  const isAlone = account.open.length === 1 && account.open[0]?.state === 'present';
  const clause = words(usersClause(total));
  return total > 0 && isAlone ? [{ keys: [], full: clause, brief: clause }] : [];
}

/** Returns a clause such as `h2, h3 and their 8 instances are back`. */
function backPart(hosts: Alike, account: Account): Part {
  const names = membersOf(hosts);
  const groups = account.instances.filter(({ member }) => names.includes(member ?? ''));
  const back = groups.filter(({ state }) => state === 'restarted');
  const { total } = tally(back);
  const isReboot =
    ![...account.open, ...account.instances].some(isOpenSpan) &&
    hosts.every((each) => isNamedReboot(each, account));
  if (total === 0 || groups.some(isOpenSpan) || back.length < groups.length)
    return problemPart(hosts, isReboot ? ['rebooted and is back', 'rebooted and are back'] : is('back'));
  const instances = `${names.length === 1 ? 'its' : 'their'} ${total === 1 ? 'instance' : instanceCount(total)}`;
  const rest = isReboot
    ? `rebooted and ${instances} ${total === 1 ? 'is' : 'are'} back`
    : `and ${instances} are back`;
  const brief = words(`${names.length} ${names.length === 1 ? 'member' : 'members'} ${rest}`);
  return {
    keys: hosts.map(({ key }) => key),
    full:
      names.length > MAX_NAMES ? brief : named(`${isReboot ? nameList(names) : names.join(', ')} ${rest}`),
    brief,
  };
}

function lossPart(outages: Alike, groups: readonly InstanceGroup[]): Part {
  const hosts = problemPart(outages, was('removed'));
  const lost = instancePart(groups, was(`lost with ${membersOf(outages).length === 1 ? 'it' : 'them'}`));
  const joined = (form: 'full' | 'brief'): Clause => ({
    ...hosts[form],
    text: `${hosts[form].text}, and ${lost[form].text}`,
  });
  return { keys: [...hosts.keys, ...lost.keys], full: joined('full'), brief: joined('brief') };
}

/** Returns the most important of the recoveries and other ends. */
function endedPart(account: Account, news: TitleOptions['news']): Part | undefined {
  const isNews = (key: string): boolean => news?.has(key) ?? true;
  const losses = lossesOf(account);
  const [removed, ...alsoRemoved] = losses.outages;
  if (removed && losses.outages.some(({ key }) => isNews(key)))
    return lossPart([removed, ...alsoRemoved], losses.groups);
  const all = endsOf(account).filter(({ key }) => isNews(key));
  // A problem that another one has replaced has not recovered.
  const ends = all.some(({ state }) => state !== 'superseded')
    ? all.filter(({ state }) => state !== 'superseded')
    : all;
  const groups = groupAlike(ends);
  const upgrade = upgradeBehind(account);
  if (upgrade) return problemPart([upgrade]);
  // No message has said that the cluster went down, so it cannot be announced as back.
  if (groups[0]?.[0].code === 'cluster-down' && account.open.length > 0)
    return problemPart(groups[0], was('down'));
  const outage = groups.find(([first]) => isClusterOutage(first));
  const worstHosts = groups.find(([first]) => isHostOutage(first));
  // The last message covers every host of the incident, also those that were back before the previous message.
  const [firstBack, ...othersBack] = endsOf(account).filter(
    (each) => isHostOutage(each) && each.state === 'recovered' && !each.flapping,
  );
  const isAllBack =
    account.open.length === 0 &&
    (worstHosts ? worstHosts[0].state === 'recovered' && !worstHosts[0].flapping : outage !== undefined);
  const hosts: Alike | undefined = isAllBack && firstBack ? [firstBack, ...othersBack] : worstHosts;
  const started = inState(account, 'restarted').filter(
    (each) => isNews(keyOfGroup(each)) && !isOpenSpan(each),
  );
  if (outage && (account.open.length > 0 || hosts === undefined || areAllDaemonsDown(outage[0])))
    return problemPart(outage);
  if (hosts)
    return hosts[0].state === 'recovered' && !hosts[0].flapping
      ? backPart(hosts, account)
      : problemPart(hosts);
  // The instances with a problem of their own were the last ones down.
  const last = started.filter(({ problem }) => problem !== undefined);
  if (started.length > 0) return instancePart(last.length > 0 ? last : started, is('running again'));
  if (groups[0]) return problemPart(groups[0]);
  const kept = inState(account, 'kept-running');
  return kept.length > 0 ? instancePart(kept, did('kept running')) : undefined;
}

function join(parts: readonly Part[], form: 'full' | 'brief'): Title {
  return {
    text: parts.map((part) => part[form].text).join(', '),
    startsWithName: parts[0]?.[form].startsWithName ?? false,
    keys: new Set(parts.flatMap(({ keys }) => keys)),
  };
}

/** Counts the subjects before it drops a part, and cuts the text only as a last resort. */
function fit(
  parts: readonly Part[],
  main: Part,
  { maxLength = MAX_TITLE_LENGTH, wraps }: TitleOptions,
): Title {
  const shortest = join([main], 'brief');
  const titles = [join(parts, 'full'), join(parts, 'brief'), join([main], 'full'), shortest];
  const cut = `${shortest.text.slice(0, maxLength - 1).toWellFormed()}…`;
  const last = wraps === true ? shortest : { ...shortest, text: cut, keys: new Set<string>() };
  return titles.find(({ text }) => text.length <= maxLength) ?? last;
}

function isSameSubject(ended: Part, open: Part, account: Account): boolean {
  const recovering = account.open.filter(
    ({ key, state }) => open.keys.includes(key) && state === 'recovering',
  );
  const back = account.ended.filter(({ key }) => ended.keys.includes(key));
  return (
    recovering.length > 0 &&
    membersOf(recovering).join() === membersOf(back).join() &&
    membersOf(back).length > 0
  );
}

/** States the worst that is down, and the news. Returns null if the account has nothing to state. */
export function titleOf(account: Account, options: TitleOptions = {}): Title | null {
  const { news } = options;
  const open = openParts(account, options);
  const [worst, next] = open;
  if (worst === undefined) {
    const ended = endedPart(account, news) ?? endedPart(account, undefined);
    return ended ? fit([ended], ended, options) : null;
  }
  const newest = open.find(({ keys }) => keys.some((key) => news?.has(key)));
  const ended = news && newest === undefined ? endedPart(account, news) : undefined;
  // A member that is back, but still recovering from another problem, would be named twice.
  if (ended) return fit(isSameSubject(ended, worst, account) ? [worst] : [ended, worst], ended, options);
  const second = newest === undefined || newest === worst ? next : newest;
  return fit(second ? [worst, second] : [worst], newest ?? worst, options);
}
