/** Many edits take effect only at an instance's next start, so a start can fail long after the edit. */

import type { LRUCache } from 'lru-cache';
import type { Entry } from '#core/domain/activity/entries/entry.ts';
import { selectInstance } from '#core/domain/activity/entries/of-instance.ts';
import { hasNoEffect } from '#core/domain/activity/format-event.ts';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { RANGE_MS } from '#core/domain/chart-range.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceRefOf } from '#core/domain/problems/kind.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { AccountProblem } from '#core/wire/account.ts';
import { MAX_CHANGES } from './change-ranks.ts';

const MAX_CACHED = 50;

/** The search reads up to a month, and an open incident's page repeats its request. */
const caches = new WeakMap<HistoryReader, LRUCache<string, Entry[]>>();

/** An operation, or the outage or maintenance of its member, left the instance stopped. */
const lacksStart = ({ code, params }: AccountProblem): boolean =>
  code === 'instance-not-restarted' ||
  (code === 'instance-stopped' && ['operation', 'cause', 'startError'].some((name) => name in params));

const isEffectiveEdit = (entry: Entry): boolean =>
  entry.action.endsWith('-updated') && entry.result === 'done' && !hasNoEffect(entry);

/** Returns the edits from before `toMs` that instances with a failed or missing start have had since their last one. */
export async function readPendingEdits(
  history: HistoryReader,
  problems: readonly AccountProblem[],
  toMs: number,
): Promise<Entry[]> {
  const cache = caches.getOrInsertComputed(history, () => boundedMap<Entry[]>(MAX_CACHED));
  const found: Entry[] = [];
  // More instances than lines could not be listed.
  for (const problem of problems.filter(lacksStart).slice(0, MAX_CHANGES)) {
    const [name, onsetMs] = [
      qualifiedName(instanceRefOf(problem)),
      problem.startedAfterMs ?? problem.startedAtMs,
    ];
    const key = `${name} ${onsetMs} ${toMs}`;
    const edits = cache.get(key) ?? (await readEdits(history, name, onsetMs, toMs));
    cache.set(key, edits);
    found.push(...edits);
  }
  return [...new Map(found.map((each) => [each.id, each])).values()];
}

async function readEdits(
  history: HistoryReader,
  name: string,
  onsetMs: number,
  toMs: number,
): Promise<Entry[]> {
  // A start that fails late also sets the time of the last start, so this reads it from before the problem.
  const instances = (await unwrap(history.allInstances(onsetMs - 1))).value ?? [];
  const instance = instances.find((each) => qualifiedName(each) === name);
  const fromMs = Math.max(instance?.lastUsedAtMs ?? 0, onsetMs - RANGE_MS.month);
  if (instance === undefined || fromMs >= toMs) return [];
  const { entries } = await unwrap(history.activity({ fromMs, toMs }));
  return selectInstance(entries, name, instances).filter(isEffectiveEdit);
}
