/** Renders an account as a title: what is down, or what has recovered. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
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
import { failedDomainOf } from './failed-domain.ts';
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
export type Title = Clause & {
  keys: ReadonlySet<string>;
  /** Set if the title names this failure domain instead of its members. */
  failureDomain?: string | undefined;
};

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
type Part = { keys: string[]; full: Clause; brief: Clause; failureDomain?: string | undefined };

type IsNews = (key: string) => boolean;

/** This fits the lock screen of a phone. */
export const MAX_TITLE_LENGTH = 80;
const MAX_NAMES = 3;

const problemPart = (problems: Alike, predicate = currentPredicate(problems[0])): Part => ({
  keys: problems.map(({ key }) => key),
  full: shortClauseOf(problems, predicate, MAX_NAMES),
  brief: shortClauseOf(problems, predicate, 1),
  failureDomain: failedDomainOf(problems)?.name,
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
  if (part.failureDomain !== undefined) {
    const clause = words(`the daemons of ${part.failureDomain} are ${stopped}`);
    return { ...part, full: clause, brief: clause };
  }
  const brief = words(`${names.length} daemons are ${stopped}`);
  return {
    ...part,
    brief,
    full: names.length > MAX_NAMES ? brief : words(`the daemons of ${nameList(names)} are ${stopped}`),
  };
}

const fixedPart = (keys: string[], text: string): Part => ({ keys, full: words(text), brief: words(text) });

const countPart = (groups: readonly InstanceGroup[]): Part =>
  fixedPart(groups.map(keyOfGroup), `${instanceCount(tally(groups).total)} affected`);

/** States the instances whose state is unknown. That they are probably running is no news beside its cause. */
function affectedParts({ cluster, hosts, affected }: Topics, { open }: Account, maxNames: number): Part[] {
  const isUp = hosts.length + cluster.length === 0;
  const isUpgrading = isUp && open.some(({ key }) => key === UPGRADE_KEY);
  const isAnyUnknown = affected.some(({ state }) => state !== 'probably-running');
  const isCauseStated = cluster.length > 0 || open.some(isMemberOutage);

  if (affected.length === 0 || isUpgrading) return [];
  if (isAnyUnknown)
    return [isUp ? instancePart(affected, is('not yet seen running'), maxNames) : countPart(affected)];
  if (cluster.flat().some(areAllDaemonsDown))
    return [fixedPart(affected.map(keyOfGroup), 'their hosts are up')];
  return isCauseStated ? [] : [instancePart(affected, is('probably running'), maxNames)];
}

function hostPhaseOf([first]: Alike): 'starting' | 'shutdowns' | 'failures' {
  if (first.starting && !first.flapping) return 'starting';
  return isShutdown(first) ? 'shutdowns' : 'failures';
}

function roleOfOther([first]: Alike, { open }: Account): 'back' | 'implied' | 'rest' {
  if (first.state !== 'recovering' || first.flapping) return 'rest';
  if (isMemberOutage(first)) return 'back';
  // "All daemons are back" must not stand beside a member that is not.
  return areAllDaemonsDown(first) && open.some(isMemberOutage) ? 'implied' : 'rest';
}

/** A member that has left the title must not reappear when a later member starts. */
function returningParts(returning: readonly AccountProblem[]): Part[] {
  const latest = returning.filter(({ startedEarlier }) => !startedEarlier);
  return groupAlike(latest.length > 0 ? latest : returning).map((each) => problemPart(each));
}

function otherPart(problems: Alike): Part {
  const awaitsRestore = needsRestore(problems[0]) && problems[0].state === 'present';
  if (!awaitsRestore) return problemPart(problems);
  const { brief } = problemPart(problems, restorePredicate(problems, 0));
  return { ...problemPart(problems, restorePredicate(problems, 2)), brief };
}

/** Returns the parts about what is open, the most important first. */
function openParts(account: Account, { news, maxInstanceNames = MAX_NAMES }: TitleOptions): Part[] {
  const topics = topicsOf(account);
  const { cluster, hosts, down, others } = topics;
  const { shutdowns = [], failures = [], starting = [] } = Object.groupBy(hosts, hostPhaseOf);
  const { back = [], rest = [] } = Object.groupBy(others, (each) => roleOfOther(each, account));
  const returning = [...starting, ...back].flat();
  const returned = failures.length > 0 ? membersOf(returning) : [];
  const { awaited = [], lost = [] } = Object.groupBy(down, ({ member, problem }) =>
    problem === undefined && returned.includes(member ?? '') ? 'awaited' : 'lost',
  );
  const stopping = inState(account, 'stopping').filter(isOpenSpan);
  const hasShutdown = shutdowns.length > 0;
  const isAnyAway = cluster.length + shutdowns.length + failures.length > 0;
  const isOld = (problems: Alike): boolean =>
    news !== undefined && problems.every(({ key }) => !news.has(key)) && down.length === 0;

  // A failure needs the operator more than a shutdown does.
  const away = [...failures, ...shutdowns].map((each) => hostPart(each, isOld(each)));
  // Count the instances of a shutdown to keep the title short. The message body names them.
  const maxNames = hasShutdown ? Math.min(1, maxInstanceNames) : maxInstanceNames;
  const stopped = lost.length > 0 ? [downPart(lost, account, maxNames)] : [];
  const impact = stopping.length > 0 ? [countPart([...down, ...stopping])] : stopped;
  return [
    ...cluster.map(clusterPart),
    // The return of a member does not change the title while another one is away.
    ...(isAnyAway ? [] : returningParts(returning)),
    ...(hasShutdown ? [...away, ...impact] : [...impact, ...away]),
    ...affectedParts({ ...topics, affected: [...topics.affected, ...awaited] }, account, maxInstanceNames),
    ...rest.map(otherPart),
    ...usersPart(account),
  ];
}

/** Follows the clause about the storage, so it is stated only if that is the only problem. */
function usersPart(account: Account): Part[] {
  const { total } = tally(inState(account, 'dependent').filter(isOpenSpan));
  const isAlone = account.open.length === 1 && account.open[0]?.state === 'present';
  return total > 0 && isAlone ? [fixedPart([], usersClause(total))] : [];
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
  const areAllRestarted = total > 0 && back.length === groups.length && !groups.some(isOpenSpan);
  if (!areAllRestarted)
    return problemPart(hosts, isReboot ? ['rebooted and is back', 'rebooted and are back'] : is('back'));
  const failureDomain = failedDomainOf(hosts)?.name;
  const isOne = names.length === 1 || failureDomain !== undefined;
  // "Its" would claim that the count is complete.
  const instances =
    account.unawaited === undefined
      ? `${isOne ? 'its' : 'their'} ${total === 1 ? 'instance' : instanceCount(total)}`
      : instanceCount(total);
  const rest = isReboot
    ? `rebooted and ${instances} ${total === 1 ? 'is' : 'are'} back`
    : `and ${instances} are back`;
  const keys = hosts.map(({ key }) => key);
  if (failureDomain !== undefined) {
    const clause = named(`${failureDomain} ${rest}`);
    return { keys, full: clause, brief: clause, failureDomain };
  }
  const brief = words(`${names.length} ${names.length === 1 ? 'member' : 'members'} ${rest}`);
  return {
    keys,
    full:
      names.length > MAX_NAMES ? brief : named(`${isReboot ? nameList(names) : names.join(', ')} ${rest}`),
    brief,
  };
}

function lossPart(account: Account, isNews: IsNews): Part | undefined {
  const { outages, groups } = lossesOf(account);
  const [first, ...others] = outages;
  if (first === undefined || !outages.some(({ key }) => isNews(key))) return undefined;
  const hosts = problemPart([first, ...others], was('removed'));
  const lost = instancePart(groups, was(`lost with ${membersOf(outages).length === 1 ? 'it' : 'them'}`));
  const joined = (form: 'full' | 'brief'): Clause => ({
    ...hosts[form],
    text: `${hosts[form].text}, and ${lost[form].text}`,
  });
  return { keys: [...hosts.keys, ...lost.keys], full: joined('full'), brief: joined('brief') };
}

/** No message has said that the cluster went down, so it cannot be announced as back. */
const unannouncedPart = (worst: Alike | undefined, { open }: Account): Part | undefined =>
  worst?.[0].code === 'cluster-down' && open.length > 0 ? problemPart(worst, was('down')) : undefined;

const isBack = ({ state, flapping }: AccountProblem): boolean => state === 'recovered' && !flapping;

/** The last message covers every host of the incident, also those that were back before the previous message. */
function endedHostsOf(ends: readonly Alike[], account: Account): Alike | undefined {
  const worst = ends.find(([first]) => isHostOutage(first));
  const hasRecovered = worst ? isBack(worst[0]) : ends.some(([first]) => isClusterOutage(first));
  const [firstBack, ...othersBack] = endsOf(account).filter((each) => isHostOutage(each) && isBack(each));
  return account.open.length === 0 && hasRecovered && firstBack ? [firstBack, ...othersBack] : worst;
}

function endedOutagePart(ends: readonly Alike[], account: Account): Part | undefined {
  const cluster = ends.find(([first]) => isClusterOutage(first));
  const hosts = endedHostsOf(ends, account);
  if (hosts === undefined) return cluster && problemPart(cluster);
  if (cluster && (account.open.length > 0 || areAllDaemonsDown(cluster[0]))) return problemPart(cluster);
  return isBack(hosts[0]) ? backPart(hosts, account) : problemPart(hosts);
}

function restartedPart(account: Account, isNews: IsNews): Part | undefined {
  const started = inState(account, 'restarted').filter(
    (each) => isNews(keyOfGroup(each)) && !isOpenSpan(each),
  );
  // The instances with a problem of their own were the last ones down.
  const last = started.filter(({ problem }) => problem !== undefined);
  return started.length > 0 ? instancePart(last.length > 0 ? last : started, is('running again')) : undefined;
}

/** A problem that another one has replaced has not recovered. */
function preferUnreplaced(ends: readonly AccountProblem[]): readonly AccountProblem[] {
  const unreplaced = ends.filter(({ state }) => state !== 'superseded');
  return unreplaced.length > 0 ? unreplaced : ends;
}

/** Returns the most important of the recoveries and other ends. */
function endedPart(account: Account, news: TitleOptions['news']): Part | undefined {
  const isNews: IsNews = (key) => news?.has(key) ?? true;
  const ends = groupAlike(preferUnreplaced(endsOf(account).filter(({ key }) => isNews(key))));
  const [worst] = ends;
  const upgrade = upgradeBehind(account);
  const kept = inState(account, 'kept-running');
  return (
    lossPart(account, isNews) ??
    (upgrade && problemPart([upgrade])) ??
    unannouncedPart(worst, account) ??
    endedOutagePart(ends, account) ??
    restartedPart(account, isNews) ??
    (worst && problemPart(worst)) ??
    (kept.length > 0 ? instancePart(kept, did('kept running')) : undefined)
  );
}

function join(parts: readonly Part[], form: 'full' | 'brief'): Title {
  return {
    text: parts.map((part) => part[form].text).join(', '),
    startsWithName: parts[0]?.[form].startsWithName ?? false,
    keys: new Set(parts.flatMap(({ keys }) => keys)),
    failureDomain: parts.find((part) => part.failureDomain !== undefined)?.failureDomain,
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
