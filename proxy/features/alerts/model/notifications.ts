/** Turns the changes of an incident into alerts and into messages for each channel. */
import { MINUTE_MS } from '../../../domain/time.ts';
import type { IncidentState, OpenAlert, TrackedProblem } from '../../../history/stored/incident-state.ts';
import type { Alert, AlertMessage } from '../../../wire/alerts.ts';
import { idOf, revisionsOf } from './ids.ts';
import { summaryOf } from './record.ts';
import { type Recipient, accepts, concerns } from './routing.ts';
import { worstSeverity } from './seriousness.ts';
import { type Changes, type EndedProblem, isEndNews } from './tracking.ts';
import { type Report, type Wording, describeAlert, wordChanges } from './wording.ts';

export type Addressed = { channel: string; message: AlertMessage };

export type Dispatch = Report & {
  channels: readonly Recipient[];
  introducedTo: readonly string[];
  /** Whether the incident was acknowledged before this change. */
  wasAcknowledged: boolean;
  publicUrl: string | null;
};

export const membersOf = (problems: readonly TrackedProblem[]): string[] => [
  ...new Set(problems.flatMap(({ subject }) => subject.member ?? [])),
];

const toAlert = ({ keys: _keys, channels: _channels, lastEndMs: _lastEndMs, ...alert }: OpenAlert): Alert =>
  alert;

export function createMessage(
  id: string,
  kind: AlertMessage['kind'],
  wording: Wording,
  alert: Alert,
  dispatch: Dispatch,
): AlertMessage {
  const { incident, publicUrl, nowMs } = dispatch;
  const link = publicUrl === null ? null : `${publicUrl}/incidents/${incident.id}`;
  return { id: `${id}-${kind}`, kind, atMs: nowMs, ...wording, link, alert, incident: summaryOf(incident) };
}

/** Describes the incident as one alert, limited to the problems that a channel knows of. */
function incidentAlert(problems: readonly TrackedProblem[], text: string, { incident }: Dispatch): Alert {
  const { id, cluster, startedAtMs: beganAtMs } = incident;
  return {
    id,
    cluster,
    level: worstSeverity(problems),
    members: membersOf(problems),
    text,
    beganAtMs,
    endedAtMs: null,
  };
}

const notifiedRevision = ({ notified }: TrackedProblem, { name }: Recipient): number =>
  notified.find(({ channel }) => channel === name)?.revision ?? 0;

const knownTo = <T extends TrackedProblem>(channel: Recipient, problems: readonly T[]): T[] =>
  problems.filter((problem) => notifiedRevision(problem, channel) > 0);

/** A problem that is no longer observed when its silence ends is reported only if it reappears. */
const isReportable = ({ status, isSilenced }: TrackedProblem): boolean => status === 'present' && !isSilenced;

/** A consequence joins the alerts of its cause, and counts as known to the channels that know the cause. */
export function joinCauses(state: IncidentState, ended: readonly EndedProblem[]): IncidentState {
  const consequences = Map.groupBy(state.problems, ({ follows }) => follows);
  const byKey = new Map([...state.problems, ...ended].map((problem) => [problem.key, problem]));
  const problems = state.problems.map((problem) => {
    const inherited = (byKey.get(problem.follows ?? '')?.notified ?? [])
      .filter(({ channel }) => problem.notified.every((own) => own.channel !== channel))
      .map(({ channel }) => ({ channel, revision: problem.revision }));
    return { ...problem, notified: [...problem.notified, ...inherited] };
  });
  const alerts = state.alerts.map((alert) => {
    const added = alert.keys.flatMap((key) => consequences.get(key) ?? []).map(({ key }) => key);
    return { ...alert, keys: [...new Set([...alert.keys, ...added])] };
  });
  return { ...state, problems, alerts };
}

const latestEnd = (ended: readonly EndedProblem[], fromMs: number): number =>
  ended.reduce((latest, { endedAtMs }) => Math.max(latest, endedAtMs), fromMs);

/** Problems of pools, networks and instances end independently of members, so they get their own alert. */
const isHosted = ({ subject }: TrackedProblem): boolean =>
  subject.kind !== 'cluster' && subject.kind !== 'member';

/** Without `incident`, PagerDuty and Alertmanager identify the message by its alert. */
export function addressAlert({ name, type }: Recipient, message: AlertMessage): Addressed {
  const { incident: _incident, ...withoutIncident } = message;
  return { channel: name, message: type === 'webhook' ? message : withoutIncident };
}

/** After this time, the on-call engineer has probably acknowledged the incident in PagerDuty. */
const PAGE_AGAIN_MS = 30 * MINUTE_MS;

/** PagerDuty and Alertmanager notify nobody of an update, so a later problem needs an alert of its own. */
function needsOwnPage(channel: Recipient, { changed, ended }: Changes, dispatch: Dispatch): boolean {
  const { open, incident, wasAcknowledged, nowMs } = dispatch;
  const known = knownTo(channel, open);
  if (channel.type === 'pagerduty')
    return known.some(({ firstSeenMs }) => wasAcknowledged || nowMs - firstSeenMs >= PAGE_AGAIN_MS);
  const before = [...known, ...knownTo(channel, ended)];
  if (channel.type !== 'alertmanager' || before.length === 0) return false;
  // A higher severity changes the labels of the incident's alert, which already causes a notification.
  const added = changed.filter((problem) => concerns(channel, incident.cluster, problem));
  return worstSeverity([...before, ...added]) === worstSeverity(before);
}

function endAlerts(alerts: readonly OpenAlert[], ended: readonly EndedProblem[], dispatch: Dispatch) {
  const byKey = new Map(ended.map((problem) => [problem.key, problem]));
  const [open, changed, messages]: [OpenAlert[], Alert[], Addressed[]] = [[], [], []];
  for (const alert of alerts) {
    const own = alert.keys.flatMap((key) => byKey.get(key) ?? []);
    const keys = alert.keys.filter((key) => !byKey.has(key));
    const lastEndMs = latestEnd(own, alert.lastEndMs);
    if (keys.length > 0) {
      open.push({ ...alert, keys, lastEndMs });
      continue;
    }
    const closed = { ...toAlert(alert), endedAtMs: Math.max(alert.beganAtMs, lastEndMs) };
    const message = createMessage(
      alert.id,
      'ended',
      wordChanges({ changed: [], ended: own }, dispatch),
      closed,
      dispatch,
    );
    changed.push(closed);
    const recipients = dispatch.channels.filter(({ name }) => alert.channels?.includes(name));
    messages.push(...recipients.map((channel) => addressAlert(channel, message)));
  }
  return { open, changed, messages };
}

/** Raises one alert for each group of newly reported problems, and ends alerts. */
function updateAlerts(alerts: readonly OpenAlert[], ended: readonly EndedProblem[], dispatch: Dispatch) {
  const { cluster } = dispatch.incident;
  const { open, changed, messages } = endAlerts(alerts, ended, dispatch);
  const fresh = dispatch.open.filter(
    (each) => each.follows === null && each.revision > each.alertedRevision && isReportable(each),
  );
  for (const group of Map.groupBy(fresh, isHosted).values()) {
    const alert: Alert = {
      id: idOf(cluster, revisionsOf(group)),
      cluster,
      level: worstSeverity(group),
      members: membersOf(group),
      text: describeAlert(group, dispatch),
      beganAtMs: group.reduce((first, { startedAtMs }) => Math.min(first, startedAtMs), dispatch.nowMs),
      endedAtMs: null,
    };
    const recipients = dispatch.channels.filter(
      (channel) =>
        (channel.type === 'webhook' ||
          needsOwnPage(channel, { changed: group, ended: [...ended] }, dispatch)) &&
        group.some((each) => concerns(channel, cluster, each)),
    );
    const channels = recipients.map(({ name }) => name);
    const message = createMessage(
      alert.id,
      'began',
      wordChanges({ changed: group, ended: [] }, dispatch),
      alert,
      dispatch,
    );
    open.push({ ...alert, keys: group.map(({ key }) => key), channels, lastEndMs: 0 });
    changed.push(alert);
    messages.push(...recipients.map((channel) => addressAlert(channel, message)));
  }
  return { open, changed, messages, fresh: new Set(fresh) };
}

function changeMessage(channel: Recipient, changes: Changes, dispatch: Dispatch): AlertMessage {
  const { changed, ended } = changes;
  const known = knownTo(channel, dispatch.open);
  const remaining = [...new Set([...known, ...changed])];
  const wording = wordChanges(changes, dispatch);
  const id = idOf(dispatch.incident.id, revisionsOf(changed), revisionsOf(ended));
  const isWebhook = channel.type === 'webhook';
  if (remaining.length === 0 && !isWebhook) {
    const alert = {
      ...incidentAlert(ended, wording.text, dispatch),
      endedAtMs: dispatch.incident.endedAtMs ?? latestEnd(ended, 0),
    };
    return createMessage(id, 'ended', wording, alert, dispatch);
  }
  const isFirst = known.length + ended.length === 0 && !isWebhook;
  const later = changed.some(({ change }) => change === 'flapping') ? 'flapping' : 'updated';
  const alert = incidentAlert(remaining, wording.text, dispatch);
  // Later emails reply to the first one, so its ID must follow from the incident.
  if (isFirst && !dispatch.introducedTo.includes(channel.name))
    return createMessage(dispatch.incident.id, 'began', wording, alert, dispatch);
  return createMessage(id, isFirst ? 'began' : later, wording, alert, dispatch);
}

function endsFor(channel: Recipient, ended: readonly EndedProblem[], dispatch: Dispatch): EndedProblem[] {
  const { open, introducedTo } = dispatch;
  const known = knownTo(channel, ended);
  if (known.length > 0) return knownTo(channel, open).length === 0 ? known : known.filter(isEndNews);
  // The channel's last message said what was still wrong. A pager has already closed its alert.
  const isPager = channel.type === 'pagerduty' || channel.type === 'alertmanager';
  return open.length === 0 && introducedTo.includes(channel.name) && !isPager ? [...ended] : [];
}

/** Returns the messages, the changed alerts, and the open alerts and problems with what was sent. */
export function notifyChanges(
  alerts: readonly OpenAlert[],
  ended: readonly EndedProblem[],
  dispatch: Dispatch,
) {
  const { open, changed: changedAlerts, messages, fresh } = updateAlerts(alerts, ended, dispatch);
  const alerted = new Set(messages.map(({ channel }) => channel));
  const sentTo = new Map<TrackedProblem, string[]>();
  for (const channel of dispatch.channels) {
    const changed = dispatch.open.filter((problem) => {
      const revision = notifiedRevision(problem, channel);
      const isRelevant =
        revision > 0 || (problem.follows === null && concerns(channel, dispatch.incident.cluster, problem));
      return problem.revision > revision && isRelevant && isReportable(problem);
    });
    const changes = { changed, ended: endsFor(channel, ended, dispatch) };
    if (changed.length + changes.ended.length === 0) continue;
    for (const problem of changed) sentTo.set(problem, [...(sentTo.get(problem) ?? []), channel.name]);
    const message = changeMessage(channel, changes, dispatch);
    const isRedundant = channel.type === 'webhook' && message.kind === 'updated' && alerted.has(channel.name);
    if (accepts(channel, message.kind) && !isRedundant) messages.push({ channel: channel.name, message });
  }
  const problems = dispatch.open.map((problem): TrackedProblem => {
    const { revision, notified, alertedRevision } = problem;
    const names = sentTo.get(problem) ?? [];
    return {
      ...problem,
      alertedRevision: fresh.has(problem) ? revision : alertedRevision,
      notified: [
        ...notified.filter(({ channel }) => !names.includes(channel)),
        ...names.map((channel) => ({ channel, revision })),
      ],
    };
  });
  return { problems, openAlerts: open, changedAlerts, messages, hasNewAlert: fresh.size > 0 };
}

/** Sends a message to the channels that know of an open problem. A silence suppresses only reminders. */
export function notifyStatus(
  kind: 'acknowledged' | 'reminder',
  atMs: number,
  wording: Wording,
  dispatch: Dispatch,
): Addressed[] {
  return dispatch.channels.flatMap((channel) => {
    const known = knownTo(channel, dispatch.open);
    const isDue = known.some((each) => kind === 'acknowledged' || isReportable(each));
    if (!isDue || !accepts(channel, kind)) return [];
    const alert = incidentAlert(known, wording.text, dispatch);
    return {
      channel: channel.name,
      message: createMessage(idOf(alert.id, atMs), kind, wording, alert, dispatch),
    };
  });
}

/** Stops the escalation of the additional PagerDuty alerts of an incident. */
export function acknowledgePages(
  alerts: readonly OpenAlert[],
  wording: Wording,
  dispatch: Dispatch,
): Addressed[] {
  return alerts.flatMap((alert) => {
    const message = createMessage(
      idOf(alert.id, dispatch.nowMs),
      'acknowledged',
      wording,
      toAlert(alert),
      dispatch,
    );
    return dispatch.channels
      .filter(({ name, type }) => type === 'pagerduty' && alert.channels?.includes(name))
      .map((channel) => addressAlert(channel, message));
  });
}

/** For webhooks, `link` is documented as the dashboard at the time of the message. */
export function withWebhookLinks(messages: readonly Addressed[], dispatch: Dispatch): Addressed[] {
  const { channels, incident, publicUrl, nowMs } = dispatch;
  return messages.map(({ channel, message }) => {
    const isWebhook = channels.some(({ name, type }) => name === channel && type === 'webhook');
    if (!isWebhook || message.link === null) return { channel, message };
    const link = `${publicUrl}/clusters/${encodeURIComponent(incident.cluster)}?at=${new Date(nowMs).toISOString()}`;
    return { channel, message: { ...message, link, incidentLink: message.link } };
  });
}
