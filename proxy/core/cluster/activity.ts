/** Reads the activity of a cluster. Pages, the digest and reports all get it here. Call within `catchStoreErrors`. */

import type { Entry } from '../domain/activity/entries/entry.ts';
import { withOutcomes } from '../domain/activity/entries/outcomes.ts';
import { SHORT_LIFE_MS } from '../domain/activity/short-lived.ts';
import { qualifiedName } from '../domain/instances/instance-name.ts';
import { isWatched } from '../domain/instances/instance-watch.ts';
import { MAX_SPAN_INSTANCES } from '../domain/instances/spans.ts';
import { SECOND_MS } from '../domain/time.ts';
import type { StoredActivity } from '../history/read/activity.ts';
import { unwrap } from '../history/read/store-reads.ts';
import type { Instance } from '../wire/instance.ts';
import type { Cluster } from './cluster.ts';

/** `atMs` is the viewed time, or null for now. The range ends by then. */
export type ClusterActivityQuery = {
  fromMs: number;
  toMs: number;
  atMs: number | null;
  signal?: AbortSignal;
};

/** `instances` are those at the viewed time. */
export type ClusterActivity = StoredActivity & { instances: readonly Instance[] };

type Source = Pick<Cluster, 'key' | 'history' | 'members' | 'monitoring'>;

/** The instances have been read by this time after the history's start. */
const FIRST_LIST_MS = 30 * SECOND_MS;

/** Returns the instances that are gone, although no event or rename explains it. */
function findMissing(
  earlier: readonly Instance[],
  later: readonly Instance[],
  { entries, routine }: StoredActivity,
): Instance[] {
  const explained = new Set([
    ...later.flatMap((each) => [each, each.formerly ?? each].map(qualifiedName)),
    ...entries.flatMap(
      ({ action, instances, formerly }) => formerly ?? (action === 'instance-deleted' ? instances : []),
    ),
    ...routine.flatMap(({ noun, instances }) => (noun === 'short-lived instance' ? instances : [])),
  ]);
  // Only the last of several renames is recorded, but the time of creation stays.
  const names = new Set(earlier.map(qualifiedName));
  const arrived = new Set(later.flatMap((each) => (names.has(qualifiedName(each)) ? [] : each.createdAtMs)));
  return earlier.filter((each) => !explained.has(qualifiedName(each)) && !arrived.has(each.createdAtMs));
}

/** A watched instance that left the list without an event may only be hidden from Rollcall, so it has not been "deleted". */
async function readDisappearances(
  { key, history, monitoring }: Source,
  range: { fromMs: number; toMs: number },
  activity: StoredActivity,
  instances: readonly Instance[],
): Promise<Entry[]> {
  const fromMs = Math.max(range.fromMs, (activity.firstMs ?? Infinity) + FIRST_LIST_MS);
  const earlier = fromMs < range.toMs ? (await unwrap(history.allInstances(fromMs))).value : null;
  const missing = findMissing(earlier ?? [], instances, activity)
    .filter((each) => !each.ephemeral && isWatched(each, monitoring()?.watch))
    .slice(0, MAX_SPAN_INSTANCES);
  if (missing.length === 0) return [];
  const found = await unwrap(history.spans({ fromMs, toMs: range.toMs, instances: missing }));
  return missing.flatMap((instance, index): Entry[] => {
    const spans = found.instances[index]?.spans ?? [];
    const last = spans.findLastIndex(({ state }) => state === 'observed');
    const atMs = spans.slice(last + 1).find(({ state }) => state === 'absent')?.fromMs;
    // The incident of a member that was removed by force names what was lost with it.
    const wasLost = spans.some(({ ending }) => ending?.kind === 'removed' && ending.member !== undefined);
    if (atMs === undefined || wasLost || atMs - (instance.createdAtMs ?? 0) <= SHORT_LIFE_MS) return [];
    const name = qualifiedName(instance);
    const predicate = 'disappeared from the instance list';
    return [
      {
        id: `gone-${key}-${name}`,
        atMs,
        kind: 'data-removed',
        action: 'instance-disappeared',
        result: 'unknown',
        people: [],
        projects: [instance.project],
        members: [instance.location],
        instances: [name],
        subject: { noun: 'instance', name },
        phrase: { predicate, plural: predicate },
      },
    ];
  });
}

export async function readClusterActivity(
  cluster: Source,
  { atMs, ...query }: ClusterActivityQuery,
): Promise<ClusterActivity> {
  const { history, members } = cluster;
  const stored = await unwrap(history.activity(query));
  const { value: instances } =
    atMs === null ? members.shownInstances() : await unwrap(history.allInstances(atMs));
  if (instances === null) return { ...stored, instances: [] };
  const gone = await readDisappearances(cluster, query, stored, instances);
  const entries = [...withOutcomes(stored.entries, instances), ...gone].toSorted((a, b) => a.atMs - b.atMs);
  return { ...stored, entries, instances };
}
