/** Finds the entry of an incident's log that a notification reported. */

import type { Delivery, IncidentEntry } from '../../wire/incident.ts';
import type { ReviewLogEntry } from '../../wire/review.ts';

/** `kind` is set for an entry of the incident's own history. */
export type Reportable = Pick<ReviewLogEntry, 'atMs' | 'level' | 'problems'> & {
  kind?: IncidentEntry['kind'];
};

/**
 * A message can report several changes, and belongs to the last of them. Returns undefined for a reminder, and
 * for a delivery of an older version. `entries` are sorted oldest first.
 */
export function entryReportedBy<T extends Reportable>(
  { atMs, kind, problems = [] }: Delivery,
  entries: readonly T[],
): T | undefined {
  const own = entries.find((each) => kind !== undefined && each.kind === kind && each.atMs === atMs);
  if (own !== undefined) return own;
  const keys = new Set(problems);
  return entries.findLast(
    (each) =>
      each.atMs <= atMs &&
      each.problems.some((key) => keys.has(key)) &&
      (kind !== 'began' || (each.level !== null && each.level !== 'ok')),
  );
}
