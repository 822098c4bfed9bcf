/** The events of a cluster's view. An edit's entry is revised when more of its evidence arrives. */

import { MAX_EVENTS } from '#core/domain/activity/limits.ts';
import { type ObservedEvent, isEditRecord } from '#core/domain/edits/evidence.ts';
import { JOIN_REACH_MS, joinEdits } from '#core/domain/edits/join.ts';
import { jsonEqual } from '#core/domain/members/same-listing.ts';
import type { RecordedEvent } from '#core/wire/event.ts';

export type NumberedEvent = ObservedEvent & { id: number };

/** `shown` is sorted newest first. `evidence` has the records that the join of recent edits needs. */
export type RecentEvents = { shown: RecordedEvent[]; evidence: readonly NumberedEvent[] };

/** Whether the later list has changed or removed an entry of the earlier one. */
export function isRevised(before: readonly RecordedEvent[], after: readonly RecordedEvent[]): boolean {
  if (before === after) return false;
  const added = after.filter(({ id }) => id > (before[0]?.id ?? -Infinity));
  return !jsonEqual([...added, ...before].slice(0, MAX_EVENTS), after);
}

/** `added` is sorted oldest first. Unchanged entries and an unchanged list keep their identity. */
export function withEvents(
  recent: RecentEvents,
  added: readonly NumberedEvent[],
  nowMs: number,
): RecentEvents {
  const ageOf = ({ atMs }: NumberedEvent): number => Math.abs(nowMs - atMs);
  const isNeeded = (record: NumberedEvent): boolean => ageOf(record) <= 2 * JOIN_REACH_MS;
  const kept = recent.evidence.every(isNeeded) ? recent.evidence : recent.evidence.filter(isNeeded);
  if (!added.some(isEditRecord)) {
    const shown =
      added.length === 0 ? recent.shown : [...added.toReversed(), ...recent.shown].slice(0, MAX_EVENTS);
    return { shown, evidence: kept };
  }
  const evidence = [...kept, ...added.filter(isEditRecord)];
  const joined = joinEdits(evidence);
  // The older records only give context. Their own has been dropped.
  const open = new Map(kept.filter((each) => ageOf(each) <= JOIN_REACH_MS).map((each) => [each.id, each]));
  const listed = new Map(recent.shown.map((each) => [each.id, each]));
  const revised = [...open.values()].flatMap((record) => {
    const [before, after] = [listed.get(record.id), joined.shown(record)];
    return before !== undefined && jsonEqual(before, after) ? before : (after ?? []);
  });
  const shown = [
    ...added.flatMap((each) => joined.shown(each) ?? []),
    ...revised,
    ...recent.shown.filter(({ id }) => !open.has(id)),
  ];
  return { shown: shown.toSorted((a, b) => b.id - a.id).slice(0, MAX_EVENTS), evidence };
}
