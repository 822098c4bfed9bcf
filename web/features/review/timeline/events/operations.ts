/** Converts operations and operator actions to timeline events that span from request to completion. */

import {
  type DescribedAction,
  describeAction,
  memberOfAction,
  partsOfAction,
} from '~domain/activity/action.ts';
import { actionOfOperation } from '~domain/activity/entries/operation-actions.ts';
import { describeRepeats, isFinal } from '~domain/activity/operation.ts';
import { actorOf, actorOfOperation } from '~domain/activity/operator.ts';
import { EVENT_LAG_MS } from '~domain/edits/edit-events.ts';
import { STOP_EVENTS } from '~domain/instances/instance-events.ts';
import { hasSucceeded, instanceNamesOf } from '~domain/instances/instance-requests.ts';
import type { ActionRun } from '~wire/action.ts';
import type { LifecycleEvent } from '~wire/event.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { Operation } from '~wire/operation.ts';
import { subjectLabels } from '#web/lib/activity/progress.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';

const FAILURE = 400;
const SUCCESS = 200;

/**
 * Combines live and recorded operations. Recorded ones come last, so they win when the caller deduplicates by
 * key.
 */
export function operationSpans(
  occurrences: readonly Occurrence[],
  live: readonly Operation[],
  events: readonly LifecycleEvent[] = [],
): TimelineEvent[] {
  const byInstance = Map.groupBy(
    events,
    ({ project, source }) => `${project ?? 'default'} ${source.split('/')[3]}`,
  );
  const spanOf = (
    operation: Operation,
    endMs: number | null,
    member: string | null,
  ): TimelineEvent | null => {
    const span = toSpan(operation, endMs, member);
    if (span === null || endMs === null || !hasSucceeded(operation)) return span;
    const [[name], action] = [instanceNamesOf(operation), actionOfOperation(operation.description)];
    const isRepetition = (byInstance.get(`${operation.project ?? 'default'} ${name}`) ?? []).some(
      (each) =>
        actorOf(each) === span.by &&
        each.atMs >= span.atMs &&
        each.atMs <= endMs + EVENT_LAG_MS &&
        // The stop and the start around a rebuild do not report it.
        (action === null ||
          action === each.action ||
          (STOP_EVENTS.has(action) && STOP_EVENTS.has(each.action))),
    );
    return isRepetition ? { ...span, isRepetition } : span;
  };
  const recorded = occurrences.flatMap((occurrence) =>
    occurrence.kind === 'operation' ? [spanOf(occurrence.operation, occurrence.atMs, occurrence.member)] : [],
  );
  const current = live.map((operation) =>
    spanOf(
      operation,
      isFinal(operation) ? (operation.updatedAtMs ?? operation.createdAtMs) : null,
      operation.location === '' ? null : operation.location,
    ),
  );
  return [...current, ...recorded].filter((span) => span !== null);
}

/** `endMs` is null for a running operation. Returns null if the operation has no timestamp. */
function toSpan(operation: Operation, endMs: number | null, member: string | null): TimelineEvent | null {
  const atMs = operation.createdAtMs ?? endMs;
  if (atMs === null) return null;
  const { id, status_code: code } = operation;
  return createTimelineEvent({
    key: `operation-${id}`,
    kind: 'operations',
    atMs,
    endMs: endMs === null ? null : Math.max(endMs, atMs),
    member,
    text: describeOperation(operation),
    by: actorOfOperation(operation),
    shape: code === FAILURE ? 'offline' : code > SUCCESS ? 'attention' : null,
  });
}

/** Includes the outcome unless the operation succeeded: `Creating instance web-1: Failure, no space left`. */
function describeOperation(operation: Operation): string {
  const { description, status, status_code: code, err } = operation;
  const summary = [description, ...subjectLabels(operation)].join(' ');
  if (code < SUCCESS) return `${summary} (in progress)`;
  const repeats = describeRepeats(operation);
  if (repeats !== null) return `${summary} (${repeats})`;
  return code === SUCCESS ? summary : `${summary}: ${[status, err].filter((part) => part !== '').join(', ')}`;
}

/** Combines live and recorded operator actions. */
export function actionSpans(occurrences: readonly Occurrence[], live: readonly ActionRun[]): TimelineEvent[] {
  const recorded = occurrences.flatMap((occurrence) =>
    occurrence.kind === 'action' ? [toActionSpan(occurrence.action, occurrence.atMs, occurrence.member)] : [],
  );
  const current = live.map((run) =>
    toActionSpan({ ...run, ...partsOfAction(run.action) }, run.endedAtMs, memberOfAction(run.action)),
  );
  return [...current, ...recorded];
}

type TimedAction = DescribedAction & Pick<ActionRun, 'id' | 'startedAtMs' | 'message'>;

function toActionSpan(action: TimedAction, endMs: number | null, member: string | null): TimelineEvent {
  const { id, startedAtMs, state, message } = action;
  return createTimelineEvent({
    key: `action-${id}`,
    kind: 'operations',
    atMs: startedAtMs,
    endMs,
    member,
    // `by` is omitted because the description starts with the user's name.
    text: [describeAction(action), message].filter((part) => part !== null).join(': '),
    shape: state === 'failed' ? 'offline' : state === 'unknown' ? 'attention' : null,
  });
}
