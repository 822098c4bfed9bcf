/** Shows each rolling maintenance run as one timeline event, in place of the routine events that it caused. */

import { describeAction, memberOfAction } from '~domain/activity/action.ts';
import { maintenanceOf } from '~domain/activity/operation.ts';
import {
  actionOfRun,
  endedRunOf,
  isFoldedInto,
  isWholeRun,
} from '~domain/maintenance/maintenance-history.ts';
import type { ActivityRow } from '~wire/activity.ts';
import type { RecordedChange } from '~wire/change.ts';
import type { MaintenanceRun } from '~wire/maintenance-run.ts';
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
const STEPS: ReadonlySet<string> = new Set([
  'cluster-member-evacuated',
  'cluster-member-restored',
  'maintenance-started',
  'reboot',
  'daemon-restart',
]);

/**
 * Returns the runs as events, and the sources without the entries that those events replace. History stores a
 * run at its end, so `runs` supplies the ones that extend past the loaded range.
 */
export function foldRuns(
  sources: EventSources,
  isExpanded: boolean,
): { spans: TimelineEvent[]; rest: EventSources } {
  const { entries, changes, occurrences, live, runs = [] } = sources;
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
  const keepsChange = ({ kind, member, atMs }: RecordedChange): boolean =>
    kind !== 'message' || !isInTurn(member, atMs);
  const keepsEntry = ({ action, subjects, maintenanceOf: cause, result, atMs }: ActivityRow): boolean => {
    const member = STEPS.has(action) ? subjects[0] : cause;
    return result !== 'done' || member === undefined || !isInTurn(member, atMs);
  };
  const rest = {
    ...sources,
    entries: entries.filter(keepsEntry),
    changes: changes.filter(keepsChange),
    live: live && {
      ...live,
      changes: live.changes.filter(keepsChange),
      operations: live.operations.filter(
        (each) => maintenanceOf(each) === null || !isInTurn(each.location, each.createdAtMs ?? 0),
      ),
      actions: (live.actions ?? []).filter((action) => !isFoldedInto(ids, action)),
    },
  };
  return { spans, rest };
}
