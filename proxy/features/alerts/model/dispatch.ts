/** Selects the parts of an incident that a channel may see, and builds its messages. */

import { pastTitleOf } from '#core/domain/account/past-title.ts';
import { titleOf } from '#core/domain/account/title.ts';
import { limitProblem, limitSituation } from '#core/domain/problems/project-view.ts';
import { isMemberOutage } from '#core/domain/problems/record.ts';
import { leading, paragraph } from '#core/domain/text/clause.ts';
import type { LastSent, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Account, AccountProblem } from '#core/wire/account.ts';
import type { Alert, AlertMessage } from '#core/wire/alerts.ts';
import { summaryOf } from './record.ts';
import { type Recipient, concerns } from './routing.ts';
import type { EndedProblem } from './tracked-problem.ts';
import type { Report, Wording } from './wording.ts';

/** `problems` has the keys of the problems that the message is sent for. */
export type Addressed = { channel: string; message: AlertMessage; problems?: string[] };

export type Dispatch = Report & {
  channels: readonly Recipient[];
  introducedTo: readonly string[];
  lastSent: readonly LastSent[];
  afterMs: number;
  /** Whether the incident was acknowledged before this change. */
  wasAcknowledged: boolean;
  publicUrl: string | null;
};

export const membersOf = (problems: readonly TrackedProblem[]): string[] => [
  ...new Set(problems.flatMap(({ subject }) => subject.member ?? [])),
];

/** Keeps a payload small enough for its receiver and for the queue. */
const MAX_ACCOUNT_ENTRIES = 100;

export const isConcerned = (channel: Recipient, problem: TrackedProblem, dispatch: Dispatch): boolean =>
  concerns(channel, problem, {
    cluster: dispatch.incident.cluster,
    problems: channel.projects === null ? [] : [...dispatch.open, ...dispatch.ended],
    situation: dispatch.situation,
  });

/**
 * A channel reads the whole incident as context, except for other projects and for silenced problems that it never
 * knew of. A silenced member still explains a lost quorum, and a host whose outage was notified is not back with all its
 * instances while a silenced one is down. Every sentence for a channel is written from this report.
 */
export function reportFor(
  channel: Recipient,
  dispatch: Dispatch,
  ended: readonly EndedProblem[] = dispatch.ended,
): Report {
  const { projects } = channel;
  const team = { ...channel, levels: null, members: null };
  // Without quorum, or if the whole cluster is unreachable, only `workload-down` identifies the failed host.
  const outages = knownTo(channel, [...dispatch.open, ...ended]).filter(
    (each) => isMemberOutage(each) || each.code === 'workload-down',
  );
  const wasNotifiedWithHost = ({ code, subject, firstSeenMs }: TrackedProblem): boolean =>
    code === 'instance-not-restarted' &&
    outages.some((each) => each.subject.member === subject.member && each.startedAtMs <= firstSeenMs);
  const isMuted = (problem: TrackedProblem): boolean =>
    problem.isSilenced &&
    problem.subject.kind !== 'member' &&
    notifiedRevision(problem, channel) === 0 &&
    !wasNotifiedWithHost(problem);
  const isShown = (problem: TrackedProblem): boolean =>
    !isMuted(problem) && (projects === null || isConcerned(team, problem, dispatch));
  const report = { ...dispatch, open: dispatch.open.filter(isShown), ended: ended.filter(isShown) };
  if (projects === null) return report;
  return {
    ...report,
    open: report.open.map((each) => limitProblem(each, projects)),
    ended: report.ended.map((each) => limitProblem(each, projects)),
    situation: report.situation && limitSituation(report.situation, projects),
  };
}

function withoutWordingParams(problem: AccountProblem): AccountProblem {
  const { domain: _domain, domainSize, unawaitedCount, ...params } = problem.params;
  return (domainSize ?? unawaitedCount) === undefined ? problem : { ...problem, params };
}

/** Receivers depend on the webhook's fields, so it omits those that only choose the wording. */
const webhookAccount = ({ unawaited: _unawaited, ...account }: Account): Account => ({
  ...account,
  open: account.open.slice(0, MAX_ACCOUNT_ENTRIES).map(withoutWordingParams),
  ended: account.ended.slice(0, MAX_ACCOUNT_ENTRIES).map(withoutWordingParams),
  instances: account.instances.slice(0, MAX_ACCOUNT_ENTRIES).map(({ omitted: _omitted, ...group }) => ({
    ...group,
    instances: group.instances.map(({ project, name }) => ({ project, name })),
  })),
});

function titleForTeam(account: Account, messageTitle: string): string {
  const clause = account.open.length > 0 ? titleOf({ ...account, ended: [] }) : pastTitleOf(account);
  return clause ? paragraph(leading(clause)) : messageTitle;
}

export function createMessage(
  channel: Recipient,
  { id, kind, alert }: Pick<AlertMessage, 'id' | 'kind'> & { alert: Alert },
  { title, text, account, news = new Set() }: Wording,
  { incident, publicUrl, nowMs }: Dispatch,
): Addressed {
  const link = publicUrl === null ? null : `${publicUrl}/incidents/${incident.id}`;
  const message = {
    id: `${id}-${kind}`,
    kind,
    atMs: nowMs,
    title,
    text,
    link,
    alert,
    incident: summaryOf(incident),
    // The alert's text and the incident's title cover all projects.
    ...(channel.projects !== null && {
      alert: { ...alert, text },
      incident: { ...summaryOf(incident), title: titleForTeam(account, title) },
    }),
  };
  const addressed = { channel: channel.name, message, problems: [...news].slice(0, MAX_ACCOUNT_ENTRIES) };
  if (channel.type !== 'webhook') return addressed;
  // For webhooks, `link` is documented as the dashboard at the time of the message.
  const dashboard = `${publicUrl}/clusters/${encodeURIComponent(incident.cluster)}?at=${new Date(nowMs).toISOString()}`;
  const links = link === null ? {} : { link: dashboard, incidentLink: link };
  return { ...addressed, message: { ...message, ...links, account: webhookAccount(account) } };
}

/** Without `incident`, PagerDuty and Alertmanager identify the message by its alert. */
export function createAlertMessage(...parts: Parameters<typeof createMessage>): Addressed {
  const { message, ...addressed } = createMessage(...parts);
  const { incident: _incident, ...withoutIncident } = message;
  return { ...addressed, message: parts[0].type === 'webhook' ? message : withoutIncident };
}

export const notifiedRevision = ({ notified }: TrackedProblem, { name }: Recipient): number =>
  notified.find(({ channel }) => channel === name)?.revision ?? 0;

export const knownTo = <T extends TrackedProblem>(channel: Recipient, problems: readonly T[]): T[] =>
  problems.filter((problem) => notifiedRevision(problem, channel) > 0);

/** A problem that is no longer observed when its silence ends is reported only if it reappears. */
export const isReportable = ({ status, isSilenced }: TrackedProblem): boolean =>
  status === 'present' && !isSilenced;
