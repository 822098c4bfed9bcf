/** Names a resolved incident. The title starts with what happened, so that a truncated one is still distinct. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import { textParam, was } from '../problems/kind.ts';
import { nameList } from '../problems/phrases.ts';
import { UPGRADE_KEY } from '../problems/record.ts';
import { type Clause, named, words } from '../text/clause.ts';
import { longestFirst } from './account.ts';
import { failedDomainOf } from './failed-domain.ts';
import { hasRebooted, hostEventOf, isHostOutage, isShutdown } from './hosts.ts';
import { isInstanceOutage, tally } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { isClusterOutage } from './seriousness.ts';
import {
  formatLongest,
  groupAlike,
  instanceClause,
  membersOf,
  pastPredicate,
  shortClauseOf,
} from './topics.ts';
import { upgradeBehind } from './upgrade-behind.ts';
import { isUnexpectedStop } from './why-down.ts';

const MAX_MEMBER_NAMES = 3;
const MAX_INSTANCE_NAMES = 2;

const shortList = (names: readonly string[], noun: string): string =>
  names.length > MAX_MEMBER_NAMES ? `${names.length} ${noun}s` : nameList(names);

/** The outage of the whole cluster that lasted longest names a power failure. */
export const clusterOutageOf = (problems: readonly AccountProblem[]): AccountProblem | undefined =>
  problems.filter((each) => isClusterOutage(each) || each.code === 'cluster-down').toSorted(longestFirst)[0];

function afterHosts(
  hosts: readonly AccountProblem[],
  lost: readonly InstanceGroup[],
  account: Account,
): Clause {
  const { unawaited } = account;
  const rest =
    unawaited && tally(lost).total > MAX_INSTANCE_NAMES ? `, with ${unawaited} unwatched also affected` : '';
  const impact = `${instanceClause(lost, was('down'), MAX_INSTANCE_NAMES).text} for ${formatLongest(lost)}${rest}`;
  if (hosts.length === 0) {
    const gateway = clusterOutageOf(account.ended)?.params.gateway;
    return typeof gateway === 'string' && lost.every(({ member }) => member === gateway)
      ? named(`${gateway} went down, and ${impact}`)
      : words(`the cluster failed, and ${impact}`);
  }
  const [event, other] = new Set(hosts.map((each) => hostEventOf(each, account)));
  const subject = failedDomainOf(hosts)?.name ?? shortList(membersOf(hosts), 'member');
  return named(`${subject} ${other ? 'went down' : event}, and ${impact}`);
}

function ofInstances(problems: readonly AccountProblem[], lost: readonly InstanceGroup[]): Clause {
  const [first, ...others] = problems;
  const length = formatLongest(lost);
  const { names, total } = tally(lost);
  const areAllOwn = lost.every(({ problem }) => problem !== undefined);
  if (areAllOwn && first?.params.error !== undefined && others.length === 0)
    return words(`the ${textParam(first, 'operation')} of ${names[0]} failed, and it was down for ${length}`);
  const stop = areAllOwn && problems.every(isUnexpectedStop) ? 'stopped unexpectedly, and ' : '';
  const predicate = `${stop}${total === 1 ? 'was' : 'were'} down for ${length}`;
  return instanceClause(lost, [predicate, predicate], MAX_INSTANCE_NAMES);
}

/** After a data gap, the cause of a stop can be unknown although the instance's host has rebooted. */
const isCauseOf = (
  host: AccountProblem,
  { params, subject, witnessed }: AccountProblem,
  account: Account,
): boolean =>
  host.subject.member === params.causeMember ||
  (host.subject.member === subject.member && !witnessed && hasRebooted(host, account));

/** What was lost matters more than any outage that has ended. */
function ofLosses(account: Account): Clause | null {
  const { outages, groups } = lossesOf(account);
  const members = membersOf(outages);
  if (members.length === 0) return null;
  const event = outages.every(isShutdown) ? 'shut down' : outages.some(isShutdown) ? 'went down' : 'failed';
  const removed = `${event} and ${was('removed')[members.length === 1 ? 0 : 1]}`;
  return named(
    `${shortList(members, 'member')} ${removed}, and ${instanceClause(groups, was('lost'), MAX_INSTANCE_NAMES).text}`,
  );
}

export const pastTitleOf = (account: Account): Clause | null => ofLosses(account) ?? ofOutages(account);

function ofOutages(account: Account): Clause | null {
  const { ended, instances } = account;
  const outage =
    upgradeBehind(account) ?? clusterOutageOf(ended) ?? ended.find(({ key }) => key === UPGRADE_KEY);
  const [worst] = groupAlike(outage ? [outage] : ended, pastPredicate);
  if (worst === undefined) return null;
  const lost = instances.filter(
    ({ state, problem }) => state === 'restarted' || state === 'moved' || problem !== undefined,
  );
  if (lost.length === 0) {
    const clause = shortClauseOf(worst, pastPredicate(worst[0]), MAX_MEMBER_NAMES);
    return { ...clause, text: `${clause.text} for ${formatLongest(worst)}` };
  }
  const [hosts, own] = [ended.filter(isHostOutage), ended.filter(isInstanceOutage)];
  const isCaused =
    // The outage of a workload's member can have been too short for the incident.
    ((outage !== undefined || hosts.length > 0) && lost.some(({ problem }) => problem === undefined)) ||
    own.some((each) => hosts.some((host) => isCauseOf(host, each, account)));
  return isCaused ? afterHosts(hosts, lost, account) : ofInstances(own, lost);
}
