/** Renders an account as the text of a notification: the impact by name, the start and one next step. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import type { Span } from '#core/wire/span.ts';
import { predicateOf } from '../problems/describe.ts';
import { is } from '../problems/kind.ts';
import { areAllDaemonsDown } from '../problems/kinds/access.ts';
import { describeDoubt } from '../problems/kinds/database.ts';
import { workloadDown } from '../problems/kinds/workload.ts';
import { followsCrash, ownCrashOf } from '../problems/own-crash.ts';
import { nameList } from '../problems/phrases.ts';
import { reasonsOf } from '../problems/reasons.ts';
import { isMemberOutage, isRetrospective } from '../problems/record.ts';
import type { FormatTime, Situation } from '../problems/situation.ts';
import { describeStandstill } from '../problems/upgrade-progress.ts';
import { type Clause, leading, paragraph, words } from '../text/clause.ts';
import { formatPreciseDuration } from '../text/duration.ts';
import { timeRange } from '../text/time-range.ts';
import { isOpenSpan } from './account.ts';
import { failedDomainOf, hostsClause } from './failed-domain.ts';
import { isHostOutage, isNamedReboot, isOwnReboot, isShutdown, revealsStartOf } from './hosts.ts';
import { isInstanceOutage, tally, withoutInstances } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { stepsOf } from './next-step.ts';
import { actorClauses, describeUnawaited, endClauses, instanceResults, movedClause } from './outcome.ts';
import { isClusterOutage } from './seriousness.ts';
import { NO_SPARE_VOTER } from './spare-voters.ts';
import { describeLosses } from './summary-events.ts';
import type { Title } from './title.ts';
import {
  type Alike,
  clauseOfAlike,
  endsOf,
  groupAlike,
  inState,
  instanceClause,
  instanceList,
  isNotResponding,
  keyOfGroup,
  longList,
  membersOf,
  topicsOf,
  wasDownTwice,
} from './topics.ts';
import { describeErrors, describeQueues, downPredicate } from './why-down.ts';

export type MessageContext = {
  situation: Situation | null;
  time: FormatTime;
  /** The title above the text, which the text does not repeat. */
  title?: Title | null;
  news?: ReadonlySet<string> | undefined;
  /** A sentence about the latest edit of a failed instance. */
  recentEdit?: string;
};

/** Channels limit the size of a message, so further groups of problems are counted. */
const MAX_GROUPS = 4;

const sentence = (clause: Clause, rest = ''): string => `${leading(clause)}${rest}.`;

/** Returns a time since which it has been true of each span. */
function since(spans: readonly Span[], time: FormatTime): string {
  const sorted = spans.toSorted((a, b) => a.startedAtMs - b.startedAtMs);
  const [first, last] = [sorted[0], sorted.at(-1)];
  if (first === undefined || last === undefined) return '';
  const isSameTime = time(first.startedAtMs) === time(last.startedAtMs);
  return `${time(last.startedAtMs)}${isSameTime && first.witnessed ? '' : ' or earlier'}`;
}

/** Whether the title names these subjects and no others, so that a pronoun is clear. */
const isTitled = (keys: readonly string[], { title }: MessageContext): boolean =>
  title?.startsWithName === true &&
  title.keys.size === new Set(keys).size &&
  keys.every((key) => title.keys.has(key));

function describeDown(groups: readonly InstanceGroup[], account: Account, context: MessageContext): string[] {
  const byKey = new Map(account.open.map((each) => [each.key, each]));
  const problemOf = (group: InstanceGroup): AccountProblem | undefined => byKey.get(keyOfGroup(group));
  const alike = Map.groupBy(groups, (each) => downPredicate(problemOf(each), '', '')[0]);
  return [...alike.values()].slice(0, MAX_GROUPS).map((same) => {
    const predicate = downPredicate(
      same[0] && problemOf(same[0]),
      nameList(membersOf(same)),
      since(same, context.time),
    );
    return sentence(
      isTitled(same.map(keyOfGroup), context)
        ? words(tally(same).total === 1 ? `it ${predicate[0]}` : `they ${predicate[1]}`)
        : instanceClause(same, predicate),
    );
  });
}

function describeShutdown(
  problems: Alike,
  stopped: readonly InstanceGroup[],
  account: Account,
  context: MessageContext,
): string {
  const [members, { total }] = [membersOf(problems), tally(stopped)];
  const start = since(problems, context.time);
  const left = inState(account, 'stopping').filter(
    (each) => isOpenSpan(each) && members.includes(each.member ?? ''),
  );
  const rest =
    left.length === 0 ? '' : `, and ${members.length === 1 ? 'is' : 'are'} stopping ${instanceList(left)}`;
  const hosts = leading(hostsClause(problems, longList(members)));
  if (total === 0)
    return `${hosts} ${problems[0].code === 'shutting-down' ? 'began to ' : ''}shut down at ${start}${rest}.`;
  const [leadKey] = context.title?.keys ?? [];
  const isFirst = problems.some(({ key }) => key === leadKey);
  const areAllTitled = problems.every(({ key }) => context.title?.keys.has(key));
  const hasPronoun = isFirst && areAllTitled && failedDomainOf(problems) === undefined;
  const subject = hasPronoun ? (members.length === 1 ? 'It' : 'They') : hosts;
  return `${subject} stopped ${instanceList(stopped)} at ${start}${rest}.`;
}

function describeHosts(problems: Alike, affected: readonly InstanceGroup[], context: MessageContext): string {
  const [{ host, startedAfterMs, startedAtMs, flapping }] = problems;
  const [names, start] = [
    hostsClause(problems, longList(membersOf(problems))),
    since(problems, context.time),
  ];
  const isOne = problems.length === 1;
  if (flapping) return sentence(clauseOfAlike(problems, predicateOf(problems[0], 'present')), ' now');
  if (host === undefined) {
    const present = predicateOf(problems[0], 'present');
    return sentence(clauseOfAlike(problems, present[2] ?? present), ` since ${start}`);
  }
  const contact =
    startedAfterMs === undefined
      ? `No response from ${names.text} since ${start}.`
      : `${leading(names)} stopped responding ${timeRange(startedAfterMs, startedAtMs, context.time)}, while Rollcall was not monitoring.`;
  if (host === 'no-response' || host === 'undetermined') return contact;
  const hosts = isOne ? 'The host is' : 'The hosts are';
  if (host === 'booting') return `${contact} ${hosts} probably booting.`;
  if (host === 'daemon-starting') return `${contact} ${hosts} up, and the daemon is starting.`;
  // The sentence about the instances says this if their names are known.
  const outlook =
    host === 'daemon-down' && affected.length === 0 ? ', so any instances are probably still running' : '';
  return `${contact} ${hosts} up, but the ${isOne ? 'daemon is' : 'daemons are'} not${outlook}.`;
}

function describeAffected(groups: readonly InstanceGroup[], hosts: readonly Alike[]): string[] {
  const away = membersOf(hosts.flat());
  return [...Map.groupBy(groups, ({ state }) => state)].map(([state, same], index) => {
    const { total } = tally(same);
    const members = membersOf(same);
    if (same.some(({ member }) => member === null)) return `The state of ${instanceList(same)} is unknown.`;
    if (state === 'probably-running' && away.length === 0)
      return sentence(instanceClause(same, is('probably still running'), MAX_GROUPS));
    // A domain is the subject even if some of its members were empty.
    const isOfDomain =
      failedDomainOf(hosts.flat()) !== undefined &&
      same.length === groups.length &&
      members.every((each) => away.includes(each));
    const isOne = members.length === 1 && !isOfDomain;
    const hasPronoun = index === 0 && (isOfDomain || members.join() === away.join());
    const subject = hasPronoun ? (isOne ? 'It' : 'They') : nameList(members);
    const list = `${subject} ${isOne ? 'was' : 'were'} running ${instanceList(same)}`;
    if (state === 'probably-running')
      return `${list}, which ${total === 1 ? 'is' : 'are'} probably still running.`;
    return `${list}.`;
  });
}

/** The verdict's sentence has the current figures, such as the usage of a pool. */
function describeProblems(
  problems: Alike,
  { ended }: Account,
  { situation, time, title }: MessageContext,
): string {
  const [first] = problems;
  const keys = new Set(problems.map(({ key }) => key));
  const start = since(problems, time);
  if (first.state !== 'present') return sentence(clauseOfAlike(problems));
  const isElecting = first.code === 'electing' && title?.keys.has(first.key) === true;
  if ((first.code === 'quorum-lost' || isElecting) && !first.flapping)
    return `No changes to the cluster are possible since ${start}.`;
  const isStandstill = situation !== null && describeStandstill(situation) !== null;
  if (areAllDaemonsDown(first) && !first.flapping && !isStandstill)
    return `The members began to refuse connections at ${start}.`;
  if (followsCrash(first) && title?.keys.has(first.key) && !first.flapping) return '';
  if (first.code === 'cut-off' && title?.keys.has(first.key) && !first.flapping)
    return `This began at ${start}. ${describeDoubt(first)}`;
  if (first.code === 'healed') {
    const back = membersOf(ended.filter(isMemberOutage));
    const areBack = membersOf(problems).every((each) => back.includes(each));
    return sentence(clauseOfAlike(problems, is(`${areBack ? 'back, but ' : ''}still evacuated`)));
  }
  const records = situation?.snapshot.problems?.filter(
    ({ key, end, awaitsEvidence }) => keys.has(key) && !end && !awaitsEvidence,
  );
  const figures = situation && records ? reasonsOf(records, { ...situation, formatTime: time }) : [];
  const hosts = first.subject.kind === 'instance' ? ` on ${nameList(membersOf(problems))}` : '';
  return paragraph(
    ...(figures.length > 0
      ? figures.slice(0, MAX_GROUPS).map(({ text }) => text)
      : [sentence(clauseOfAlike(problems, predicateOf(first, 'present')))]),
    // The start of an overdue restore is only its deadline.
    first.code === 'evacuated-too-long' ? '' : `This began${hosts} at ${start}.`,
  );
}

/** Says what has recovered while the rest of the incident continues. */
function describeProgress(account: Account, context: MessageContext): string[] {
  const evacuated = membersOf(
    account.open.filter(({ code, state }) => code === 'healed' && state === 'present'),
  );
  const ends = endsOf(account).filter(
    (each) =>
      each.state !== 'superseded' &&
      !(each.code === 'cluster-down' && account.ended.some(isClusterOutage)) &&
      !lossesOf(account).outages.includes(each) &&
      !(isMemberOutage(each) && evacuated.includes(each.subject.member ?? '')),
  );
  const isInTitle = ({ key }: AccountProblem): boolean => context.title?.keys.has(key) === true;
  const moved = movedClause(account);
  const local = inState(account, 'down').filter(
    (each) =>
      each.local &&
      evacuated.includes(each.member ?? '') &&
      account.open.some((other) => isMemberOutage(other) && other.subject.member === each.member),
  );
  const downAgain = new Set(tally(inState(account, 'down', 'unknown').filter(isOpenSpan)).names);
  const back = inState(account, 'restarted')
    .filter((each) => !isOpenSpan(each) && each.problem === undefined)
    .flatMap((each) => withoutInstances(each, downAgain));
  const needs = `local storage and ${tally(local).total === 1 ? 'needs' : 'need'} ${nameList(membersOf(local))}`;
  return [
    ...(moved === null ? [] : [sentence(moved)]),
    ...(local.length === 0 ? [] : [sentence(instanceClause(local, [`uses ${needs}`, `use ${needs}`]))]),
    ...endClauses(ends.filter(isInTitle), account).map((each) => sentence(each)),
    ...groupAlike(ends.filter((each) => !isInTitle(each)))
      .slice(0, MAX_GROUPS)
      .map((each) => sentence(clauseOfAlike(each))),
    ...(back.length === 0 ? [] : [sentence(instanceClause(back, is('running again')))]),
  ];
}

/** An account has only instances if their member's outage ended before it could be notified. */
function describeUnnotifiedOutage({ open, ended }: Account, down: readonly InstanceGroup[]): string {
  const [member] = membersOf(down);
  if (open.length + ended.length > 0 || member === undefined || describeQueues(down).length > 0) return '';
  const subject = { kind: 'member', name: member, member } as const;
  return workloadDown.nextStep?.({ code: 'workload-down', subject, params: {} }) ?? '';
}

function describeVoters({ spareVoters, ended }: Account, { situation }: MessageContext): string {
  if (spareVoters !== 0) return '';
  // The progress has said that the database responds again.
  return situation?.quorum.state !== 'holds' || ended.some(({ code }) => code === 'electing')
    ? NO_SPARE_VOTER
    : 'The cluster database works, but no other voter may fail.';
}

/** An outage that Rollcall found when it started again may have the same cause as the crash of its own host. */
function describeOwnCrash(outages: readonly AccountProblem[], { situation, time }: MessageContext): string {
  const crash = situation && ownCrashOf(situation);
  if (!crash) return '';
  const { lastSeenAtMs, since: found, bootAtMs } = crash.outage;
  const isOfGap = ({ witnessed, startedAfterMs, startedAtMs }: AccountProblem): boolean =>
    !witnessed && startedAtMs >= lastSeenAtMs && (startedAfterMs ?? startedAtMs) <= found.atMs;
  return outages.some(isOfGap)
    ? `${crash.host}, which runs Rollcall, went down at ${time(lastSeenAtMs)} without a clean shutdown, and had booted by ${time(bootAtMs ?? found.atMs)}.`
    : '';
}

function describeOpen(account: Account, context: MessageContext): string[] {
  const { cluster, hosts, down, affected, others } = topicsOf(account);
  const isNews = (problems: Alike): number => Number(problems.some(({ key }) => context.news?.has(key)));
  const shown = others.toSorted((a, b) => isNews(b) - isNews(a)).slice(0, MAX_GROUPS);
  const omitted = others.flat().length - shown.flat().length;
  const { shutdowns = [], failures = [] } = Object.groupBy(hosts, ([first]) =>
    isShutdown(first) && !first.flapping ? 'shutdowns' : 'failures',
  );
  const stoppedBy = (problems: readonly AccountProblem[]): InstanceGroup[] =>
    down.filter(({ member, problem }) => problem === undefined && membersOf(problems).includes(member ?? ''));
  const stopped = stoppedBy(shutdowns.flat());
  const byCause = failures.flatMap((group) =>
    isNotResponding(group[0]) ? groupAlike(group, ({ host = '' }) => is(host)) : [group],
  );
  return [
    ...shutdowns.map((each) => describeShutdown(each, stoppedBy(each), account, context)),
    ...describeDown(
      down.filter((each) => !stopped.includes(each)),
      account,
      context,
    ),
    account.ended.some(followsCrash) ? '' : describeOwnCrash([...cluster, ...failures].flat(), context),
    ...cluster.map((each) => describeProblems(each, account, context)),
    ...byCause.slice(0, MAX_GROUPS).map((each) => describeHosts(each, affected, context)),
    ...describeAffected(affected, failures),
    describeUnnotifiedOutage(account, down),
    ...describeProgress(account, context),
    describeLosses(account, context.time),
    ...shown.map((each) => describeProblems(each, account, context)),
    omitted === 0 ? '' : `There ${omitted === 1 ? 'is 1 more problem' : `are ${omitted} more problems`}.`,
    context.recentEdit ?? '',
    ...describeQueues(down).slice(0, MAX_GROUPS),
    ...describeErrors(account.open),
    describeVoters(account, context),
    account.open.some(({ flapping }) => flapping)
      ? 'Further changes are not reported until the state is stable.'
      : '',
  ];
}

/** Explains why the length of a reboot is a range. */
function describeUnseenReboot({ ended, instances }: Account, time: FormatTime): string {
  const own = ended.find(isOwnReboot);
  if (own !== undefined) {
    const [fromMs, toMs] = [Number(own.params.gapFromMs), Number(own.params.gapToMs)];
    return `Rollcall runs on ${own.subject.member}, and was not running for ${formatPreciseDuration(toMs - fromMs)} from ${time(fromMs)}.`;
  }
  const reboot = ended.find(({ code, witnessed }) => code === 'rebooted' && !witnessed);
  // The times of one boot would read as the end of both outages.
  if (wasDownTwice(instances.filter(({ member }) => member === reboot?.subject.member))) return '';
  const { lastSeenAtMs, bootAtMs } = reboot?.params ?? {};
  return typeof lastSeenAtMs === 'number' && typeof bootAtMs === 'number'
    ? `${reboot?.subject.member} was last seen at ${time(lastSeenAtMs)} and booted at ${time(bootAtMs)}.`
    : '';
}

/** Says what was down, for how long, and who repaired it. */
export function describeEnded(account: Account, { time, title }: MessageContext): string {
  const isReboot = account.ended.filter(isHostOutage).every((each) => isNamedReboot(each, account));
  const isInTitle = (each: AccountProblem): boolean =>
    title?.keys.has(each.key) === true &&
    isHostOutage(each) &&
    isReboot &&
    // Another outage has followed the shutdown.
    !(isMemberOutage(each) && each.witnessed && !isShutdown(each)) &&
    each.params.isUnclean !== true &&
    account.instances.some(({ member }) => member === each.subject.member);
  // The uptimes give the whole length of an outage of which Rollcall saw only the end.
  const isMeasured = (each: AccountProblem): boolean =>
    account.ended.some((other) =>
      other.code === 'rebooted'
        ? other.subject.member === each.subject.member && isMemberOutage(each) && revealsStartOf(other, each)
        : other.code === 'cluster-down' && isClusterOutage(each) && revealsStartOf(other, each),
    );
  const others = account.ended.filter((each) => !lossesOf(account).outages.includes(each));
  const ends = others.filter(
    (each) => !isInstanceOutage(each) && each.state !== 'superseded' && !isInTitle(each) && !isMeasured(each),
  );
  const isBound = (each: AccountProblem): boolean =>
    each.endedAfterMs !== undefined && !isRetrospective(each);
  return paragraph(
    describeLosses(account, time),
    ...instanceResults(account).map((each) => sentence(each)),
    describeUnawaited(account),
    ...endClauses(ends, account)
      .slice(0, MAX_GROUPS)
      .map((each) => sentence(each)),
    describeUnseenReboot(account, time),
    ...actorClauses(account).map((each) => sentence(each)),
    others.some(isBound) ? 'Rollcall did not observe when it ended.' : '',
  );
}

/** `advised` is the part of the account that supplies the next step. */
export function describeAccount(account: Account, context: MessageContext, advised = account): string {
  const { situation, news } = context;
  const due = stepsOf(advised, situation).filter(({ isDue }) => isDue);
  const next = due.find(({ key }) => news?.has(key)) ?? due[0];
  const isOver = account.open.length === 0 && !account.instances.some(isOpenSpan);
  return paragraph(
    ...(isOver ? [describeEnded(account, context)] : describeOpen(account, context)),
    next?.step.text ?? '',
  );
}
