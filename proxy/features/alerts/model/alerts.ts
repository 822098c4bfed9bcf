/** Raises and ends the alerts of an incident, which webhooks, PagerDuty and Alertmanager track by their IDs. */

import { worstSeverity } from '#core/domain/account/seriousness.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { IncidentState, OpenAlert, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Alert } from '#core/wire/alerts.ts';
import {
  type Addressed,
  type Dispatch,
  createAlertMessage,
  isConcerned,
  isReportable,
  knownTo,
  membersOf,
  reportFor,
} from './dispatch.ts';
import { idOf, revisionsOf } from './ids.ts';
import type { Recipient } from './routing.ts';
import type { Changes, EndedProblem } from './tracked-problem.ts';
import { type Report, type Wording, describeAlert, wordEnd, wordState } from './wording.ts';

const toAlert = ({
  keys: _keys,
  endedKeys: _endedKeys,
  channels: _channels,
  lastEndMs: _lastEndMs,
  ...alert
}: OpenAlert): Alert => alert;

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

export const latestEnd = (ended: readonly EndedProblem[], fromMs: number): number =>
  ended.reduce((latest, { endedAtMs }) => Math.max(latest, endedAtMs), fromMs);

/** Problems of pools, networks and instances end independently of members, so they get their own alert. */
const isHosted = ({ subject }: TrackedProblem): boolean =>
  subject.kind !== 'cluster' && subject.kind !== 'member';

/** After this time, the on-call engineer has probably acknowledged the incident in PagerDuty. */
const PAGE_AGAIN_MS = 30 * MINUTE_MS;

/** PagerDuty and Alertmanager notify nobody of an update, so a later problem needs an alert of its own. */
function needsOwnPage(channel: Recipient, { changed, ended }: Changes, dispatch: Dispatch): boolean {
  const { open, wasAcknowledged, nowMs } = dispatch;
  const known = knownTo(channel, open);
  if (channel.type === 'pagerduty')
    return known.some(({ firstSeenMs }) => wasAcknowledged || nowMs - firstSeenMs >= PAGE_AGAIN_MS);
  const before = [...known, ...knownTo(channel, ended)];
  if (channel.type !== 'alertmanager' || before.length === 0) return false;
  // A higher severity changes the labels of the incident's alert, which already causes a notification.
  const added = changed.filter((problem) => isConcerned(channel, problem, dispatch));
  return worstSeverity([...before, ...added]) === worstSeverity(before);
}

function endAlerts(alerts: readonly OpenAlert[], ended: readonly EndedProblem[], dispatch: Dispatch) {
  const byKey = new Map(ended.map((problem) => [problem.key, problem]));
  const [open, changed, messages]: [OpenAlert[], Alert[], Addressed[]] = [[], [], []];
  for (const alert of alerts) {
    const own = alert.keys.flatMap((key) => byKey.get(key) ?? []);
    const keys = alert.keys.filter((key) => !byKey.has(key));
    const lastEndMs = latestEnd(own, alert.lastEndMs);
    const endedKeys = [...alert.endedKeys, ...own.map(({ key }) => key)];
    if (keys.length > 0) {
      open.push({ ...alert, keys, endedKeys, lastEndMs });
      continue;
    }
    const closed = { ...toAlert(alert), endedAtMs: Math.max(alert.beganAtMs, lastEndMs) };
    changed.push(closed);
    const news = new Set(endedKeys);
    for (const channel of dispatch.channels.filter(({ name }) => alert.channels?.includes(name))) {
      const wording = wordEnd(reportFor(channel, dispatch), news);
      messages.push(
        createAlertMessage(channel, { id: alert.id, kind: 'ended', alert: closed }, wording, dispatch),
      );
    }
  }
  return { open, changed, messages };
}

/** Raises one alert for each group of newly reported problems, and ends alerts. */
export function updateAlerts(
  alerts: readonly OpenAlert[],
  ended: readonly EndedProblem[],
  dispatch: Dispatch,
) {
  const { cluster } = dispatch.incident;
  const { open, changed, messages } = endAlerts(alerts, ended, dispatch);
  const fresh = dispatch.open.filter(
    (each) => each.follows === null && each.revision > each.alertedRevision && isReportable(each),
  );
  for (const group of Map.groupBy(fresh, isHosted).values()) {
    const keys = group.map(({ key }) => key);
    const alert: Alert = {
      id: idOf(cluster, revisionsOf(group)),
      cluster,
      level: worstSeverity(group),
      members: membersOf(group),
      text: describeAlert(dispatch, new Set(keys)),
      beganAtMs: group.reduce((first, { startedAtMs }) => Math.min(first, startedAtMs), dispatch.nowMs),
      endedAtMs: null,
    };
    const recipients = dispatch.channels.filter(
      (channel) =>
        (channel.type === 'webhook' ||
          needsOwnPage(channel, { changed: group, ended: [...ended] }, dispatch)) &&
        group.some((each) => isConcerned(channel, each, dispatch)),
    );
    open.push({ ...alert, keys, endedKeys: [], channels: recipients.map(({ name }) => name), lastEndMs: 0 });
    changed.push(alert);
    for (const channel of recipients) {
      const wording = wordState(reportFor(channel, dispatch), new Set(keys));
      messages.push(createAlertMessage(channel, { id: alert.id, kind: 'began', alert }, wording, dispatch));
    }
  }
  return { open, changed, messages, fresh: new Set(fresh) };
}

/** Stops the escalation of the additional PagerDuty alerts of an incident. */
export function acknowledgePages(
  alerts: readonly OpenAlert[],
  word: (report: Report) => Wording,
  dispatch: Dispatch,
): Addressed[] {
  return alerts.flatMap((alert) => {
    const head = { id: idOf(alert.id, dispatch.nowMs), kind: 'acknowledged', alert: toAlert(alert) } as const;
    return dispatch.channels
      .filter(({ name, type }) => type === 'pagerduty' && alert.channels?.includes(name))
      .map((channel) => createAlertMessage(channel, head, word(reportFor(channel, dispatch)), dispatch));
  });
}
