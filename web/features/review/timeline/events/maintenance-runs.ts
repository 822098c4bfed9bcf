/** Shows each rolling maintenance run as one timeline event, in place of the routine events that it caused. */

import { describeAction, memberOfAction } from '~domain/activity/action.ts';
import { maintenanceOf } from '~domain/activity/operation.ts';
import {
  actionOfRun,
  endedRunOf,
  isFoldedInto,
  isWholeRun,
} from '~domain/maintenance/maintenance-history.ts';
import { isMaintenanceFailure } from '~domain/maintenance/maintenance.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { LifecycleEvent } from '~wire/event.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import type { Operation } from '~wire/operation.ts';
import type { EventSources } from './event-sources.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';

const toSpan = (id: string, atMs: number, endMs: number | null, text: string, needsAttention: boolean) =>
  createTimelineEvent({
    key: `run-${id}`,
    kind: 'operations',
    atMs,
    endMs,
    text,
    shape: needsAttention ? 'attention' : 'evacuated',
    maintenanceRun: id,
  });

const fromAction = (action: ReturnType<typeof actionOfRun>, endMs: number): TimelineEvent =>
  toSpan(action.id, action.startedAtMs, endMs, describeAction(action), action.state !== 'done');

function fromRun(run: MaintenanceRun): TimelineEvent {
  const ended = endedRunOf(run);
  if (ended !== null) return fromAction(actionOfRun(ended), ended.endedAtMs);
  const { id, by, startedAtMs, members, current, pause } = run;
  const position = members.findIndex(({ name }) => name === current) + 1;
  const what = `rolling maintenance (${current}, ${position} of ${members.length}${pause === null ? '' : ', paused'})`;
  const text = describeAction({ verb: 'run', what, by, state: 'running' });
  return toSpan(id, startedAtMs, null, text, pause !== null && pause.kind !== 'operator');
}

/** Polling notices an evacuation a little after its action, and the server has its own clock. */
const MARGIN_MS = 30_000;
const FIRST_ERROR_CODE = 400;
const ROUTINE_CHANGES: ReadonlySet<string> = new Set(['maintenance', 'message', 'reboot', 'daemon-restart']);
const MEMBER_EVENTS: ReadonlySet<string> = new Set(['cluster-member-evacuated', 'cluster-member-restored']);

/**
 * Returns the runs as events, and the sources without the entries that those events replace. History stores a
 * run at its end, so `runs` supplies the ones that extend past the loaded range.
 */
export function foldRuns(
  sources: EventSources,
  isExpanded: boolean,
): { spans: TimelineEvent[]; rest: EventSources } {
  const { changes, occurrences, live, runs = [] } = sources;
  const recorded = occurrences.filter((each) => each.kind === 'action');
  const spans = [
    ...runs.map(fromRun),
    ...recorded
      .filter(({ action }) => isWholeRun(action))
      .map(({ action, atMs }) => fromAction(action, atMs)),
  ];
  if (spans.length === 0) return { spans, rest: sources };
  const ids = new Set(isExpanded ? [] : spans.flatMap(({ maintenanceRun }) => maintenanceRun ?? []));
  const folded = [
    ...recorded.map(({ action, atMs, member }) => ({ ...action, endedAtMs: atMs, member })),
    ...(live?.actions ?? []).map((action) => ({ ...action, member: memberOfAction(action.action) })),
  ].filter((action) => isFoldedInto(ids, action));
  // A member's turn lasts from its evacuation to the end of its restore.
  const turns = [...Map.groupBy(folded, (each) => `${each.maintenanceRun} ${each.member}`).values()].map(
    (actions) => ({
      member: actions[0]?.member,
      fromMs: Math.min(...actions.map(({ startedAtMs }) => startedAtMs)) - MARGIN_MS,
      toMs: Math.max(...actions.map(({ endedAtMs }) => endedAtMs ?? Infinity)) + MARGIN_MS,
    }),
  );
  const isInTurn = (member: string | null, atMs: number): boolean =>
    turns.some((turn) => turn.member === member && atMs >= turn.fromMs && atMs <= turn.toMs);
  const keepsChange = (change: RecordedChange): boolean =>
    !ROUTINE_CHANGES.has(change.kind) ||
    isMaintenanceFailure(change) ||
    !isInTurn(change.member, change.atMs);
  const keepsEvent = (event: LifecycleEvent): boolean => {
    const member = MEMBER_EVENTS.has(event.action) ? event.subject : event.maintenanceOf;
    return member === undefined || !isInTurn(member, event.atMs);
  };
  const caused = Map.groupBy(
    [
      ...(live?.events ?? []),
      ...occurrences.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
    ].filter((event) => !keepsEvent(event)),
    ({ project, subject }) => `${project} /1.0/instances/${subject}`,
  );
  const keepsOperation = (operation: Operation): boolean => {
    const {
      status_code: code,
      location,
      subjects,
      project = 'default',
      createdAtMs,
      updatedAtMs,
    } = operation;
    if (code >= FIRST_ERROR_CODE || createdAtMs === null) return true;
    if (maintenanceOf(operation) !== null) return !isInTurn(location, createdAtMs);
    return !subjects
      .flatMap((path) => caused.get(`${project} ${path}`) ?? [])
      .some(({ atMs }) => atMs >= createdAtMs && atMs <= (updatedAtMs ?? createdAtMs) + MARGIN_MS);
  };
  const rest = {
    ...sources,
    changes: changes.filter(keepsChange),
    occurrences: occurrences.filter((each) => {
      if (each.kind === 'action') return !isWholeRun(each.action) && !isFoldedInto(ids, each.action);
      if (each.kind === 'lifecycle') return keepsEvent(each.event);
      return each.kind !== 'operation' || keepsOperation(each.operation);
    }),
    live: live && {
      ...live,
      changes: live.changes.filter(keepsChange),
      events: live.events.filter(keepsEvent),
      operations: live.operations.filter(keepsOperation),
      actions: (live.actions ?? []).filter((action) => !isFoldedInto(ids, action)),
    },
  };
  return { spans, rest };
}
