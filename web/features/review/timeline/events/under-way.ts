/** Converts running operations and actions to timeline events. Each becomes an entry when it ends. */

import { describeAction, memberOfAction, partsOfAction } from '~domain/activity/action.ts';
import { isFinal } from '~domain/activity/operation.ts';
import { actorOfOperation } from '~domain/activity/operator.ts';
import type { ActionRun } from '~wire/action.ts';
import type { Operation } from '~wire/operation.ts';
import { subjectLabels } from '#web/lib/activity/progress.ts';
import { type TimelineEvent, createTimelineEvent } from './timeline-event.ts';

export const operationSpans = (operations: readonly Operation[]): TimelineEvent[] =>
  operations.flatMap((operation) => {
    const { id, createdAtMs, location, description } = operation;
    if (createdAtMs === null || isFinal(operation)) return [];
    return createTimelineEvent({
      key: `operation-${id}`,
      kind: 'operations',
      atMs: createdAtMs,
      endMs: null,
      member: location || null,
      text: [description, ...subjectLabels(operation), '(in progress)'].join(' '),
      by: actorOfOperation(operation),
    });
  });

export const actionSpans = (runs: readonly ActionRun[]): TimelineEvent[] =>
  runs
    .filter(({ endedAtMs }) => endedAtMs === null)
    .map((run) =>
      createTimelineEvent({
        key: `action-${run.id}`,
        kind: 'operations',
        atMs: run.startedAtMs,
        endMs: null,
        member: memberOfAction(run.action),
        text: describeAction({ ...run, ...partsOfAction(run.action) }),
      }),
    );
