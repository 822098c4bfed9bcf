/** Reconstructs the operation list at a past time from the operations that ended around it. */
import type { Occurrence } from '../wire/occurrence.ts';
import { MAX_OPERATIONS, type Operation } from '../wire/operation.ts';
import { compareOperations, isFinal } from '../domain/operation.ts';

/** How long a finished operation stays listed. Matches the live dashboard. */
const ENDED_KEPT_MS = 30_000;
const FAILED_KEPT_MS = 5 * 60_000;

export type Around = {
  /** Operations that had ended by the requested time. */
  before: readonly Occurrence[];
  /** Operations that ended after the requested time. */
  after: readonly Occurrence[];
  now: readonly Operation[];
};

/** Returns the operation as it was while running. Progress is not stored. */
const running = (operation: Operation): Operation => ({
  ...operation,
  status: 'Running',
  status_code: 103,
  err: '',
  updatedAtMs: null,
  progress: null,
});

export function operationsThen({ before, after, now }: Around, atMs: number): Operation[] {
  const ended = before.flatMap((occurrence) => {
    if (occurrence.kind !== 'operation' || !isFinal(occurrence.operation)) return [];
    const keptMs = occurrence.operation.status_code === 400 ? FAILED_KEPT_MS : ENDED_KEPT_MS;
    return atMs - occurrence.atMs <= keptMs ? [occurrence.operation] : [];
  });
  const underWay = [
    ...after.flatMap((occurrence) => (occurrence.kind === 'operation' ? [occurrence.operation] : [])),
    ...now.filter(
      (operation) => !isFinal(operation) && operation.createdAtMs !== null && operation.createdAtMs <= atMs,
    ),
  ].map(running);
  const byId = new Map([...underWay, ...ended].map((operation) => [operation.id, operation]));
  return [...byId.values()].toSorted(compareOperations).slice(0, MAX_OPERATIONS);
}
