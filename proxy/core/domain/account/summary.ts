/** Renders an account as the summary of a report: what happened, the impact, the end and what is uncertain. */

import type { Account, AccountProblem, InstanceGroup } from '#core/wire/account.ts';
import type { Span } from '#core/wire/span.ts';
import { actorClause } from '../activity/operator.ts';
import { did, is, textParam, was } from '../problems/kind.ts';
import { instanceCount } from '../problems/phrases.ts';
import type { FormatTime } from '../problems/situation.ts';
import { counted } from '../summary/phrases.ts';
import { type Clause, leading, words } from '../text/clause.ts';
import { timeRange } from '../text/time-range.ts';
import { isOpenSpan } from './account.ts';
import { failedDomainOf } from './failed-domain.ts';
import { isHostOutage } from './hosts.ts';
import { isInstanceOutage, tally } from './instance-groups.ts';
import { lossesOf } from './losses.ts';
import { needsRestore } from './next-step.ts';
import {
  actorClauses,
  describeUnawaited,
  groupsByResult,
  keptClauses,
  otherResults,
  returnClauses,
} from './outcome.ts';
import { describeEvent, describeLosses, endOf, eventsOf, isLeftDown } from './summary-events.ts';
import {
  type Alike,
  clauseOfAlike,
  endsOf,
  formatLongest,
  groupAlike,
  inState,
  instanceClause,
  instanceList,
  membersOf,
  placeOf,
} from './topics.ts';
import { NO_AUTOSTART, describeErrors, describeNoAutostart } from './why-down.ts';

export type SummaryContext = {
  /** Called in the order of the text, so that it can state the date once. */
  time: FormatTime;
  nowMs: number;
  /** What may have caused the trigger, as a clause such as `ana evacuated h3`. */
  preceding: string | null;
  /** What else Rollcall could not see, as clauses. */
  doubts: readonly string[];
};

/** More events or clauses are no longer read. The tables of the report have the rest. */
const MAX_PARTS = 3;

function sentenceOf(clauses: readonly Clause[], separator: string): string {
  const [first, ...others] = clauses;
  return first ? `${[leading(first), ...others.map(({ text }) => text)].join(separator)}.` : '';
}

const joinClauses = ([first, ...others]: readonly Clause[]): Clause[] =>
  first ? [{ ...first, text: [first, ...others].map(({ text }) => text).join(', and ') }] : [];

const groupsOf = ({ instances }: Account, problems: readonly AccountProblem[]): InstanceGroup[] =>
  instances.filter(({ problem }) => problems.some(({ key }) => key === problem));

const lastEndOf = (spans: readonly Span[]): number =>
  Math.max(...spans.map(({ endedAtMs }) => endedAtMs ?? 0));

function keptClause(account: Account, events: readonly Alike[]): Clause[] {
  const kept = groupsByResult(account, 'kept-running');
  const { total } = tally(kept);
  const [hosts = [], ...others] = events;
  const isOfHosts =
    others.length === 0 && kept.length === account.instances.length && hosts.every(isHostOutage) && total > 1;
  const owner = hosts.length === 1 ? 'its' : failedDomainOf(hosts) ? 'the' : 'their';
  if (isOfHosts) return [words(`${owner} ${instanceCount(total)} kept running`)];
  return keptClauses(account);
}

/** States what went well, then what did not, and why instances did not start. */
function describeImpact(account: Account, events: readonly Alike[]): string[] {
  const problems = [...account.open, ...account.ended];
  const leftDown = problems.filter(isLeftDown);
  const down = inState(account, 'down');
  const stayed = groupsOf(account, leftDown).filter((each) => !isOpenSpan(each));
  const withoutAutostart = leftDown.filter(({ params }) => params.noAutostart !== undefined);
  const explained = new Set(groupsOf(account, withoutAutostart));
  // A clause has the reason only if that applies to all of its instances. Otherwise, a sentence names them.
  const isShared = [...down, ...stayed].every((each) => explained.has(each));
  const why = isShared ? `, ${NO_AUTOSTART}` : '';
  const bad = [
    ...(down.length === 0 ? [] : [instanceClause(down, is(`still down${stayed.length === 0 ? why : ''}`))]),
    ...(stayed.length === 0 ? [] : [instanceClause(stayed, did(`stayed down${why}`))]),
    ...otherResults(account),
  ].slice(0, MAX_PARTS - 1);
  const good = [...returnClauses(account, bad.length > 0), ...keptClause(account, events)];
  return [
    sentenceOf([...joinClauses(good.slice(0, MAX_PARTS - bad.length)), ...joinClauses(bad)], ', but '),
    ...(isShared ? [] : describeNoAutostart(withoutAutostart)),
    ...describeErrors(problems.filter(({ params }) => params.startError)),
  ];
}

/** Says how the instances with a problem of their own came back. */
function describeRepair(account: Account, problems: readonly AccountProblem[], time: FormatTime): string {
  const groups = groupsOf(account, problems);
  const [actor, other] = new Set(problems.map((each) => textParam(each, 'by')));
  const [restore] = actorClauses({ ...account, ended: account.ended.filter(needsRestore) });
  const end = `${endOf(groups, time)}, after a downtime of ${formatLongest(groups)}`;
  const running = instanceClause(groups, was(`running again ${end}`));
  if (restore) return sentenceOf([restore, running], ', and ');
  return sentenceOf(
    [actor && !other ? actorClause(actor, `started ${instanceList(groups)} ${end}`) : running],
    '',
  );
}

/** `stated` are the problems whose times the summary has given. */
function describeEnd(
  account: Account,
  stated: readonly AccountProblem[],
  { time, nowMs }: SummaryContext,
): string {
  const spans = [...account.open, ...account.ended, ...account.instances];
  if (spans.some(isOpenSpan)) return `The incident was still open at ${time(nowMs)}.`;
  const lost = membersOf(lossesOf(account).outages);
  const unrecovered = endsOf(account).filter(
    ({ state, subject }) =>
      state !== 'recovered' &&
      state !== 'superseded' &&
      !(state === 'removed' && lost.includes(subject.member ?? '')),
  );
  const repaired = account.ended.filter((each) => isInstanceOutage(each) && each.state === 'recovered');
  const causes = [...groupAlike(unrecovered).map((each) => clauseOfAlike(each)), ...actorClauses(account)];
  const isEachStated = lastEndOf(account.ended) <= lastEndOf(stated);
  const returned = groupsByResult(account, 'restarted');
  const { total } = tally(returned);
  if (unrecovered.length === 0 && repaired.length > 0 && !repaired.some(({ flapping }) => flapping))
    return describeRepair(account, repaired, time);
  if (causes.length === 0 && isEachStated && total > 0 && returned.length === account.instances.length)
    return `${total === 1 ? 'It was' : 'They were'} running again by ${time(lastEndOf(returned))}.`;
  if (causes.length === 0 && isEachStated) return '';
  const endedAtMs = lastEndOf(spans);
  const afterMs = Math.max(...spans.map((each) => each.endedAfterMs ?? each.endedAtMs ?? 0));
  const when = timeRange(Math.min(afterMs, endedAtMs), endedAtMs, time);
  return sentenceOf([...causes.slice(0, MAX_PARTS - 1), words(`the incident ended ${when}`)], ', and ');
}

function describeDoubts(account: Account, { doubts }: SummaryContext): string {
  const unknown = inState(account, 'unknown').filter(({ problem }) => problem === undefined);
  const clauses = [
    unknown.length > 0 &&
      `the state of the instances on ${placeOf(unknown, account)} during the outage is unknown`,
    inState(account, 'probably-running').length > 0 &&
      'the instances probably kept running, because only the daemon was down',
    ...doubts,
  ];
  return sentenceOf(
    clauses.flatMap((text) => (text === false ? [] : words(text))),
    '; ',
  );
}

export function summaryOf(account: Account, context: SummaryContext): string[] {
  const { time, preceding } = context;
  const events = eventsOf(account);
  const omitted = events.slice(MAX_PARTS).flat().length;
  const [first = '', ...later] = events
    .slice(0, MAX_PARTS)
    .map((each, index) => describeEvent(each, index === 0, account, time));
  return [
    first,
    preceding === null ? '' : `Shortly before, ${preceding}.`,
    ...later,
    omitted === 0 ? '' : `The incident had ${counted(omitted, 'more problem')}.`,
    ...describeImpact(account, events),
    describeLosses(account, time),
    describeEnd(account, events.slice(0, MAX_PARTS).flat(), context),
    describeUnawaited(account),
    describeDoubts(account, context),
  ].filter((sentence) => sentence !== '');
}
