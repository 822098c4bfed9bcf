/** Adds the changed limits to edits that releases before 1.7 stored, which have no differences. */

import { differencesByOrigin, storedSettingsOf } from '#core/domain/edits/differences.ts';
import { PROFILE_UPDATED, isEdit, usesProfile } from '#core/domain/edits/edit-events.ts';
import { type Comparison, comparisonsOf, hasDifferences, subjectIdOf } from '#core/domain/edits/evidence.ts';
import { joinEdits } from '#core/domain/edits/join.ts';
import { instanceOf } from '#core/domain/instances/instance-events.ts';
import { SECOND_MS } from '#core/domain/time.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { instanceKind, instanceName } from '../facts.ts';
import type { HistoryStore } from '../store.ts';
import { InstanceFact } from '../stored/instance.ts';
import { unwrap } from './store-reads.ts';

/** An instance is read within this time after its event. */
const READ_WITHIN_MS = 10 * SECOND_MS;
/** Each instance costs a query, so only the newest edits of a list get one. */
const MAX_QUERIES = 40;

/** Splits events, oldest first, where no reading can belong to both sides. */
function burstsOf(events: readonly LifecycleEvent[]): LifecycleEvent[][] {
  const bursts: LifecycleEvent[][] = [];
  for (const event of events) {
    const burst = bursts.at(-1);
    if (burst && event.atMs - (burst.at(-1)?.atMs ?? 0) <= READ_WITHIN_MS) burst.push(event);
    else bursts.push([event]);
  }
  return bursts;
}

/** These releases did not record whether they had missed events. */
const evidenceAt = (atMs: number): Comparison['evidence'] => ({ atMs, listeningSinceMs: 0 });

async function readComparisons(
  store: HistoryStore,
  cluster: string,
  own: readonly LifecycleEvent[],
  profiles: readonly LifecycleEvent[],
): Promise<Comparison[]> {
  const [first, last] = [own[0], own.at(-1)];
  const ref = first && instanceOf(first);
  if (!ref || !last || first.location === null) return [];
  const [kinds, toMs] = [[instanceKind(first.location)], last.atMs + READ_WITHIN_MS];
  const facts = await unwrap(store.over(cluster, kinds, first.atMs - 1, toMs, instanceName(ref)));
  // The lists of instances report unreadable rows.
  const versions = facts.map(({ fromMs, value }) => ({
    fromMs,
    instance: InstanceFact.safeParse(value).data,
  }));
  return versions.flatMap(({ fromMs, instance }, index): Comparison[] => {
    const { instance: previous, fromMs: sinceMs = fromMs } = versions[index - 1] ?? {};
    // An instance with settings was stored by a release that records its own comparisons.
    if (!instance || instance.settings || previous?.createdAtMs !== instance.createdAtMs) return [];
    // The history does not say which keys are inherited.
    const isInherited = profiles.some((event) => usesProfile(instance, event));
    const differences = differencesByOrigin(
      storedSettingsOf(previous, isInherited),
      storedSettingsOf(instance, isInherited),
    );
    const times = { sinceMs: sinceMs, atMs: fromMs, evidence: evidenceAt(fromMs) };
    // Only some keys are stored, so equal readings do not show that nothing changed.
    return comparisonsOf(instance, differences, times).filter(hasDifferences);
  });
}

/** Returns a function that completes each of `events`. */
export async function readStoredEdits(
  store: HistoryStore,
  cluster: string,
  events: readonly LifecycleEvent[],
): Promise<<E extends LifecycleEvent>(event: E) => E> {
  const edits = new Map<LifecycleEvent, LifecycleEvent['edit']>();
  const bursts = burstsOf(events.filter(isEdit).toSorted((a, b) => a.atMs - b.atMs));
  let queries = 0;
  for (const burst of bursts.toReversed()) {
    // The differences of a recorded edit must not be given to its neighbor as well.
    if (burst.some(({ edit }) => edit !== undefined)) continue;
    const profiles = burst.filter(({ action }) => action === PROFILE_UPDATED);
    const byInstance = Map.groupBy(
      burst.filter((event) => !profiles.includes(event)),
      subjectIdOf,
    );
    const wanted = [...byInstance.values()].slice(0, MAX_QUERIES - queries);
    queries += wanted.length;
    const comparisons = await Promise.all(
      wanted.map((own) => readComparisons(store, cluster, own, profiles)),
    );
    const records = new Map(burst.map((event) => [event, { ...event, evidence: evidenceAt(event.atMs) }]));
    const joined = joinEdits([...records.values(), ...comparisons.flat()]);
    for (const [event, record] of records) edits.set(event, joined.shown(record)?.edit);
  }
  return (event) => {
    const edit = edits.get(event);
    return edit === undefined ? event : { ...event, edit };
  };
}
