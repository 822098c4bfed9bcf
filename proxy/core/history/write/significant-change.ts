/**
 * Helpers that return the previously stored value when a polled value has not changed significantly, so that
 * no new history record is written.
 */

import { stripNumbers } from '#core/domain/text/strip-numbers.ts';
import type { Failure, PartState } from '#core/wire/snapshot.ts';
import type { ObservedTime, StoredPart } from '../stored/part.ts';

/** Returns the previous text if only its numbers differ. */
export const textToStore = (previous: string | undefined, current: string): string =>
  previous !== undefined && stripNumbers(previous) === stripNumbers(current) ? previous : current;

export const numberToStore = (
  previous: number | null | undefined,
  current: number,
  tolerance: number,
): number => (typeof previous === 'number' && Math.abs(current - previous) <= tolerance ? previous : current);

export function failureToStore(
  previous: Failure | null | undefined,
  current: Failure | null,
): Failure | null {
  if (current === null || previous === null || previous === undefined || previous.kind !== current.kind)
    return current;
  return { kind: current.kind, message: textToStore(previous.message, current.message) };
}

export const dated = (observedAtMs: number | null, fresh: boolean): ObservedTime =>
  fresh ? 'fresh' : observedAtMs;

/**
 * Converts a fetch status for storage. Its timestamp is replaced with `fresh` only after a success. After a
 * failure the real timestamp is stored, even if the value is still recent.
 */
export const partToStore = (
  previous: StoredPart | undefined,
  { status, failure, observedAtMs, failingSinceMs }: PartState,
  fresh: boolean,
): StoredPart => ({
  status,
  failure: failureToStore(previous?.failure, failure),
  failingSinceMs,
  observed: dated(observedAtMs, status === 'ok' && fresh),
});
