/**
 * Finds a member's recent evacuations and restores in Rollcall's action history and in the cluster's
 * operations.
 */

import { type MaintenanceKind, maintenanceOf } from '~domain/activity/operation.ts';
import type { Action, ActionRun } from '~wire/action.ts';
import type { Operation } from '~wire/operation.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';

type MaintenanceAction = Extract<Action, { kind: 'evacuate' | 'restore' | 'move-back' }>;
export type EvacuationMode = Extract<Action, { kind: 'evacuate' }>['mode'];

export const isMaintenance = (action: Action): action is MaintenanceAction =>
  action.kind === 'evacuate' || action.kind === 'restore' || action.kind === 'move-back';

const STATUS_FAILURE = 400;

export const maintenanceOperations = (
  member: string,
  { operations }: ClusterSnapshot,
): { kind: MaintenanceKind; operation: Operation }[] =>
  operations.flatMap((operation) => {
    const maintenance = maintenanceOf(operation);
    return maintenance?.member === member ? [{ kind: maintenance.kind, operation }] : [];
  });

export type MaintenanceAttempt = {
  kind: MaintenanceAction['kind'];
  /** True if the attempt failed, was canceled or has an unknown result. */
  unsuccessful: boolean;
  /** The Rollcall action that started the attempt, or null if it was started outside Rollcall. */
  run: ActionRun | null;
};

export function lastMaintenance(member: string, snapshot: ClusterSnapshot): MaintenanceAttempt | null {
  const [latestRun] = (snapshot.actions ?? [])
    // Skip failed actions that have no operation: the server rejected the request, so the member did not
    // change.
    .filter(({ state, operation }) => state !== 'failed' || operation !== null)
    .flatMap((run) =>
      isMaintenance(run.action) && run.action.member === member ? [{ run, kind: run.action.kind }] : [],
    )
    .toSorted((a, b) => b.run.startedAtMs - a.run.startedAtMs);
  // One action can create several operations, so only operations created after the action ended count as
  // separate attempts.
  const runEndedAtMs = latestRun === undefined ? -Infinity : (latestRun.run.endedAtMs ?? Infinity);
  const [later] = maintenanceOperations(member, snapshot)
    .filter(
      ({ operation }) =>
        operation.id !== latestRun?.run.operation && (operation.createdAtMs ?? 0) > runEndedAtMs,
    )
    .toSorted((a, b) => (b.operation.createdAtMs ?? 0) - (a.operation.createdAtMs ?? 0));
  if (later !== undefined)
    return { kind: later.kind, unsuccessful: later.operation.status_code >= STATUS_FAILURE, run: null };
  if (latestRun === undefined) return null;
  return {
    ...latestRun,
    unsuccessful: latestRun.run.state === 'failed' || latestRun.run.state === 'unknown',
  };
}
