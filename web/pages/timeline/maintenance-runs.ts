/** Shows each rolling maintenance run as one timeline event, in place of its evacuations and restores. */
import { describeAction, memberOfAction } from '~domain/activity/action.ts';
import {
  actionOfRun,
  endedRunOf,
  isFoldedInto,
  isWholeRun,
} from '~domain/maintenance/maintenance-history.ts';
import { isMaintenanceFailure } from '~domain/maintenance/maintenance.ts';
import { maintenanceOf } from '~domain/activity/operation.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { Operation } from '~wire/operation.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';
import type { EventSources } from './event-sources.ts';

const toSpan = (id: string, atMs: number, endMs: number | null, text: string, needsAttention: boolean) =>
  createTimelineEvent({
    key: `run-${id}`,
    kind: 'operations',
    atMs,
    endMs,
    text,
    shape: needsAttention ? 'attention' : null,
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

/**
 * Returns the runs as events, and the sources without the entries that those events replace. History stores a
 * run at its end, so `runs` supplies the ones that extend past the loaded range.
 */
export function foldRuns(sources: EventSources): { spans: TimelineEvent[]; rest: EventSources } {
  const { changes, occurrences, live, runs = [] } = sources;
  const recorded = occurrences.filter((each) => each.kind === 'action');
  const spans = [
    ...runs.map(fromRun),
    ...recorded
      .filter(({ action }) => isWholeRun(action))
      .map(({ action, atMs }) => fromAction(action, atMs)),
  ];
  if (spans.length === 0) return { spans, rest: sources };
  const ids = new Set(spans.flatMap(({ maintenanceRun }) => maintenanceRun ?? []));
  const folded = [
    ...recorded.map(({ action, atMs, member }) => ({ ...action, endedAtMs: atMs, member })),
    ...(live?.actions ?? []).map((action) => ({ ...action, member: memberOfAction(action.action) })),
  ].filter((action) => isFoldedInto(ids, action));
  const byMember = Map.groupBy(folded, ({ member }) => member);
  const isDuringAction = (member: string | null, atMs: number): boolean =>
    (byMember.get(member) ?? []).some(
      ({ startedAtMs, endedAtMs }) =>
        atMs >= startedAtMs - MARGIN_MS && atMs <= (endedAtMs ?? Infinity) + MARGIN_MS,
    );
  const keepsChange = (change: RecordedChange): boolean =>
    change.kind !== 'maintenance' ||
    isMaintenanceFailure(change) ||
    !isDuringAction(change.member, change.atMs);
  const keepsOperation = (operation: Operation): boolean =>
    maintenanceOf(operation) === null ||
    operation.status_code >= FIRST_ERROR_CODE ||
    !isDuringAction(operation.location, operation.createdAtMs ?? 0);
  const rest = {
    ...sources,
    changes: changes.filter(keepsChange),
    occurrences: occurrences.filter((each) =>
      each.kind === 'action'
        ? !isWholeRun(each.action) && !isFoldedInto(ids, each.action)
        : each.kind !== 'operation' || keepsOperation(each.operation),
    ),
    live: live && {
      ...live,
      changes: live.changes.filter(keepsChange),
      operations: live.operations.filter(keepsOperation),
      actions: (live.actions ?? []).filter((action) => !isFoldedInto(ids, action)),
    },
  };
  return { spans, rest };
}
