/**
 * Detects an evacuation or restore from three sources: an action started in Rollcall, the server's operation,
 * and the member status on Incus 7.
 */

import { shortFingerprint } from '#core/domain/access/trust.ts';
import { type MaintenanceKind, isFinal, maintenanceOf } from '#core/domain/activity/operation.ts';
import { isFingerprint } from '#core/domain/activity/operator.ts';
import { isInService } from '#core/domain/members/member-status.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import type { Server } from '#core/domain/server-behavior.ts';
import type { ActionRun } from '#core/wire/action.ts';
import type { Maintenance } from '#core/wire/maintenance.ts';
import type { Operation } from '#core/wire/operation.ts';
import type { Member } from '#core/wire/snapshot.ts';

/** An evacuation or restore as reported by one source. `id` is unique among all sources. */
export type MaintenanceReport = Omit<Maintenance, 'progress'> & {
  member: string;
  /** Set while the server may still reject the request of an action. */
  isPending?: boolean;
};

const SUCCESS = 200;

export function reportOfOperation(operation: Operation, nowMs: number): MaintenanceReport | null {
  const target = maintenanceOf(operation);
  if (target === null) return null;
  const { id, status, status_code: code, err, requestor, createdAtMs, updatedAtMs } = operation;
  const state = !isFinal(operation) ? 'running' : code === SUCCESS ? 'done' : 'failed';
  return {
    ...target,
    id,
    state,
    operation: id,
    by:
      operation.requestorName ??
      (requestor && isFingerprint(requestor) ? shortFingerprint(requestor) : requestor),
    startedAtMs: createdAtMs ?? nowMs,
    endedAtMs: state === 'running' ? null : updatedAtMs,
    error: state === 'failed' ? err || status : null,
  };
}

export function reportOfRun(run: ActionRun): MaintenanceReport | null {
  const { id, action, state, operation, by, startedAtMs, endedAtMs, message } = run;
  if (action.kind !== 'evacuate' && action.kind !== 'restore') return null;
  // The server has rejected the request, so nothing happened to the member.
  if (state === 'failed' && operation === null) return null;
  const error = state === 'failed' ? message : null;
  return {
    member: action.member,
    kind: action.kind,
    id,
    state,
    operation,
    // Without a login, the server's reports would name Rollcall's own certificate.
    by: by ?? 'an operator',
    startedAtMs,
    endedAtMs,
    error,
    isPending: state === 'running' && operation === null,
  };
}

const TRANSITIONAL_STATUSES: ReadonlyMap<string, MaintenanceKind> = new Map([
  ['Evacuating', 'evacuate'],
  ['Restoring', 'restore'],
]);

export function reportOfStatus({ server_name, status, statusSince }: Member): MaintenanceReport | null {
  const kind = TRANSITIONAL_STATUSES.get(status);
  if (kind === undefined) return null;
  return {
    member: server_name,
    kind,
    id: `${status}-${statusSince.atMs}`,
    state: 'running',
    operation: null,
    by: null,
    startedAtMs: statusSince.atMs,
    endedAtMs: null,
    error: null,
  };
}

/**
 * A server with the statuses Evacuating and Restoring returns to the previous one if the work fails, except for those
 * that put a member in service after a failed restore.
 */
export function resultOfStatus(
  kind: MaintenanceKind,
  { status }: Member,
  { product, serverVersion }: Server,
): Maintenance['state'] {
  if (status === 'Evacuated') return kind === 'evacuate' ? 'done' : 'failed';
  if (!isInService(status)) return 'unknown';
  if (kind === 'evacuate') return 'failed';
  const { statusAfterFailedRestore } = rulesFor({ product: product ?? 'lxd', version: serverVersion ?? '' });
  return statusAfterFailedRestore === 'Online' ? 'unknown' : 'done';
}
