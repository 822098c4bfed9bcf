/** Operations, and actions of operators, as stretches of time: from when they were asked for until they ended. Pure. */
import { type ToldAction, describeAction, memberOfAction, partsOfAction } from '~domain/action.ts';
import type { ActionRun } from '~wire/action.ts';
import type { Occurrence } from '~wire/occurrence.ts';
import type { Operation } from '~wire/operation.ts';
import { isFinal } from '~domain/operation.ts';
import { subjectLabels } from '../../lib/progress.ts';
import { type Happening, happening } from './happening.ts';

const FAILURE = 400;
const SUCCESS = 200;

/** Those that ended, by the record, and those of now: the latest word on each is what counts. */
export function operationSpans(
  occurrences: readonly Occurrence[],
  present: readonly Operation[],
): Happening[] {
  const told = occurrences.flatMap((occurrence) =>
    occurrence.kind === 'operation' ? [toSpan(occurrence.operation, occurrence.atMs, occurrence.member)] : [],
  );
  const now = present.map((operation) =>
    toSpan(
      operation,
      isFinal(operation) ? (operation.updatedAtMs ?? operation.createdAtMs) : null,
      operation.location === '' ? null : operation.location,
    ),
  );
  return [...now, ...told].filter((span) => span !== null);
}

/** `endMs` null: it is under way. Null: nobody says when it was. */
function toSpan(operation: Operation, endMs: number | null, member: string | null): Happening | null {
  const atMs = operation.createdAtMs ?? endMs;
  if (atMs === null) return null;
  const { id, requestor, status_code: code } = operation;
  return happening({
    key: `operation-${id}`,
    kind: 'operations',
    atMs,
    endMs: endMs === null ? null : Math.max(endMs, atMs),
    member,
    text: words(operation),
    by: requestor,
    shape: code === FAILURE ? 'offline' : code > SUCCESS ? 'attention' : null,
  });
}

/** `Creating instance web-1: Failure, no space left`. How it went is said where it did not go well. */
function words(operation: Operation): string {
  const { description, status, status_code: code, err } = operation;
  const what = [description, ...subjectLabels(operation)].join(' ');
  if (code < SUCCESS) return `${what} (under way)`;
  return code === SUCCESS ? what : `${what}: ${[status, err].filter((part) => part !== '').join(', ')}`;
}

/** What operators had the cluster do, by the record, and what they have it do now. */
export function actionSpans(occurrences: readonly Occurrence[], present: readonly ActionRun[]): Happening[] {
  const told = occurrences.flatMap((occurrence) =>
    occurrence.kind === 'action' ? [toActionSpan(occurrence.action, occurrence.atMs, occurrence.member)] : [],
  );
  const now = present.map((run) =>
    toActionSpan({ ...run, ...partsOfAction(run.action) }, run.endedAtMs, memberOfAction(run.action)),
  );
  return [...now, ...told];
}

type TimedAction = ToldAction & Pick<ActionRun, 'id' | 'startedAtMs' | 'message'>;

function toActionSpan(action: TimedAction, endMs: number | null, member: string | null): Happening {
  const { id, startedAtMs, state, message } = action;
  return happening({
    key: `action-${id}`,
    kind: 'operations',
    atMs: startedAtMs,
    endMs,
    member,
    // By whom is the first word of the sentence.
    text: [describeAction(action), message].filter((part) => part !== null).join(': '),
    shape: state === 'failed' ? 'offline' : state === 'unknown' ? 'attention' : null,
  });
}
