/**
 * Helpers that return the previously stored value when a polled value has not changed significantly, so that
 * no new fact is written.
 */
import type { Failure, PartState } from '../wire/snapshot.ts';
import { steadyWords } from '../domain/steady-words.ts';
import type { Dated, SteadyPart } from './stored/part.ts';

/** Returns the previous text if only its numbers differ. */
export const steadyText = (was: string | undefined, is: string): string =>
  was !== undefined && steadyWords(was) === steadyWords(is) ? was : is;

export const steadyNumber = (was: number | null | undefined, is: number, tolerance: number): number =>
  typeof was === 'number' && Math.abs(is - was) <= tolerance ? was : is;

export function steadyFailure(was: Failure | null | undefined, is: Failure | null): Failure | null {
  if (is === null || was === null || was === undefined || was.kind !== is.kind) return is;
  return { kind: is.kind, message: steadyText(was.message, is.message) };
}

export const dated = (observedAtMs: number | null, fresh: boolean): Dated => (fresh ? 'fresh' : observedAtMs);

/**
 * Only a successful part is stored as `fresh`. A failing part keeps its timestamp even if its value is still
 * recent.
 */
export const steadyPart = (
  was: SteadyPart | undefined,
  { status, failure, observedAtMs, failingSinceMs }: PartState,
  fresh: boolean,
): SteadyPart => ({
  status,
  failure: steadyFailure(was?.failure, failure),
  failingSinceMs,
  observed: dated(observedAtMs, status === 'ok' && fresh),
});
