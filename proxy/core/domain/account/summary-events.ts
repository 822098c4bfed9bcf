/** Writes the sentences of a summary that say what happened. Each one is a whole template. */

import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { Span } from '#core/wire/span.ts';
import { instanceNameOf, textParam } from '../problems/kind.ts';
import { instanceCount } from '../problems/phrases.ts';
import type { FormatTime } from '../problems/situation.ts';
import { formatSpan } from '../summary/incident-span.ts';
import { capitalize, leading } from '../text/clause.ts';
import { MINUTE_MS, SECOND_MS } from '../time.ts';
import { byOnset, isOpenSpan } from './account.ts';
import { failedDomainOf, hostsClause } from './failed-domain.ts';
import { hasRebooted, isHostOutage, isOwnReboot, isShutdown } from './hosts.ts';
import { isInstanceOutage, tally } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { needsRestore } from './next-step.ts';
import { removalClause } from './outcome.ts';
import { clusterOutageOf } from './past-title.ts';
import { isClusterOutage } from './seriousness.ts';
import {
  type Alike,
  clauseOfAlike,
  formatLongest,
  instanceList,
  isNotResponding,
  longList,
  membersOf,
  pastPredicate,
} from './topics.ts';

/** Problems that begin or end within this time of each other count as one event. */
export const SAME_EVENT_MS = MINUTE_MS;

/** Whether the instance stayed down after an outage of its host, which makes it a part of the impact. */
export const isLeftDown = (problem: AccountProblem): boolean =>
  isInstanceOutage(problem) && ['outage', 'healing'].includes(textParam(problem, 'cause'));

const isExact = ({ witnessed, endedAfterMs }: Span): boolean => witnessed && endedAfterMs === undefined;

const secondOf = (atMs: number | null): number => Math.floor((atMs ?? 0) / SECOND_MS);
const lastOf = (times: readonly (number | null)[]): number => Math.max(...times.map((atMs) => atMs ?? 0));

/** Returns a phrase that is true of each start, such as `at 09:14:36` or `between 09:14:36 and 09:15:15`. */
function startOf(problems: Alike, time: FormatTime): string {
  const lastMs = lastOf(problems.map(({ startedAtMs }) => startedAtMs));
  const firstMs = Math.min(
    ...problems.map((each) => (each.witnessed ? each.startedAtMs : (each.startedAfterMs ?? -Infinity))),
  );
  if (firstMs === -Infinity) return `at ${time(lastMs)} or earlier`;
  return secondOf(firstMs) === secondOf(lastMs)
    ? `at ${time(lastMs)}`
    : `between ${time(firstMs)} and ${time(lastMs)}`;
}

/** Returns a phrase such as `at 09:15:37`, or `by 09:15:37` unless each of the spans was seen to end then. */
export function endOf(spans: readonly Span[], time: FormatTime): string {
  const atMs = lastOf(spans.map(({ endedAtMs }) => endedAtMs));
  const isSame = spans.every(
    (each) => each.endedAfterMs === undefined && secondOf(each.endedAtMs) === secondOf(atMs),
  );
  return `${isSame ? 'at' : 'by'} ${time(atMs)}`;
}

/** Says who removed the members whose instances were lost. It is empty if none were. */
export function describeLosses(account: Account, time: FormatTime): string {
  const { outages, groups } = lossesOf(account);
  if (outages.length === 0) return '';
  const { names, total } = tally(groups);
  const lost = names.length === 0 ? instanceCount(total) : instanceList(groups);
  const [removal, when] = [removalClause(outages), endOf(outages, time)];
  return outages.length === 1 && outages[0]?.endedAfterMs === undefined
    ? `${leading(removal)} ${when}, together with ${lost}.`
    : `${capitalize(when)}, ${removal.text}, together with ${lost}.`;
}

const haveOnePeriod = ([first, ...others]: Alike): boolean =>
  others.every(
    ({ startedAtMs, endedAtMs }) =>
      secondOf(startedAtMs) === secondOf(first.startedAtMs) &&
      secondOf(endedAtMs) === secondOf(first.endedAtMs),
  );

/** Returns a phrase such as `from 09:43:48 to 09:44:10`, or one that covers periods which differ. */
function periodOf(problems: Alike, time: FormatTime): string {
  const [{ startedAtMs, witnessed }] = problems;
  const start = `${time(startedAtMs)}${witnessed ? '' : ' or earlier'}`;
  const isSame = haveOnePeriod(problems);
  if (problems.some(isOpenSpan)) return isSame ? `from ${start} onward` : `after ${start}`;
  const end = time(lastOf(problems.map(({ endedAtMs }) => endedAtMs)));
  if (!isSame) return `between ${start} and ${end}`;
  const isBound = problems.some(({ endedAfterMs }) => endedAfterMs !== undefined);
  return `from ${start} to ${end}${isBound ? ' at the latest' : ''}`;
}

/** The frame takes any clause, so it serves the kinds that have no template of their own. */
const describeState = (problems: Alike, time: FormatTime): string =>
  `${capitalize(periodOf(problems, time))}, ${clauseOfAlike(problems, pastPredicate(problems[0])).text}.`;

/** A reboot that was found afterward is known by the last response and by the uptime. */
function describeFoundReboot(problems: Alike, time: FormatTime): string {
  const [first] = problems;
  const isOne = problems.length === 1;
  const subject = `${longList(membersOf(problems))}${isOne && isOwnReboot(first) ? ', which runs Rollcall,' : ''}`;
  const start = first.witnessed
    ? `${isShutdown(first) ? 'shut down' : 'went down'} ${startOf(problems, time)}`
    : `${isOne ? 'was' : 'were'} last seen at ${time(Number(first.params.lastSeenAtMs))}`;
  const boot = time(Math.max(...problems.map(({ params }) => Number(params.bootAtMs))));
  const isUnclean = isOne && first.params.isUnclean === true;
  return `${subject} ${start}${isUnclean ? ' without a clean shutdown,' : ''} and ${isOne ? 'booted at' : 'had booted by'} ${boot}.`;
}

function describeReturn(problems: Alike, time: FormatTime): string {
  const [first] = problems;
  const back = problems.length === 1 ? 'was back' : 'were back';
  return problems.length === 1 && isExact(first)
    ? `${back} ${formatSpan(first)} later`
    : `${back} ${endOf(problems, time)}`;
}

function describeHosts(problems: Alike, account: Account, time: FormatTime): string {
  const [first] = problems;
  if (problems.every(({ code, params }) => code === 'rebooted' && typeof params.bootAtMs === 'number'))
    return describeFoundReboot(problems, time);
  if (first.flapping ?? first.recurred) {
    // The record describes only the last outage, and the others can have had another cause.
    const outages = first.flapping
      ? describeState(problems, time)
      : `${leading(hostsClause(problems, longList(membersOf(problems))))} had more than one outage ${periodOf(problems, time)}.`;
    return hasRebooted(first, account)
      ? `${outages} ${membersOf(problems).length === 1 ? 'It' : failedDomainOf(problems) ? 'The hosts' : 'They'} rebooted during that time.`
      : outages;
  }
  if (!(isNotResponding(first) || hasRebooted(first, account) || isShutdown(first)))
    return describeState(problems, time);
  const names = leading(hostsClause(problems, longList(membersOf(problems))));
  const isBack = problems.every(({ state }) => state === 'recovered');
  if (
    isBack &&
    !isShutdown(first) &&
    !hasRebooted(first, account) &&
    first.witnessed &&
    haveOnePeriod(problems)
  ) {
    const owner = failedDomainOf(problems) ? 'its' : 'their';
    const daemons = problems.length === 1 ? 'its daemon was' : `${owner} daemons were`;
    const cause = first.params.isDaemonOnly === true ? `, because ${daemons} down` : '';
    return `${leading(clauseOfAlike(problems, pastPredicate(first)))} ${periodOf(problems, time)}${cause}.`;
  }
  const start = `${names} ${isShutdown(first) ? 'shut down' : 'stopped responding'} ${startOf(problems, time)}`;
  if (!isBack) return `${start}.`;
  return `${start} and ${describeReturn(problems, time)}${hasRebooted(first, account) ? ', after a reboot' : ''}.`;
}

function describeStop(problems: Alike, time: FormatTime): string {
  const [first] = problems;
  const { params, witnessed } = first;
  const names = longList(problems.map(instanceNameOf).toSorted());
  const [place, start] = [longList(membersOf(problems)), startOf(problems, time)];
  if (params.operation !== undefined) {
    const [requestor, error] = [textParam(first, 'requestor'), textParam(first, 'error')];
    const operation = `a ${textParam(first, 'operation')}${requestor && ` by ${requestor}`}`;
    const verb = params.operation === 'start' ? 'stayed down' : 'went down';
    return `${names} ${verb} on ${place} ${start}, because ${operation} ${error ? `failed: "${error}"` : 'did not finish'}.`;
  }
  if (params.outOfMemory !== undefined) return `${names} ran out of memory and stopped on ${place} ${start}.`;
  return witnessed
    ? `${names} stopped on ${place} ${start} without a request.`
    : `${names} stopped on ${place} ${start}, and Rollcall cannot tell whether that was requested.`;
}

/** Problems share a sentence if its template states the same facts about each. */
function templateOf(problem: AccountProblem, account: Account): string {
  const { key, subject, params, witnessed, state, flapping, recurred } = problem;
  const [predicate] = pastPredicate(problem);
  if (subject.kind === 'cluster') return key;
  return JSON.stringify(
    isHostOutage(problem)
      ? [
          hasRebooted(problem, account) || [predicate, params.isDaemonOnly],
          isShutdown(problem),
          state === 'recovered',
          witnessed,
          flapping,
          recurred,
        ]
      : [subject.kind, predicate, witnessed, params.outOfMemory, params.error, params.requestor, recurred],
  );
}

/** Returns the faults of an incident in the order in which they began, without their impact and side effects. */
export function eventsOf(account: Account): Alike[] {
  const all = [...account.open, ...account.ended];
  const outage = clusterOutageOf(all);
  const isFault = (each: AccountProblem): boolean =>
    isClusterOutage(each) || each.code === 'cluster-down'
      ? each === outage
      : !isLeftDown(each) &&
        !needsRestore(each) &&
        !(each.subject.kind === 'cluster' && each.causedBy !== undefined);
  const groups: { template: string; problems: [AccountProblem, ...AccountProblem[]] }[] = [];
  for (const problem of (all.some(isFault) ? all.filter(isFault) : all).toSorted(byOnset)) {
    const template = templateOf(problem, account);
    const { problems } = groups.findLast((each) => each.template === template) ?? {};
    const isSame = problems && problem.startedAtMs - problems[0].startedAtMs < SAME_EVENT_MS;
    if (isSame && problems.every(({ key }) => key !== problem.key)) problems.push(problem);
    else groups.push({ template, problems: [problem] });
  }
  return groups.map(({ problems }) => problems);
}

/** `isFirst` is set for the event with which the incident began. */
export function describeEvent(problems: Alike, isFirst: boolean, account: Account, time: FormatTime): string {
  const [first] = problems;
  if (first.recurred && !first.flapping && !isHostOutage(first))
    return `${describeState(problems, time)} That time includes a short recovery.`;
  if (isHostOutage(first)) return describeHosts(problems, account, time);
  if (first.code === 'instance-stopped' && first.params.cause === undefined && !first.flapping)
    return describeStop(problems, time);
  // The sentence before it has the time.
  if (!isFirst && first === clusterOutageOf(problems) && !isOpenSpan(first))
    return `${leading(clauseOfAlike(problems, pastPredicate(first)))} for ${formatLongest(problems)}.`;
  return describeState(problems, time);
}
