/** Renders the account of an incident as notifications and as the entries of its history. */

import { lossesOf } from '#core/domain/account/losses.ts';
import { type MessageContext, describeAccount, describeEnded } from '#core/domain/account/message.ts';
import { isClusterOutage } from '#core/domain/account/seriousness.ts';
import { MAX_TITLE_LENGTH, type Title, titleOf } from '#core/domain/account/title.ts';
import { clauseOfAlike, groupAlike } from '#core/domain/account/topics.ts';
import { describeRecentEdit } from '#core/domain/edits/edit-sentence.ts';
import type { EditEvidence } from '#core/domain/edits/latest-edit.ts';
import { predicateOf } from '#core/domain/problems/describe.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { Situation } from '#core/domain/problems/situation.ts';
import { formatSpan } from '#core/domain/summary/incident-span.ts';
import { type Clause, leading, paragraph } from '#core/domain/text/clause.ts';
import { formatMessageTime } from '#core/domain/text/local-time.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Account } from '#core/wire/account.ts';
import type { Acknowledgment, Incident } from '#core/wire/incident.ts';
import { accountOfTracked, asObserved, isSideEffect, toAccountProblem } from './tracked-account.ts';
import type { EndedProblem } from './tracked-problem.ts';

/** `news` has the keys of the problems that the message is sent for. */
export type Wording = {
  title: string;
  text: string;
  account: Account;
  news?: ReadonlySet<string> | undefined;
};

/** The incident after a change. `situation` is null if the change did not come from a snapshot. */
export type Report = {
  name: string;
  incident: Incident;
  open: readonly TrackedProblem[];
  /** All problems of the incident that have ended. */
  ended: readonly EndedProblem[];
  situation: Situation | null;
  editEvidence(): EditEvidence;
  timeZone: string;
  nowMs: number;
};

type News = ReadonlySet<string> | undefined;

/** A longer name would leave no room for what is down. */
const MAX_NAME_LENGTH = 30;
const MAX_CLAUSES = 4;
const CLOSED = 'Closed because the cluster is no longer monitored. Its state is unknown.';

const accountFor = ({ open, ended, situation }: Report): Account =>
  accountOfTracked([...ended, ...open.map(asObserved)], situation);

/**
 * Returns the part of the incident that a message is about. It omits silenced problems, except those of members that
 * explain an outage of the cluster, or whose awaited recovery is reported.
 */
function withoutSilenced(report: Report, news?: News): Report {
  const isOutage = (each: TrackedProblem): boolean =>
    isClusterOutage(each) && (!each.isSilenced || each.notified.length > 0);
  // The message about the end of a problem, and the resolution, still describe that problem.
  const reported = report.ended.filter(({ key }) => report.incident.endedAtMs !== null || news?.has(key));
  const isClusterDown = [...report.open, ...reported].some(isOutage);
  const recovered = new Set(
    reported
      .filter(({ isSilenced, notified }) => isSilenced && notified.length > 0)
      .map(({ subject }) => subject.member),
  );
  const isKept = (each: TrackedProblem): boolean =>
    !each.isSilenced ||
    recovered.has(each.subject.member) ||
    (isClusterDown && (each.subject.kind === 'member' || isOutage(each)));
  const [open, ended] = [report.open.filter(isKept), report.ended.filter(isKept)];
  const keptCount = open.length + ended.length;
  // An acknowledgment is sent even if everything is silenced.
  const isWhole = keptCount === 0 || keptCount === report.open.length + report.ended.length;
  return isWhole ? report : { ...report, open, ended };
}

/** Names the problems that `told` omits, because they can be the reason that the incident goes on, or ends only now. */
function describeSilenced(report: Report, told: Report): string {
  const part = report.incident.endedAtMs === null ? 'open' : 'ended';
  const keys = new Set(told[part].map(({ key }) => key));
  const states = listStates(
    report[part].filter(
      (each) => !keys.has(each.key) && each.follows === null && each.outcome !== 'superseded',
    ),
  );
  return states && `Silenced: ${states}.`;
}

const contextOf = (
  { situation, timeZone, nowMs }: Report,
  title: Title | null = null,
  news?: News,
): MessageContext => ({
  situation,
  time: (atMs: number) => formatMessageTime(atMs, timeZone, nowMs),
  title,
  news,
});

/** `whole` is the account of `report`. `told` has the facts of the text, and `advised` supplies its next step. */
type Accounts = { whole: Account; told: Account; advised: Account; silenced: string };

function accountsFor(report: Report, news: News): Accounts {
  const whole = accountFor(report);
  const accountOfPart = (part: Report): Account => (part === report ? whole : accountFor(part));
  const told = withoutSilenced(report, news);
  return {
    whole,
    told: accountOfPart(told),
    advised: accountOfPart(withoutSilenced(told)),
    silenced: describeSilenced(report, told),
  };
}

function describeState(
  { told, advised, silenced }: Accounts,
  report: Report,
  title: Title | null,
  news: News,
): string {
  const context = contextOf(report, title, news);
  const recentEdit = describeRecentEdit(told.open, report.editEvidence, context);
  return paragraph(describeAccount(told, { ...context, recentEdit }, advised), silenced);
}

const shortName = (name: string): string =>
  name.length > MAX_NAME_LENGTH ? `${name.slice(0, MAX_NAME_LENGTH - 1).toWellFormed()}…` : name;

function titleFor(
  account: Account,
  { name }: Report,
  label: string | null,
  news: News,
): [string, Title | null] {
  const prefix = `${shortName(name)}: ${label === null ? '' : `${label}, `}`;
  const title = titleOf(account, { news, maxLength: MAX_TITLE_LENGTH - prefix.length });
  return [
    paragraph(title ? prefix + title.text : `${shortName(name)}: ${label ?? 'the incident is still open'}`),
    title,
  ];
}

function word(report: Report, label: string | null, news: News, lead = ''): Wording {
  const accounts = accountsFor(report, news);
  const [text, title] = titleFor(accounts.told, report, label, news);
  const body = paragraph(lead, describeState(accounts, report, title, news));
  return {
    title: text,
    text: body || describeSpan(report.incident),
    account: { ...accounts.whole, nextStep: accounts.advised.nextStep },
    news,
  };
}

const describeSpan = (incident: Incident): string =>
  incident.endedAtMs === null
    ? 'The recovery is not confirmed yet.'
    : `Resolved after ${formatSpan(incident)}.`;

const isClosed = ({ situation, open, ended }: Report): boolean =>
  situation === null && open.length === 0 && ended.at(-1)?.outcome === 'unmonitored';

/** Describes the current state. `news` has the keys of the problems that the message is sent for. */
export function wordState(report: Report, news: News): Wording {
  if (isClosed(report))
    return {
      title: paragraph(`${shortName(report.name)}: no longer monitored`),
      text: CLOSED,
      account: accountFor(report),
    };
  // The incident has ended, but instances that were just lost still need the reader.
  const isResolved =
    report.incident.endedAtMs !== null &&
    !lossesOf(accountFor(report)).outages.some(({ key }) => news?.has(key) ?? true);
  return word(report, isResolved ? 'resolved' : null, news);
}

const openPartOf = (report: Report): Account => accountFor({ ...report, ended: [] });

/** Describes the problems that have ended, followed by those that are still open. */
export function wordEnd(report: Report, keys: ReadonlySet<string>): Wording {
  const wording = wordState(report, keys);
  if (report.incident.endedAtMs !== null) return wording;
  const own = accountFor({ ...report, open: [], ended: report.ended.filter(({ key }) => keys.has(key)) });
  const told = withoutSilenced(report, keys);
  const context = contextOf(report);
  const open = describeAccount(openPartOf(told), context, openPartOf(withoutSilenced(told)));
  return {
    ...wording,
    text: paragraph(describeEnded(own, context), open, describeSilenced(report, told)) || wording.text,
  };
}

/** Unlike a message, an alert has no title. */
export const describeAlert = (report: Report, news: News): string =>
  describeState(accountsFor(report, news), report, null, news);

/**
 * An outage that is over when it is found is announced as resolved, unless `outlook` has a reservation. The outages
 * are the ended problems of `report`.
 */
export function wordPastOutages(report: Report, outlook: string): [began: Wording, ended: Wording] {
  const past = { ...report, open: [] };
  const account = accountFor(past);
  const [worst] = groupAlike(account.ended, (each) => predicateOf(each, 'present'));
  const happened = worst ? clauseOfAlike(worst, predicateOf(worst[0], 'present'), shortList).text : '';
  const open = report.open.length === 0 ? null : titleOf(openPartOf(report));
  const isOver = open === null && outlook === '';
  const news = new Set(report.ended.map(({ key }) => key));
  const [endTitle, ending] = titleFor(account, report, isOver ? 'resolved' : null, undefined);
  const end = { title: endTitle, text: describeEnded(account, contextOf(report, ending)), account, news };
  const title = isOver
    ? endTitle
    : paragraph(`${shortName(report.name)}: ${happened}`)
        .slice(0, MAX_TITLE_LENGTH)
        .toWellFormed();
  const text = paragraph(
    describeAccount(account, contextOf(past, isOver ? ending : null)),
    open === null ? outlook : `Also, ${open.text}.`,
  );
  return [{ title, text, account, news }, end];
}

const shortList = (names: readonly string[]): string =>
  names.length > 3 ? `${names.length} members` : nameList(names);

export function describeAcknowledgment({ by, comment }: Acknowledgment): string {
  const stop = /[.!?]$/.test(comment) ? '' : '.';
  return paragraph(
    `Acknowledged${by === null ? '' : ` by ${by}`}${comment === '' ? '' : `: ${comment}`}${stop}`,
  );
}

export const wordAcknowledgment = (acknowledgment: Acknowledgment, report: Report): Wording =>
  word(report, 'acknowledged', undefined, describeAcknowledgment(acknowledgment));

export const wordReminder = (report: Report): Wording =>
  word(report, 'reminder', undefined, 'The incident is not acknowledged.');

/** Returns a clause for each group of problems that are in the same state, or that ended alike. */
function clausesOf(problems: readonly (TrackedProblem | EndedProblem)[]): Clause[] {
  const groups = groupAlike(problems.filter((each) => !isSideEffect(each)).flatMap(toAccountProblem));
  return groups.slice(0, MAX_CLAUSES).map((group) => clauseOfAlike(group));
}

/** Returns an empty text if all of the problems are side effects. */
export const listStates = (problems: readonly TrackedProblem[]): string =>
  clausesOf(problems)
    .map(({ text }) => text)
    .join('; ');

export const describeChanges = (problems: readonly (TrackedProblem | EndedProblem)[]): string =>
  paragraph(...clausesOf(problems).map((clause) => `${leading(clause)}.`));

export const describeResolution = (report: Report): string =>
  isClosed(report)
    ? CLOSED
    : paragraph(describeSpan(report.incident), describeEnded(accountFor(report), contextOf(report)));
