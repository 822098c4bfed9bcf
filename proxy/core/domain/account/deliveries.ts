/** Finds the entry of an incident's log that a notification reported. */

import type { Delivery, IncidentEntry } from '#core/wire/incident.ts';
import type { ReviewLogEntry } from '#core/wire/review.ts';

/** `kind` is set for an entry of the incident's own history. */
export type Reportable = Pick<ReviewLogEntry, 'atMs' | 'level' | 'problems'> & {
  kind?: IncidentEntry['kind'];
};

/**
 * A message can report several changes, and belongs to the last of them. Returns undefined for a reminder, and
 * for a delivery that names no change. `entries` are sorted oldest first.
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

/**
 * Groups deliveries by the entry that they reported, and the rest under undefined.
 *
 * Later evidence can rewrite the start of the log, as when members turn out to be down instead of cut off. A follow-up
 * would then stand above the first alert and make it look late, so neither is attached to an entry.
 */
export function deliveriesByEntry<T extends Reportable>(
  deliveries: readonly Delivery[],
  entries: readonly T[],
): Map<T | undefined, Delivery[]> {
  const reported = new Map(deliveries.map((each) => [each, entryReportedBy(each, entries)]));
  const overtakes = (followUp: Delivery, alert: Delivery): boolean => {
    if (alert.kind !== 'began' || followUp.channel !== alert.channel || followUp.atMs <= alert.atMs)
      return false;
    const [ofFollowUp, ofAlert] = [reported.get(followUp), reported.get(alert)];
    if (ofFollowUp === undefined) return false;
    // An alert without an entry is listed at the time that it was sent.
    return ofAlert === undefined
      ? ofFollowUp.atMs < alert.atMs
      : entries.indexOf(ofFollowUp) < entries.indexOf(ofAlert);
  };
  return Map.groupBy(deliveries, (each) =>
    deliveries.some((other) => overtakes(each, other) || overtakes(other, each))
      ? undefined
      : reported.get(each),
  );
}
