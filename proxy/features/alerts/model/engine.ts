/** The incident state machine of one cluster. Its functions perform no I/O and do not modify their arguments. */

import { isDeepStrictEqual } from 'node:util';
import type { EditEvidence } from '#core/domain/edits/latest-edit.ts';
import { isFresh } from '#core/domain/freshness.ts';
import { asUnobserved } from '#core/domain/problems/record.ts';
import { type Situation, situationOf } from '#core/domain/problems/situation.ts';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import type { StoredAlert } from '#core/history/stored/alert-records.ts';
import type { IncidentState, TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { Alert, Silence } from '#core/wire/alerts.ts';
import type { Acknowledgment, Incident } from '#core/wire/incident.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { acknowledgePages, joinCauses } from './alerts.ts';
import { announceRun } from './announcements.ts';
import { type Decision, aboutIncident } from './decisions.ts';
import type { Addressed, Dispatch } from './dispatch.ts';
import { findReplacedOutages } from './ending.ts';
import { assignChannels, placeholdersOf, withDescriptions } from './lost-state.ts';
import { recordsFor } from './missing-records.ts';
import { notifyChanges, notifyStatus } from './notifications.ts';
import { isOrphan } from './opening.ts';
import {
  describeOutlook,
  describePastOutages,
  findPastOutages,
  notifyPastOutages,
  pastOutageId,
  withBlackoutAsProgress,
  withoutReported,
} from './past-outages.ts';
import { isNotified } from './problem-update.ts';
import { keepsAcknowledgment, updateRecord, withEntry } from './record.ts';
import { type Recipient, markSilenced } from './routing.ts';
import { silenceEntries } from './silence-entries.ts';
import type { Changes } from './tracked-problem.ts';
import { track } from './tracking.ts';
import {
  type Report,
  type Wording,
  describeAcknowledgment,
  describeResolution,
  wordAcknowledgment,
  wordReminder,
} from './wording.ts';

export { summaryOf } from './record.ts';

export type Context = {
  nowMs: number;
  silences: readonly Silence[];
  settings: { afterMs: number; remindMs: number | null; channels: readonly Recipient[] };
  /** The base URL for links. If null, messages have no link. */
  publicUrl: string | null;
  timeZone: string;
  /** Set while the stored state could not be read yet. */
  isStateUnread?: boolean;
  /** Affects only the wording of a message, never whether or when it is sent. */
  editEvidenceOf?: ((cluster: string) => EditEvidence) | undefined;
};

/** `incidents` and `alerts` list only those that changed. `changed` is true if the state must be stored. */
export type IncidentTransition = {
  state: IncidentState;
  changed: boolean;
  incidents: Incident[];
  alerts: Alert[];
  messages: Addressed[];
  decisions: Decision[];
};

export const initialState = (cluster: string): IncidentState => ({
  cluster,
  name: cluster,
  incident: null,
  problems: [],
  ended: [],
  alerts: [],
  lastSent: [],
  introducedTo: [],
  droppedProblems: 0,
  remindFromMs: 0,
});

function outcomeOf(
  before: IncidentState,
  state: IncidentState,
  results: Partial<IncidentTransition> = {},
): IncidentTransition {
  // A cluster without problems needs no stored state, so its name alone is not a change.
  const changed = !isDeepStrictEqual({ ...before, name: state.name }, state);
  return { state, changed, incidents: [], alerts: [], messages: [], decisions: [], ...results };
}

function dispatchOf(
  state: IncidentState,
  incident: Incident,
  situation: Situation | null,
  context: Context,
): Dispatch {
  const { nowMs, settings, publicUrl, timeZone } = context;
  return {
    name: state.name,
    incident,
    open: state.problems.filter(({ isOpen }) => isOpen),
    ended: state.ended,
    situation,
    editEvidence: () => context.editEvidenceOf?.(state.cluster) ?? { events: [], instances: [] },
    timeZone,
    nowMs,
    afterMs: settings.afterMs,
    introducedTo: state.introducedTo,
    lastSent: state.lastSent,
    wasAcknowledged: (state.incident?.acknowledgment ?? null) !== null,
    channels: settings.channels,
    publicUrl,
  };
}

/** An acknowledgment covers the problems that were open, and as severe, when it was given, and their healing. */
function checkAcknowledgment({ incident, open, ended, nowMs }: Dispatch): Incident {
  const acknowledged = new Set([...open, ...ended].flatMap((each) => (each.isAcknowledged ? each.key : [])));
  const isCovered = ({
    code,
    params,
    causedBy = '',
    isAcknowledged,
    isSilenced,
    follows,
  }: TrackedProblem): boolean =>
    isAcknowledged ||
    isSilenced ||
    follows !== null ||
    ((code === 'healed' || params.cause === 'healing') && acknowledged.has(causedBy));
  if (incident.acknowledgment === null || open.every(isCovered)) return incident;
  const text = 'The acknowledgment was cleared because of a new or worse problem.';
  return withEntry({ ...incident, acknowledgment: null }, { atMs: nowMs, kind: 'updated', text });
}

/** Records and notifies the changes. `state` already contains the updated problems. */
function apply(
  before: IncidentState,
  state: IncidentState,
  changes: Changes,
  situation: Situation | null,
  context: Context,
): IncidentTransition {
  const { nowMs, settings } = context;
  const record = updateRecord(
    state,
    state.problems.filter(({ isOpen }) => isOpen),
    changes,
    situation,
    nowMs,
  );
  if (record === null) return outcomeOf(before, state);
  const noted = silenceEntries(before, state, context.silences, nowMs).reduce(withEntry, record.incident);
  const current = dispatchOf({ ...state, ended: record.ended }, noted, situation, context);
  const incident =
    noted.endedAtMs === null
      ? checkAcknowledgment(current)
      : withEntry(noted, { atMs: nowMs, kind: 'resolved', text: describeResolution(current) });
  const dispatch = { ...current, incident };
  const { problems, lastSent, openAlerts, changedAlerts, messages, decisions, hasNewAlert } = notifyChanges(
    state.alerts,
    changes.ended,
    dispatch,
  );

  let remindFromMs = hasNewAlert ? nowMs : Math.min(state.remindFromMs, nowMs);
  const isDue = nowMs - remindFromMs >= (settings.remindMs ?? Infinity);
  if (isDue && incident.acknowledgment === null && messages.length === 0) {
    messages.push(...notifyStatus('reminder', remindFromMs, wordReminder, dispatch));
    if (messages.length > 0) remindFromMs = nowMs;
  }

  const isOpen = incident.endedAtMs === null;
  const introduced = messages
    .filter(({ message }) => message.kind === 'began' && message.incident !== undefined)
    .map(({ channel }) => channel);
  const next: IncidentState = {
    ...state,
    incident: isOpen ? incident : null,
    problems: [...problems, ...state.problems.filter((problem) => !problem.isOpen)],
    ended: isOpen ? record.ended : [],
    alerts: openAlerts,
    lastSent,
    introducedTo: isOpen ? [...new Set([...state.introducedTo, ...introduced])] : [],
    droppedProblems: isOpen ? record.droppedProblems : 0,
    remindFromMs,
  };
  const incidents = isDeepStrictEqual(incident, before.incident) ? [] : [incident];
  return outcomeOf(before, next, {
    incidents,
    alerts: changedAlerts,
    messages,
    decisions,
  });
}

/** Records from before the first poll are outdated, and a poller that has stalled cannot record that itself. */
function withCurrentProblems(snapshot: ClusterSnapshot, nowMs: number): ClusterSnapshot {
  const { parts, problems = [], observedAtMs } = snapshot;
  if (parts.members.status === 'pending')
    return { ...snapshot, problems: problems.map((problem) => asUnobserved(problem, observedAtMs)) };
  return isFresh(snapshot, snapshot, nowMs)
    ? snapshot
    : trackProblems(snapshot, { ...snapshot, observedAtMs: nowMs });
}

function advance(
  before: IncidentState,
  state: IncidentState,
  snapshot: ClusterSnapshot,
  context: Context,
): IncidentTransition {
  const {
    nowMs,
    settings: { afterMs },
    silences,
  } = context;
  const { problems: records = [] } = snapshot;
  if (before.problems.length === 0 && !records.some((each) => isNotified(each) || isOrphan(each, [])))
    return outcomeOf(before, state);
  const situation = situationOf(snapshot, nowMs);
  const byKey = recordsFor(state.problems, situation);
  const changes = track(state.problems, byKey, { afterMs, nowMs, situation });
  const ended = [...state.ended, ...findReplacedOutages(state.problems, byKey, nowMs)];
  const problems = markSilenced(changes.problems, silences, state.cluster, nowMs);
  const outcome = apply(
    before,
    joinCauses({ ...state, problems, ended }, changes.ended),
    changes,
    situation,
    context,
  );
  return { ...outcome, decisions: [...changes.decisions, ...outcome.decisions] };
}

/** An outage that is already over joins the open incident, or else is an incident that is resolved at once. */
function withPastOutages(
  outcome: IncidentTransition,
  snapshot: ClusterSnapshot,
  context: Context,
): IncidentTransition {
  const { problems: records = [], parts, rings } = snapshot;
  if (parts.members.status === 'pending') return outcome;
  const { nowMs, silences } = context;
  const { due, reported } = findPastOutages(outcome.state, snapshot, context);
  if (isDeepStrictEqual(reported, outcome.state.reported ?? [])) return outcome;
  // The messages of one transition are all listed on one incident.
  if (due.length > 0 && outcome.incidents.length > 0) return outcome;
  const state = { ...outcome.state, reported, problems: withoutReported(outcome.state.problems, due) };
  const ended = markSilenced(due, silences, state.cluster, nowMs);
  const open = state.problems.filter(({ isOpen }) => isOpen);
  const record = due.length === 0 ? null : updateRecord(state, open, { changed: [], ended }, null, nowMs);
  if (record === null) return { ...outcome, state, changed: true };

  const { id = pastOutageId(state.cluster, ended), history = [] } = state.incident ?? {};
  const current = dispatchOf(state, { ...record.incident, id, history }, null, context);
  const kind = open.length === 0 ? 'resolved' : 'updated';
  const incident = withEntry(current.incident, {
    atMs: nowMs,
    kind,
    text: describePastOutages(ended, current),
  });
  const dispatch = { ...current, incident };
  const { alerts, messages } = notifyPastOutages(ended, dispatch, describeOutlook(records, rings));
  return {
    state:
      open.length === 0
        ? state
        : { ...state, ...record, incident, lastSent: withBlackoutAsProgress(ended, dispatch) },
    changed: true,
    incidents: [incident],
    alerts: [...outcome.alerts, ...alerts],
    messages: [...outcome.messages, ...messages],
    decisions: [...outcome.decisions, ...ended.map(({ key }) => aboutIncident(key, 'found-afterward'))],
  };
}

/** Advances the state with the cluster's latest snapshot. Call it about once a second. */
export function step(before: IncidentState, snapshot: ClusterSnapshot, context: Context): IncidentTransition {
  const { nowMs, settings, publicUrl } = context;
  const news = announceRun(before.announced ?? [], snapshot, settings.channels, publicUrl, nowMs);
  const state = {
    ...assignChannels(withDescriptions(before, snapshot.problems ?? []), settings.channels),
    name: snapshot.cluster.name,
    ...(news && { announced: news.announced }),
  };
  const current = withCurrentProblems(snapshot, nowMs);
  const outcome = withPastOutages(advance(before, state, current, context), current, context);
  return news === null ? outcome : { ...outcome, messages: [...outcome.messages, ...news.messages] };
}

export function acknowledge(
  before: IncidentState,
  { by, comment }: Pick<Acknowledgment, 'by' | 'comment'>,
  snapshot: ClusterSnapshot | undefined,
  context: Context,
): IncidentTransition {
  if (before.incident === null) return outcomeOf(before, before);
  const { nowMs: atMs, settings } = context;
  const acknowledgment = { atMs, by, comment };
  const entry = { atMs, kind: 'acknowledged', text: describeAcknowledgment(acknowledgment) } as const;
  const incident = withEntry({ ...before.incident, acknowledgment }, entry);
  const assigned = assignChannels(before, settings.channels);
  const problems = assigned.problems.map((problem) => ({ ...problem, isAcknowledged: problem.isOpen }));
  // A further acknowledgment is not news, but it covers the silenced problems that have begun in the meantime.
  if (keepsAcknowledgment(before.incident, acknowledgment)) {
    const isListed = before.incident.history.some(({ text }) => text === entry.text);
    const kept = isListed ? before.incident : withEntry(before.incident, entry);
    return outcomeOf(
      before,
      { ...assigned, incident: kept, problems },
      { incidents: isListed ? [] : [kept] },
    );
  }
  const state = { ...assigned, incident, problems };
  const dispatch = dispatchOf(state, incident, snapshot ? situationOf(snapshot, atMs) : null, context);
  const word = (report: Report): Wording => wordAcknowledgment(acknowledgment, report);
  const messages = [
    ...notifyStatus('acknowledged', atMs, word, dispatch),
    ...acknowledgePages(state.alerts, word, dispatch),
  ];
  return outcomeOf(before, state, { incidents: [incident], messages });
}

/** Closes the incident of a cluster that was removed from the configuration, since it can never resolve. */
export function closeIncident(before: IncidentState, context: Context): IncidentTransition {
  const state = assignChannels(before, context.settings.channels);
  const ended = state.problems
    .filter(({ isOpen }) => isOpen)
    .map((problem) => ({
      ...problem,
      outcome: 'unmonitored' as const,
      endedAtMs: Math.max(problem.startedAtMs, context.nowMs),
    }));
  return apply(before, { ...state, problems: [] }, { changed: [], ended }, null, context);
}

/** Builds a state for open alerts that have no readable one, so that they end normally and are not sent again. */
export function adoptAlerts(cluster: string, alerts: readonly StoredAlert[], nowMs: number): IncidentState {
  const state = { ...initialState(cluster), ...placeholdersOf(alerts, nowMs), remindFromMs: nowMs };
  const incident = updateRecord(state, state.problems, { changed: [], ended: [] }, null, nowMs)?.incident;
  if (incident === undefined) return initialState(cluster);
  const entries = alerts.toSorted((a, b) => a.beganAtMs - b.beganAtMs);
  const history = entries.map(({ beganAtMs, text }, index): Incident['history'][number] => ({
    atMs: beganAtMs,
    kind: index === 0 ? 'opened' : 'updated',
    text,
  }));
  return { ...state, incident: { ...incident, id: entries[0]?.id ?? incident.id, history } };
}
