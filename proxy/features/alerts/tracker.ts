/** Runs the incident engine for every cluster and buffers its results for the store. */

import { randomUUID } from 'node:crypto';
import { afterJump } from '#core/cluster/state/shift-timestamps.ts';
import type { AlertSettings } from '#core/config/config.ts';
import { incidentRecords } from '#core/history/read/incidents.ts';
import {
  STATE_KIND,
  type StoredAcknowledgment,
  type StoredClusterState,
  type StoredMessage,
} from '#core/history/stored/alert-records.ts';
import type { IncidentState } from '#core/history/stored/incident-state.ts';
import { withMovedTimes } from '#core/util/moved-times.ts';
import type { Alert, Silence } from '#core/wire/alerts.ts';
import type { Incident } from '#core/wire/incident.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { DecisionLog } from './decision-log.ts';
import type { RecentEdits } from './edits/recent-edits.ts';
import { mergeStates } from './merge-states.ts';
import {
  type Context,
  type IncidentTransition,
  acknowledge,
  adoptAlerts,
  closeIncident,
  initialState,
  step,
} from './model/engine.ts';
import type { RecordBuffer } from './record-buffer.ts';
import { ALERT_RETENTION_MS, type CurrentRecords, alertRecord, stateRecord } from './records.ts';
import { renameInState } from './renamed-channels.ts';

export type Tracker = {
  /** Merges the stored state into the state in memory. */
  load(stored: Pick<CurrentRecords, 'states' | 'alerts'>): void;
  /** Takes the snapshots of all configured clusters by key, and closes the incidents of other clusters. */
  evaluate(snapshots: ReadonlyMap<string, ClusterSnapshot>, silences: readonly Silence[]): void;
  /** Returns false if the incident is not open. */
  acknowledge(
    acknowledgment: StoredAcknowledgment,
    snapshots: ReadonlyMap<string, ClusterSnapshot>,
    silences: readonly Silence[],
  ): boolean;
  /** Takes the new name of each renamed channel. */
  rename(renames: ReadonlyMap<string, string>): void;
  openIncidents(): Incident[];
  /** Returns undefined unless the incident is open. */
  stateOf(incident: string): IncidentState | undefined;
  /** Whether receivers still await the end of this incident or alert. */
  isOpen(id: string): boolean;
  /** Newest first. */
  alerts(): Alert[];
};

export type TrackerDeps = {
  settings: AlertSettings;
  publicUrl: string | null;
  timeZone: string;
  buffer: RecordBuffer;
  notify(queued: StoredMessage): void;
  logDecisions?: DecisionLog;
  recentEdits?: RecentEdits;
  onDuplicate(duplicateId: string, keptId: string): void;
  /** Returns the jump of the system clock since its previous call, or else 0. */
  clockJumpMs?(): number;
  now(): number;
};

const MAX_RESOLVED_ALERTS = 200;
/** These receivers track each alert or incident by its ID, so they need the end of a duplicate too. */
const STATEFUL_TYPES: ReadonlySet<string> = new Set(['webhook', 'pagerduty', 'alertmanager']);

export function createTracker(deps: TrackerDeps): Tracker {
  const { settings, publicUrl, timeZone, buffer, notify, now } = deps;
  const writer = randomUUID();
  const rows = new Map<string, StoredClusterState>();
  let alerts = new Map<string, Alert>();
  let hasLoaded = false;
  let startedAtMs = now();

  const contextOf = (silences: readonly Silence[]): Context => ({
    nowMs: now(),
    silences,
    settings,
    publicUrl,
    timeZone,
    isStateUnread: !hasLoaded,
    editEvidenceOf: deps.recentEdits?.evidenceOf,
  });
  const rowOf = (cluster: string, state: IncidentState): StoredClusterState => ({
    cluster,
    revision: 0,
    writer: '',
    state,
    duplicates: [],
  });
  const saveRow = (row: StoredClusterState): void => {
    rows.set(row.cluster, row);
    buffer.put([stateRecord(row, now())]);
  };
  const saveAlerts = (changed: readonly Alert[], open: IncidentState['alerts'] = []): void => {
    for (const alert of changed.map(publicAlert)) {
      alerts.set(alert.id, alert);
      const problems = open.find(({ id }) => id === alert.id)?.keys;
      buffer.put([alertRecord({ ...alert, ...(problems && { problems }) })]);
    }
  };

  const apply = (row: StoredClusterState, outcome: IncidentTransition, hasOtherChanges = false): void => {
    const next = { ...row, state: outcome.state };
    if (outcome.changed || hasOtherChanges) saveRow({ ...next, revision: row.revision + 1, writer });
    else rows.set(row.cluster, next);
    saveAlerts(outcome.alerts, outcome.state.alerts);
    buffer.put(outcome.incidents.filter(({ endedAtMs }) => endedAtMs !== null).flatMap(incidentRecords));
    // The messages of a maintenance run belong to no incident.
    for (const addressed of outcome.messages)
      notify({ ...addressed, ...(addressed.message.kind !== 'maintenance' && incidentOf(outcome)) });
  };
  const endDuplicate = (
    outcome: IncidentTransition,
    alertIds: string[],
    keptId: string | undefined,
  ): void => {
    const { alerts: changed, messages } = outcome;
    const listedOn = keptId === undefined ? incidentOf(outcome) : { incident: keptId };
    saveAlerts(changed.filter(({ id, endedAtMs }) => endedAtMs !== null && alertIds.includes(id)));
    for (const { channel, message } of messages) {
      const type = settings.channels.find(({ name }) => name === channel)?.type ?? '';
      const isAwaited = type !== 'webhook' || alertIds.includes(message.alert?.id ?? '');
      if (message.kind === 'ended' && STATEFUL_TYPES.has(type) && isAwaited)
        notify({ channel, message, ...listedOn });
    }
  };
  const advance = (
    row: StoredClusterState,
    run: (state: IncidentState) => IncidentTransition,
  ): IncidentTransition => {
    const stepped = row.duplicates.map(({ state, alertIds }) => ({ outcome: run(state), alertIds }));
    for (const { outcome, alertIds } of stepped) endDuplicate(outcome, alertIds, row.state.incident?.id);
    const duplicates = stepped.flatMap(({ outcome: { state }, alertIds }) =>
      state.incident === null ? [] : { state, alertIds },
    );
    const hasChanged = stepped.some(({ outcome }) => outcome.changed);
    const outcome = run(row.state);
    apply({ ...row, duplicates }, outcome, hasChanged);
    return outcome;
  };

  const merge = (stored: StoredClusterState): void => {
    const own = rows.get(stored.cluster);
    if (stored.writer === writer) return;
    if (own?.writer !== writer) {
      // Keep the state in memory if the row is the same, because it has the timers of unreported problems.
      const isSame = stored.revision > 0 && own?.revision === stored.revision && own.writer === stored.writer;
      if (!isSame) rows.set(stored.cluster, stored);
      return;
    }
    const merged = mergeStates(stored, own, hasLoaded);
    // Also write an unchanged row, to replace this process's state if that is still in the buffer.
    if (merged !== stored || buffer.buffered({ kinds: [STATE_KIND], id: own.cluster }).length > 0)
      saveRow(merged);
    else rows.set(stored.cluster, stored);
    const keptId = merged.state.incident?.id;
    for (const { state } of merged.duplicates)
      if (keptId !== undefined && state.incident !== null && state.incident.id !== keptId)
        deps.onDuplicate(state.incident.id, keptId);
  };
  /** Builds states for the open alerts whose state is missing or unreadable. */
  const adoptedRows = (stored: Pick<CurrentRecords, 'states' | 'alerts'>): StoredClusterState[] => {
    const known = new Set(stored.states.map(({ cluster }) => cluster));
    const orphans = stored.alerts.filter(({ id, cluster, endedAtMs }) => {
      const isOwn = rows.get(cluster)?.writer === writer;
      return endedAtMs === null && !known.has(cluster) && !(isOwn && (hasLoaded || alerts.has(id)));
    });
    return [...Map.groupBy(orphans, ({ cluster }) => cluster)].map(([cluster, open]) =>
      rowOf(cluster, adoptAlerts(cluster, open, now())),
    );
  };
  /** Moves the open incidents along with the clock, so that its jump is not part of their duration. */
  const redate = (byMs: number): void => {
    const move = afterJump(startedAtMs, byMs, now());
    startedAtMs += byMs;
    for (const row of [...rows.values()].filter((each) => each.writer === writer))
      saveRow({ ...withMovedTimes(row, move), revision: row.revision + 1 });
  };
  const allStates = (): IncidentState[] =>
    [...rows.values()].flatMap(({ state, duplicates }) => [state, ...duplicates.map((each) => each.state)]);

  return {
    load(stored) {
      const all = [...stored.states, ...adoptedRows(stored)];
      for (const [cluster, row] of rows)
        if (row.writer === '' && row.state.incident !== null) rows.delete(cluster);
      for (const row of all) merge(row);
      alerts = new Map(stored.alerts.map((alert) => [alert.id, publicAlert(alert)]));
      hasLoaded = true;
    },
    evaluate(snapshots, silences) {
      const jumpMs = deps.clockJumpMs?.() ?? 0;
      // The snapshots may not have been corrected yet.
      if (jumpMs !== 0) return redate(jumpMs);
      const context = contextOf(silences);
      for (const [cluster, snapshot] of snapshots) {
        const row = rows.get(cluster) ?? rowOf(cluster, initialState(cluster));
        const isAdopted = row.revision === 0 && row.state.incident !== null;
        const outcome = advance(isAdopted ? claim(row) : row, (state) => step(state, snapshot, context));
        deps.logDecisions?.(snapshot, outcome);
        deps.recentEdits?.prepare(cluster, outcome.state.problems);
      }
      for (const row of [...rows.values()])
        if (!snapshots.has(row.cluster) && (row.state.incident !== null || row.duplicates.length > 0))
          advance(row, (state) => closeIncident(state, context));
      if (alerts.size > 2 * MAX_RESOLVED_ALERTS)
        alerts = new Map(listAlerts().map((each) => [each.id, each]));
    },
    acknowledge({ incident, by, comment }, snapshots, silences) {
      const row = [...rows.values()].find(({ state }) => state.incident?.id === incident);
      if (row !== undefined)
        apply(row, acknowledge(row.state, { by, comment }, snapshots.get(row.cluster), contextOf(silences)));
      return row !== undefined;
    },
    rename(renames) {
      for (const row of [...rows.values()].filter(({ state }) => state.incident !== null)) {
        const duplicates = row.duplicates.map((each) => ({
          ...each,
          state: renameInState(each.state, renames),
        }));
        saveRow({
          ...row,
          revision: row.revision + 1,
          writer,
          state: renameInState(row.state, renames),
          duplicates,
        });
      }
    },
    openIncidents: () => [...rows.values()].flatMap(({ state }) => state.incident ?? []),
    stateOf: (id) => [...rows.values()].find(({ state }) => state.incident?.id === id)?.state,
    isOpen: (id) =>
      allStates().some((state) => state.incident?.id === id || state.alerts.some((alert) => alert.id === id)),
    alerts: listAlerts,
  };

  /** Stores an adopted state, so that its incident can be read like any other. */
  function claim(row: StoredClusterState): StoredClusterState {
    const claimed = { ...row, revision: 1, writer };
    saveRow(claimed);
    return claimed;
  }
  function listAlerts(): Alert[] {
    let resolved = 0;
    return [...alerts.values()]
      .toSorted((a, b) => b.beganAtMs - a.beganAtMs)
      .filter(
        ({ endedAtMs }) =>
          endedAtMs === null || (now() - endedAtMs < ALERT_RETENTION_MS && ++resolved <= MAX_RESOLVED_ALERTS),
      );
  }
}

function incidentOf({ state, incidents }: IncidentTransition): Pick<StoredMessage, 'incident'> {
  const incident = state.incident ?? incidents[0];
  return incident === undefined ? {} : { incident: incident.id };
}

const publicAlert = ({ id, cluster, level, members, text, beganAtMs, endedAtMs }: Alert): Alert => ({
  id,
  cluster,
  level,
  members,
  text,
  beganAtMs,
  endedAtMs,
});
