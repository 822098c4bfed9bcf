/** Turns the changes of an incident into messages for each channel. */

import { worstSeverity } from '#core/domain/account/seriousness.ts';
import { instancesIn } from '#core/domain/instances/instance-lists.ts';
import type { OpenAlert, LastSent, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Alert } from '#core/wire/alerts.ts';
import { latestEnd, updateAlerts } from './alerts.ts';
import { type Decision, type MessageReason, isActedOn } from './decisions.ts';
import {
  type Addressed,
  type Dispatch,
  createMessage,
  isConcerned,
  isReportable,
  knownTo,
  membersOf,
  notifiedRevision,
  reportFor,
} from './dispatch.ts';
import { idOf, revisionsOf } from './ids.ts';
import { decideNews } from './news.ts';
import { type Recipient, accepts } from './routing.ts';
import type { EndedProblem } from './tracked-problem.ts';
import { type Report, type Wording, wordState } from './wording.ts';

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

/** Returns the open problems that a channel knows of or has to learn of, with their consequences. */
function scopeOf(channel: Recipient, dispatch: Dispatch): TrackedProblem[] {
  const own = new Set<string | null>();
  for (const problem of dispatch.open) {
    const isNew = (): boolean =>
      problem.follows === null && isReportable(problem) && isConcerned(channel, problem, dispatch);
    if (notifiedRevision(problem, channel) > 0 || isNew()) own.add(problem.key);
  }
  // A team is not waiting for the instances of other projects.
  const isForeign = (problem: TrackedProblem): boolean =>
    channel.projects !== null &&
    problem.code === 'workload-down' &&
    instancesIn(problem, 'pending', channel.projects).count === 0;
  return dispatch.open.filter((each) => (own.has(each.key) || own.has(each.follows)) && !isForeign(each));
}

/** The channel's problems are over. If the incident is not, chat and email channels later get its resolution too. */
function endFor(channel: Recipient, ended: readonly EndedProblem[], dispatch: Dispatch): Addressed[] {
  const { incident, introducedTo } = dispatch;
  const lastSent = dispatch.lastSent.find((each) => each.channel === channel.name);
  // A team's part of an outage can be over before its problems are.
  if (channel.projects !== null && lastSent === undefined) return [];
  const known = knownTo(channel, channel.projects === null ? ended : [...ended, ...dispatch.open]);
  const awaitsResolution =
    incident.endedAtMs !== null &&
    introducedTo.includes(channel.name) &&
    channel.type !== 'pagerduty' &&
    channel.type !== 'alertmanager';
  const last = known.length === 0 && awaitsResolution ? ended : known;
  if (last.length === 0) return [];
  const keys = lastSent?.keys ?? [];
  const wording = wordState(reportFor(channel, dispatch), new Set([...keys, ...last.map(({ key }) => key)]));
  const id = idOf(incident.id, [], revisionsOf(last));
  if (channel.type === 'webhook')
    return [
      createMessage(
        channel,
        { id, kind: 'updated', alert: incidentAlert([], wording.text, dispatch) },
        wording,
        dispatch,
      ),
    ];
  const alert = {
    ...incidentAlert(last, wording.text, dispatch),
    endedAtMs: incident.endedAtMs ?? (latestEnd(ended, 0) || dispatch.nowMs),
  };
  return [createMessage(channel, { id, kind: 'ended', alert }, wording, dispatch)];
}

function updateFor(
  channel: Recipient,
  open: readonly TrackedProblem[],
  ended: readonly EndedProblem[],
  dispatch: Dispatch,
): { lastSent: LastSent; reason: MessageReason; messages: Addressed[] } {
  const { incident, introducedTo } = dispatch;
  const known = knownTo(channel, [...open, ...ended]);
  const revised = known.filter(
    (each) => each.revision > notifiedRevision(each, channel) && isReportable(each) && each.follows === null,
  );
  const view = { channel: channel.name, open, ended, revised };
  // A rebuilt state does not say what was sent, so assume every problem that the channel knows.
  const before =
    dispatch.lastSent.find((each) => each.channel === channel.name) ??
    (known.length === 0
      ? undefined
      : decideNews(
          undefined,
          { ...view, open: open.filter((each) => known.includes(each) || each.follows !== null) },
          dispatch,
        ).lastSent);
  const { lastSent, reason, news } = decideNews(before, view, dispatch);
  if (!isActedOn(reason)) return { lastSent, reason, messages: [] };
  const wording = wordState(reportFor(channel, dispatch), news);
  const isFirst = before === undefined && channel.type !== 'webhook';
  const isFlapping = open.some(({ key, change }) => change === 'flapping' && news.has(key));
  const kind = isFirst ? 'began' : isFlapping ? 'flapping' : 'updated';
  // Later emails reply to the first one, so its ID must follow from the incident.
  const id =
    isFirst && !introducedTo.includes(channel.name)
      ? incident.id
      : idOf(incident.id, revisionsOf(open), before?.keys, lastSent.steps, dispatch.ended.length);
  return {
    lastSent,
    reason,
    messages: [
      createMessage(
        channel,
        { id, kind, alert: incidentAlert(open, wording.text, dispatch) },
        wording,
        dispatch,
      ),
    ],
  };
}

/** Explains a silence by what the channel has not heard of. `own` is the reason within the problems that it knows. */
function whyUntold(channel: Recipient, dispatch: Dispatch, own: MessageReason | undefined): MessageReason {
  if (own !== undefined && own !== 'nothing-new') return own;
  const untold = dispatch.open.filter(
    (each) =>
      each.follows === null && each.status === 'present' && each.revision > notifiedRevision(each, channel),
  );
  if (untold.length === 0) return 'nothing-new';
  return untold.some(({ isSilenced }) => isSilenced) ? 'silenced' : 'filtered';
}

/** Returns the messages, the changed alerts, and the open alerts and problems with what was sent. */
export function notifyChanges(
  alerts: readonly OpenAlert[],
  ended: readonly EndedProblem[],
  dispatch: Dispatch,
) {
  const { open, changed: changedAlerts, messages, fresh } = updateAlerts(alerts, ended, dispatch);
  const alerted = new Set(messages.map(({ channel }) => channel));
  const knownBy = new Map<TrackedProblem, string[]>();
  const lastSent: LastSent[] = [];
  const decisions: Decision[] = [];
  for (const channel of dispatch.channels) {
    const scope = scopeOf(channel, dispatch);
    const update = scope.length > 0 ? updateFor(channel, scope, ended, dispatch) : null;
    if (update) lastSent.push(update.lastSent);
    // A change during a silence is reported when the silence ends.
    for (const problem of scope.filter((each) => isReportable(each) || each.follows !== null))
      knownBy.getOrInsert(problem, []).push(channel.name);
    const due = update?.messages ?? endFor(channel, ended, dispatch);
    const isAlerted = alerted.has(channel.name);
    const accepted = due.filter(({ message: { kind } }) => {
      const isRedundant = channel.type === 'webhook' && kind === 'updated' && isAlerted;
      return accepts(channel, kind) && !isRedundant;
    });
    messages.push(...accepted);
    const reasonOf = (): MessageReason => {
      if (accepted.length > 0) return update?.reason ?? 'ended';
      if (isAlerted) return 'alert';
      if (due.length > 0) return 'kind-not-accepted';
      return whyUntold(channel, dispatch, update?.reason);
    };
    decisions.push({ about: 'message', subject: channel.name, reason: reasonOf() });
  }
  const problems = dispatch.open.map((problem): TrackedProblem => {
    const { revision, notified, alertedRevision } = problem;
    const revisions = new Map(notified.map((each) => [each.channel, each.revision]));
    for (const name of knownBy.get(problem) ?? []) revisions.set(name, revision);
    return {
      ...problem,
      alertedRevision: fresh.has(problem) ? revision : alertedRevision,
      notified: [...revisions].map(([channel, known]) => ({ channel, revision: known })),
    };
  });
  return {
    problems,
    lastSent,
    openAlerts: open,
    changedAlerts,
    messages,
    decisions,
    hasNewAlert: fresh.size > 0,
  };
}

/** Sends a message to the channels that know of an open problem. A silence suppresses only reminders. */
export function notifyStatus(
  kind: 'acknowledged' | 'reminder',
  atMs: number,
  word: (report: Report) => Wording,
  dispatch: Dispatch,
): Addressed[] {
  return dispatch.channels.flatMap((channel) => {
    const known = knownTo(channel, dispatch.open);
    const isDue = known.some((each) => kind === 'acknowledged' || isReportable(each));
    if (!isDue || !accepts(channel, kind)) return [];
    const wording = word(reportFor(channel, dispatch));
    const alert = incidentAlert(known, wording.text, dispatch);
    return createMessage(channel, { id: idOf(alert.id, atMs), kind, alert }, wording, dispatch);
  });
}
