/** Reconciles a cluster's state in memory with the stored one, after a store outage or a takeover. */

import type { StoredClusterState } from '#core/history/stored/alert-records.ts';
import type { IncidentState } from '#core/history/stored/incident-state.ts';

function withReported(state: IncidentState, added: readonly string[]): IncidentState {
  if (added.length === 0) return state;
  return { ...state, reported: [...new Set([...(state.reported ?? []), ...added])].toSorted() };
}

/**
 * `own` has changes of this process that `stored` lacks. `isRelated` is false if `own` was built without
 * reading the store. Returns `stored` itself if `own` adds nothing to it.
 */
export function mergeStates(
  stored: StoredClusterState,
  own: StoredClusterState,
  isRelated: boolean,
): StoredClusterState {
  // The stored incident has the earlier start, the acknowledgment and the URL that users already know.
  const keepsStored = isRelated ? stored.revision > own.revision : stored.state.incident !== null;
  const [kept, other] = keepsStored ? [stored, own] : [own, stored];
  const keptAlerts = new Set(kept.state.alerts.map(({ id }) => id));
  const alertIds = other.state.alerts.flatMap(({ id }) => (keptAlerts.has(id) ? [] : id));
  const [keptId, otherId] = [kept.state.incident?.id, other.state.incident?.id];
  const isDuplicate =
    keptId !== undefined &&
    otherId !== undefined &&
    (keptId !== otherId || (!isRelated && alertIds.length > 0));
  const reported = [
    ...new Set((isRelated ? [kept] : [stored, own]).flatMap(({ state }) => state.reported ?? [])),
  ].toSorted();
  if (keepsStored && !isDuplicate && reported.length === (stored.state.reported?.length ?? 0)) return stored;
  const duplicates = isRelated ? kept.duplicates : stored.duplicates;
  return {
    ...kept,
    state: withReported(kept.state, reported),
    revision: Math.max(stored.revision, own.revision) + 1,
    writer: own.writer,
    duplicates: isDuplicate
      ? [
          ...duplicates.filter(({ state }) => state.incident?.id !== otherId),
          // A duplicate reads the same records until it ends, and would take a reported outage for its own.
          { state: withReported(other.state, reported), alertIds },
        ]
      : duplicates,
  };
}
