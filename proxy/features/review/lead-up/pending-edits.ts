/** Many edits take effect only at an instance's next start, so a start can fail long after the edit. */

import type { LRUCache } from 'lru-cache';
import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { RANGE_MS } from '#core/domain/chart-range.ts';
import { PROFILE_UPDATED, usesProfile } from '#core/domain/edits/edit-events.ts';
import { instanceKey, instanceOf } from '#core/domain/instances/instance-events.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Range } from '#core/http/request/range.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { SHORTLY_BEFORE_MS } from '../preceding.ts';
import { MAX_CHANGES } from './change-ranks.ts';
import { type OccurrenceList, mergeLists, readEdits, readInstanceEvents } from './read-events.ts';

/** Each edit costs a read of the events around it. */
const MAX_EDITS = 20;
const MAX_CACHED = 50;

/** The search reads every event of its range, and an open incident's page repeats its request. */
const caches = new WeakMap<HistoryReader, LRUCache<string, OccurrenceList>>();

/** An operation, or the outage or maintenance of its member, left the instance stopped. */
const lacksStart = ({ code, params }: AccountProblem): boolean =>
  code === 'instance-not-restarted' ||
  (code === 'instance-stopped' && ['operation', 'cause', 'startError'].some((name) => name in params));

/** Returns the edits from before `toMs` that instances with a failed or missing start have had since their last one. */
export async function readPendingEdits(
  history: HistoryReader,
  problems: readonly AccountProblem[],
  toMs: number,
): Promise<OccurrenceList> {
  // More instances than lines could not be listed.
  const failed = problems.filter(lacksStart).slice(0, MAX_CHANGES);
  const byOnset = Map.groupBy(failed, ({ startedAtMs, startedAfterMs }) => startedAfterMs ?? startedAtMs);
  const found: OccurrenceList[] = [];
  // One at a time, so that other requests to the store are served in between.
  for (const [onsetMs, own] of byOnset) {
    const keys = new Set(own.map((problem) => instanceKey(instanceRefOf(problem))));
    // A start that fails late also sets the time of the last start, so this reads it from before the problem.
    const { value: instances } = await unwrap(history.allInstances(onsetMs - 1));
    for (const instance of (instances ?? []).filter((each) => keys.has(instanceKey(each)))) {
      // No index finds the events of an instance, so this looks back as far as the instance's page does.
      const fromMs = Math.max(instance.lastUsedAtMs ?? 0, onsetMs - RANGE_MS.month);
      if (fromMs < toMs) found.push(await readCached(history, instance, { fromMs, toMs }));
    }
  }
  return mergeLists(found);
}

async function readCached(history: HistoryReader, instance: Instance, range: Range): Promise<OccurrenceList> {
  const cache = caches.get(history) ?? boundedMap<OccurrenceList>(MAX_CACHED);
  caches.set(history, cache);
  const key = `${instanceKey(instance)} ${range.fromMs} ${range.toMs}`;
  const found = cache.get(key) ?? (await readEditsOf(history, instance, range));
  cache.set(key, found);
  return found;
}

/** The edit of a profile also updates the instance. The event or operation with the author is near that update. */
async function readEditsOf(
  history: HistoryReader,
  instance: Instance,
  range: Range,
): Promise<OccurrenceList> {
  const { events, isCut } = await readInstanceEvents(history, instance, 'updated', range);
  const updates = events.filter((event) => !hasNoEffect(event));
  const found: OccurrenceList[] = [];
  for (const { atMs } of updates.slice(0, MAX_EDITS)) {
    const fromMs = Math.max(range.fromMs, atMs - SHORTLY_BEFORE_MS);
    found.push(await readEdits(history, { fromMs, toMs: Math.min(range.toMs, atMs + SHORTLY_BEFORE_MS) }));
  }
  const isOwn = (item: Occurrence): boolean => {
    if (item.kind === 'operation') return item.operation.description.startsWith('Updating');
    if (item.kind !== 'lifecycle') return false;
    const { event } = item;
    if (event.action === PROFILE_UPDATED) return usesProfile(instance, event);
    const subject = instanceOf(event);
    return subject !== null && instanceKey(subject) === instanceKey(instance) && !hasNoEffect(event);
  };
  return { items: mergeLists(found).items.filter(isOwn), isCut: isCut || updates.length > MAX_EDITS };
}
