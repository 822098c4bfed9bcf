/** Reads the activity of a cluster. Pages, the digest and reports all get it here. Call within `catchStoreErrors`. */

import { setTimeout as sleep } from 'node:timers/promises';
import { buildEntries } from '../domain/activity/entries/build.ts';
import type { Entry } from '../domain/activity/entries/entry.ts';
import { withOutcomes } from '../domain/activity/entries/outcomes.ts';
import { separateRoutine } from '../domain/activity/entries/rows.ts';
import { SHORT_LIFE_MS } from '../domain/activity/limits.ts';
import { parseQualifiedName, qualifiedName } from '../domain/instances/instance-name.ts';
import { isWatched } from '../domain/instances/instance-watch.ts';
import { MAX_SPAN_INSTANCES } from '../domain/instances/spans.ts';
import { SECOND_MS } from '../domain/time.ts';
import { instanceName } from '../history/facts.ts';
import type { ReadOptions, StoredActivity } from '../history/read/activity.ts';
import { missedStarts } from '../history/read/missed-starts.ts';
import { unwrap } from '../history/read/store-reads.ts';
import {
  createActionTracker,
  createOperationTracker,
  lifecycleOccurrences,
} from '../history/write/occurrences.ts';
import type { ClusterView } from '../wire/delta.ts';
import type { Instance } from '../wire/instance.ts';
import type { Cluster } from './cluster.ts';

/** `atMs` is the viewed time, or null for now. The range ends by then. */
export type ClusterActivityQuery = {
  /** The qualified name of the only instance that is wanted. Its entries then include the starts that sent no event. */
  instance?: string | undefined;
  fromMs: number;
  toMs: number;
  atMs: number | null;
} & ReadOptions;

/** `instances` are those at the viewed time. */
export type ClusterActivity = KnownActivity & { instances: readonly Instance[] };

/** `historyError` is set while the history fails, if entries of the range can be missing. */
type KnownActivity = StoredActivity & { historyError?: string };

type Source = Pick<Cluster, 'key' | 'history' | 'members' | 'monitoring' | 'view'>;

/** The live view has the latest rows, without the IDs that the store would give them. */
function buildLiveEntries({ changes, events, snapshot }: ClusterView): Entry[] {
  const occurrences = [
    ...lifecycleOccurrences({ events }),
    ...createOperationTracker().ended(snapshot.operations, snapshot.observedAtMs),
    ...createActionTracker(new Set())(snapshot),
  ]
    .toSorted((a, b) => a.atMs - b.atMs)
    .map((each, index) => ({ ...each, id: -1 - index }));
  return buildEntries({ occurrences, changes: changes.toReversed() }).map(({ entry }) => entry);
}

const FAILING_READ_MS = 2 * SECOND_MS;

/** While the history cannot be written, the live view continues it. */
export async function readEntries(
  { history, view }: Pick<Source, 'history' | 'view'>,
  query: Parameters<Source['history']['activity']>[0],
): Promise<KnownActivity> {
  const { reason, isHeld } = view().snapshot.recording;
  // Under a clock that was set back, the history has no end after which the view could continue it.
  if (reason === null || isHeld) return unwrap(history.activity(query));
  // A read waits behind a write that hangs.
  const read = await Promise.race([history.activity(query), sleep(FAILING_READ_MS, null, { ref: false })]);
  const stored = read?.ok
    ? read.value
    : { entries: [], routine: [], unreadable: 0, firstMs: null, lastMs: null };
  const fromMs = Math.max(query.fromMs, (stored.lastMs ?? 0) + 1);
  if (fromMs >= query.toMs) return stored;
  const all = buildLiveEntries(view()).filter(({ atMs }) => fromMs <= atMs && atMs < query.toMs);
  const live = separateRoutine(all, query);
  return {
    ...stored,
    entries: [...stored.entries, ...live.entries].toSorted((a, b) => a.atMs - b.atMs),
    routine: [...stored.routine, ...live.routine],
    historyError: reason,
  };
}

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

async function readMissedStarts(
  { key, history }: Source,
  { fromMs, toMs, signal }: Omit<ClusterActivityQuery, 'atMs'>,
  name: string,
  entries: readonly Entry[],
): Promise<Entry[]> {
  const names = [instanceName(parseQualifiedName(name))];
  const { interruptions } = await unwrap(
    history.transitions(fromMs, toMs, ['instance-state'], signal, names),
  );
  const known = entries.filter(({ instances, leaves }) => leaves === 'running' && instances.includes(name));
  const events = missedStarts(interruptions, known).filter(({ atMs }) => fromMs <= atMs && atMs < toMs);
  const occurrences = lifecycleOccurrences({ events }).map((each, id) => ({ ...each, id }));
  return buildEntries({ occurrences, changes: [] }).map(({ entry }) => ({
    ...entry,
    id: `start-${key}-${entry.atMs}`,
  }));
}

export async function readClusterActivity(
  cluster: Source,
  { atMs, instance, ...query }: ClusterActivityQuery,
): Promise<ClusterActivity> {
  const { history, members } = cluster;
  const stored = await readEntries(cluster, query);
  const { value: instances } =
    atMs === null ? members.shownInstances() : await unwrap(history.allInstances(atMs));
  if (instances === null) return { ...stored, instances: [] };
  const inferred = stored.historyError
    ? []
    : [
        ...(await readDisappearances(cluster, query, stored, instances)),
        ...(instance === undefined ? [] : await readMissedStarts(cluster, query, instance, stored.entries)),
      ];
  const entries = [...stored.entries, ...inferred].toSorted((a, b) => a.atMs - b.atMs);
  return { ...stored, entries: withOutcomes(entries, instances), instances };
}
