/** Renders an account as the summary of a report: trigger, impact, resolution and what is uncertain. */
import type { Account, AccountProblem, Span } from '../../wire/account.ts';
import { predicateOf } from '../problems/describe.ts';
import { type Predicate, did, is } from '../problems/kind.ts';
import { nameList } from '../problems/phrases.ts';
import type { FormatTime } from '../problems/situation.ts';
import { type Clause, leading, words } from '../text/clause.ts';
import { isOpenSpan } from './account.ts';
import { isInstanceOutage } from './instance-groups.ts';
import { needsRestore } from './next-step.ts';
import { actorClauses, endClauses, instanceResults } from './outcome.ts';
import { isClusterOutage } from './seriousness.ts';
import { clusterOutageOf } from './title.ts';
import {
  type Alike,
  clauseOfAlike,
  endsOf,
  formatLongest,
  groupAlike,
  inState,
  instanceClause,
  membersOf,
  pastPredicate,
} from './topics.ts';
import { timeRange } from '../text/time-range.ts';
import { isMemberOutage } from '../problems/record.ts';

export type SummaryContext = {
  /** Called in the order of the text, so that it can state the date once. */
  time: FormatTime;
  nowMs: number;
  /** What may have caused the trigger, as a clause such as `ana evacuated h3`. */
  preceding: string | null;
  /** What else Rollcall could not see, as clauses. */
  doubts: readonly string[];
};

/** A sentence with more clauses is no longer read. The tables of the report have the rest. */
const MAX_CLAUSES = 3;

function sentenceOf(clauses: readonly Clause[], separator: string): string {
  const [first, ...others] = clauses;
  return first ? `${[leading(first), ...others.map(({ text }) => text)].join(separator)}.` : '';
}

export const isHostOutage = (problem: AccountProblem): boolean =>
  isMemberOutage(problem) || problem.code === 'rebooted';

const lengthOf = (spans: readonly Span[]): string =>
  spans.some(isOpenSpan) ? '' : ` for ${formatLongest(spans)}`;

/** Returns the problem with which the incident began, followed by the others of its kind. */
export function triggersOf({ open, ended, trigger }: Account): Alike | null {
  const all = [...open, ...ended];
  const [first] = all.filter(({ key }) => key === trigger).toSorted((a, b) => a.startedAtMs - b.startedAtMs);
  if (first === undefined) return null;
  const isAlike = (each: AccountProblem): boolean => {
    if (isHostOutage(first)) return isHostOutage(each);
    return first.subject.kind === 'cluster' ? each.key === first.key : each.code === first.code;
  };
  return [first, ...all.filter((each) => each !== first && isAlike(each))];
}

/** Words the start as an event. Returns null if it was not observed, or if the problem is a state. */
export function startEventOf(problem: AccountProblem): Predicate | null {
  const { code, witnessed, params } = problem;
  if (!witnessed) return null;
  if (code === 'instance-stopped') return params.cause !== undefined ? null : did('stopped');
  return isHostOutage(problem) ? did(code === 'rebooted' ? 'went down' : 'became unavailable') : null;
}

function startClause(problems: Alike, first: AccountProblem, time: FormatTime): Clause {
  const { witnessed, startedAtMs, subject } = first;
  const place = subject.kind === 'instance' ? ` on ${nameList(membersOf(problems))}` : '';
  const event = startEventOf(first);
  const clause = clauseOfAlike(problems, event ?? predicateOf(first, 'past'));
  const preposition = event ? (problems.length > 1 ? ', the first at' : ' at') : ' from';
  return {
    ...clause,
    text: `${clause.text}${place}${preposition} ${time(startedAtMs)}${witnessed ? '' : ' or earlier'}`,
  };
}

/** Returns the problems that the sentence covers, too. */
function describeTrigger(account: Account, { time, preceding }: SummaryContext): [string, AccountProblem[]] {
  const all = [...account.open, ...account.ended];
  const problems = triggersOf(account);
  if (problems === null) return ['', []];
  const [first] = problems;
  const outage = clusterOutageOf(all.filter((each) => !problems.includes(each)));
  const start = startClause(problems, first, time);
  const cause = preceding === null ? '' : `, shortly after ${preceding}`;
  const members = membersOf(problems);
  const reboots = isHostOutage(first) ? members.filter((each) => account.rebooted.includes(each)) : [];
  const isBack = problems.every(({ state }) => state === 'recovered');
  const reboot =
    reboots.length === 0
      ? ''
      : reboots.length === members.length
        ? ' and a reboot'
        : ` and a reboot of ${nameList(reboots)}`;
  const failures = problems.some(({ flapping }) => flapping) ? ' of repeated failures' : '';
  const back = `, and ${members.length === 1 ? 'was' : 'were'} back after ${formatLongest(problems)}${failures}${reboot}`;
  const length = isInstanceOutage(first)
    ? ''
    : isHostOutage(first)
      ? isBack
        ? back
        : ''
      : lengthOf(problems) && `,${lengthOf(problems)}`;
  const clauses = [{ ...start, text: start.text + cause + length }];
  if (outage) {
    const clause = clauseOfAlike([outage], pastPredicate(outage));
    clauses.push({ ...clause, text: clause.text + lengthOf([outage]) });
  }
  return [sentenceOf(clauses, '; '), outage ? [...problems, outage] : [...problems]];
}

function describeImpact(account: Account, stated: readonly AccountProblem[]): string {
  const down = inState(account, 'down');
  const isUnstated = (each: AccountProblem): boolean =>
    !stated.includes(each) &&
    !isInstanceOutage(each) &&
    !needsRestore(each) &&
    !(isClusterOutage(each) && stated.some(isClusterOutage));
  const clauses = [
    ...(down.length === 0 ? [] : [instanceClause(down, is('still down'))]),
    ...instanceResults(account),
    ...groupAlike(account.open.filter(isUnstated)).map((each) => clauseOfAlike(each)),
    ...endClauses(account.ended.filter(isUnstated), account),
  ];
  return sentenceOf(clauses.slice(0, MAX_CLAUSES), '; ');
}

function describeResolution(account: Account, { time, nowMs }: SummaryContext): string {
  const spans = [...account.open, ...account.ended, ...account.instances];
  if (spans.some(isOpenSpan)) return `The incident was still open at ${time(nowMs)}.`;
  const endedAtMs = Math.max(...spans.map((each) => each.endedAtMs ?? 0));
  const afterMs = Math.max(...spans.map((each) => each.endedAfterMs ?? each.endedAtMs ?? 0));
  const byInstance = inState(account, 'restarted', 'moved').some((each) => each.endedAtMs === endedAtMs);
  const when = afterMs < endedAtMs ? timeRange(time(afterMs), time(endedAtMs)) : `at ${time(endedAtMs)}`;
  const unrecovered = endsOf(account).filter(({ state }) => state !== 'recovered' && state !== 'superseded');
  const causes = [...groupAlike(unrecovered).map((each) => clauseOfAlike(each)), ...actorClauses(account)];
  const isSeveral = account.instances.reduce((sum, { count }) => sum + count, 0) > 1;
  const end = words(
    `the incident ended ${when}${byInstance && isSeveral ? ', when the last instance started' : ''}`,
  );
  return sentenceOf([...causes.slice(0, MAX_CLAUSES - 1), end], ', and ');
}

function describeDoubts(account: Account, { doubts }: SummaryContext): string {
  const all = [...account.open, ...account.ended];
  const unknown = inState(account, 'unknown').filter(({ problem }) => problem === undefined);
  const clauses = [
    all.some(({ key, witnessed }) => key === account.trigger && !witnessed) &&
      'Rollcall did not see the incident begin',
    unknown.length > 0 &&
      `the state of the instances on ${nameList(membersOf(unknown))} during the outage is unknown`,
    inState(account, 'probably-running').length > 0 &&
      'the instances probably kept running, because only the daemon was down',
    ...doubts,
  ];
  return sentenceOf(
    clauses.flatMap((text) => (text === false ? [] : words(text))),
    '; ',
  );
}

/** Returns at most four sentences. */
export function summaryOf(account: Account, context: SummaryContext): string[] {
  const [trigger, stated] = describeTrigger(account, context);
  return [
    trigger,
    describeImpact(account, stated),
    describeResolution(account, context),
    describeDoubts(account, context),
  ].filter((sentence) => sentence !== '');
}
