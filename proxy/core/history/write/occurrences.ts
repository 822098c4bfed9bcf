/**
 * Extracts history events from a view update: lifecycle events, and operations and actions that have ended.
 */

import { memberOfAction, partsOfAction } from '#core/domain/activity/action.ts';
import { MAX_OPERATIONS } from '#core/domain/activity/limits.ts';
import { isFinal } from '#core/domain/activity/operation.ts';
import { actionOfRun } from '#core/domain/maintenance/maintenance-history.ts';
import type { Delta } from '#core/wire/delta.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { NewOccurrence } from '../store.ts';

const MEMBER_PATH = '/1.0/cluster/members/';

/** Returns the member that the event is about, or else the member on which it occurred. */
function memberOf({ source, subject, location }: LifecycleEvent): string | null {
  return source.startsWith(MEMBER_PATH) && subject !== '' ? subject : location;
}

export const lifecycleOccurrences = ({ events }: Pick<Delta, 'events'>): NewOccurrence[] =>
  events.toReversed().map(({ id: _id, ...event }) => ({
    kind: 'lifecycle',
    atMs: event.atMs,
    member: memberOf(event),
    event,
  }));

/** The operations that are counted instead of listed. */
export type OperationCounts = {
  /** Whether an operation has left the list because it was counted. */
  takeWithdrawal(id: string): boolean;
  /** Returns one operation for each count that is complete at `nowMs`. */
  takeCounts(nowMs: number): Operation[];
};

export type OperationTracker = {
  /** Marks operations whose end was stored before the last restart, because LXD may still list them. */
  recorded(ids: readonly string[]): void;
  /**
   * Returns the operations that have ended since the previous list. An operation that disappeared is returned
   * in its last known state.
   */
  ended(list: readonly Operation[], nowMs: number): NewOccurrence[];
  /** Returns the counts that are complete at `dueMs`. */
  counted(dueMs: number, nowMs: number): NewOccurrence[];
};

export function createOperationTracker(counts?: OperationCounts): OperationTracker {
  let running = new Map<string, Operation>();
  let final = new Set<string>();
  const earlier = new Set<string>();
  return {
    recorded(ids) {
      for (const id of ids) earlier.add(id);
    },
    ended(list, nowMs) {
      const currentIds = new Set(list.map(({ id }) => id));
      const ended = list.filter(
        (operation) => isFinal(operation) && !final.has(operation.id) && !earlier.has(operation.id),
      );
      // The list may be truncated, so a missing operation may still be running.
      const gone =
        list.length >= MAX_OPERATIONS ? [] : [...running.values()].filter(({ id }) => !currentIds.has(id));
      running = new Map(
        list.filter((operation) => !isFinal(operation)).map((operation) => [operation.id, operation]),
      );
      final = new Set(list.filter(isFinal).map(({ id }) => id));
      return [
        ...ended.map((operation) => occurrence(operation, operation.updatedAtMs ?? nowMs)),
        ...gone
          .filter(({ id }) => !counts?.takeWithdrawal(id))
          .map((operation) => occurrence(operation, nowMs)),
      ];
    },
    counted: (dueMs, nowMs) =>
      (counts?.takeCounts(dueMs) ?? []).map((operation) =>
        occurrence(operation, operation.updatedAtMs ?? nowMs),
      ),
  };
}

/**
 * The returned function emits one event for each action and maintenance run that has ended. It adds the ID to
 * `recorded`, because they stay in the snapshot for up to a day.
 */
export function createActionTracker(
  recorded: Set<string>,
): (snapshot: Pick<ClusterSnapshot, 'actions' | 'endedMaintenanceRun'>) => NewOccurrence[] {
  return ({ actions: runs = [], endedMaintenanceRun: whole }) => {
    const finished = runs.flatMap(({ state, endedAtMs, ...run }) =>
      state === 'running' || endedAtMs === null ? [] : [{ ...run, state, endedAtMs }],
    );
    const ended = finished.filter(({ id }) => !recorded.has(id));
    for (const { id } of ended) recorded.add(id);
    const events = ended.map(
      ({
        id,
        action,
        by,
        startedAtMs,
        endedAtMs,
        state,
        message,
        instances,
        stopped,
        maintenanceRun,
      }): NewOccurrence => ({
        kind: 'action',
        atMs: endedAtMs,
        member: memberOfAction(action),
        action: {
          ...{ id, ...partsOfAction(action), by, startedAtMs, state, message, instances },
          ...(stopped.length > 0 && { stopped }),
          ...(maintenanceRun !== undefined && { maintenanceRun }),
        },
      }),
    );
    if (whole === undefined || recorded.has(whole.id)) return events;
    recorded.add(whole.id);
    return [...events, { kind: 'action', atMs: whole.endedAtMs, member: null, action: actionOfRun(whole) }];
  };
}

const occurrence = (operation: Operation, atMs: number): NewOccurrence => ({
  kind: 'operation',
  atMs,
  member: operation.location === '' ? null : operation.location,
  operation,
});
