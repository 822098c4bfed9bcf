/** Reconstructs the operation list at a past time from the operations that ended around it. */

import { MAX_OPERATIONS } from '#core/domain/activity/limits.ts';
import { compareOperations, isFinal } from '#core/domain/activity/operation.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { Operation } from '#core/wire/operation.ts';

/** How long a finished operation stays listed. Matches the live dashboard. */
const ENDED_VISIBLE_MS = 30_000;
const FAILED_VISIBLE_MS = 5 * 60_000;

export type NearbyOperations = {
  /** Operations that had ended by the requested time. */
  before: readonly Occurrence[];
  /** Operations that ended after the requested time. */
  after: readonly Occurrence[];
  now: readonly Operation[];
};

/** Returns the operation as it was while running. Progress is not stored. */
const asRunning = (operation: Operation): Operation => ({
  ...operation,
  status: 'Running',
  status_code: 103,
  err: '',
  updatedAtMs: null,
  progress: null,
});

export function reconstructOperations({ before, after, now }: NearbyOperations, atMs: number): Operation[] {
  const ended = before.flatMap((occurrence) => {
    if (occurrence.kind !== 'operation' || !isFinal(occurrence.operation)) return [];
    const visibleMs = occurrence.operation.status_code === 400 ? FAILED_VISIBLE_MS : ENDED_VISIBLE_MS;
    return atMs - occurrence.atMs <= visibleMs ? [occurrence.operation] : [];
  });
  const inProgress = [
    ...after.flatMap((occurrence) => (occurrence.kind === 'operation' ? [occurrence.operation] : [])),
    ...now.filter(
      (operation) => !isFinal(operation) && operation.createdAtMs !== null && operation.createdAtMs <= atMs,
    ),
  ].map(asRunning);
  const byId = new Map([...inProgress, ...ended].map((operation) => [operation.id, operation]));
  return [...byId.values()].toSorted(compareOperations).slice(0, MAX_OPERATIONS);
}
