/** Builds one page of the activity of several clusters. Call within `catchStoreErrors`. */

import {
  type ClusterActivity,
  type ClusterActivityQuery,
  readClusterActivity,
  readEntries,
} from '#core/cluster/activity.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Entry, EntryGroup, RoutineWork } from '#core/domain/activity/entries/entry.ts';
import { selectInstance } from '#core/domain/activity/entries/of-instance.ts';
import {
  type EntryFilter,
  createMatcher,
  describeRow,
  groupEntries,
  listDetailTerms,
  timeOfGroup,
} from '#core/domain/activity/entries/rows.ts';
import { describeRoutine } from '#core/domain/activity/entries/sentence.ts';
import { HOUR_MS } from '#core/domain/time.ts';
import { ACTIVITY_KINDS } from '#core/wire/activity-kinds.ts';
import type { ActivityKind, ActivityResponse, ActivityRow } from '#core/wire/activity.ts';
import { type Day, listDays } from './days.ts';

/** Sorts newest first. */
export type Position = { atMs: number; id: string };

export type ActivityListQuery = ClusterActivityQuery & {
  filter: Omit<EntryFilter, 'instances'>;
  kinds: readonly ActivityKind[] | undefined;
  /** The IDs of rows to leave out. */
  except: readonly string[];
  /** The ID of the only row to list. */
  row: string | undefined;
  /** Which rows are replaced with their entries. */
  unfold: 'none' | 'groups' | 'all';
  /** Decides which routine work belongs to one day. */
  zone: string;
  limit: number;
  after: Position | undefined;
};

type Read = { cluster: Cluster; activity: ClusterActivity };
type GroupItem = Position & { kind: ActivityKind; cluster: Cluster; group: EntryGroup };
type RoutineItem = Position & { kind: 'routine'; day: Day; work: { cluster: Cluster; own: RoutineWork[] }[] };
type Item = GroupItem | RoutineItem;

/** Routine entries are not stored, and reading any period also reads its surroundings. */
const ROUTINE_SLICE_MS = 6 * HOUR_MS;

const compare = (a: Position, b: Position): number =>
  b.atMs - a.atMs || b.id.localeCompare(a.id, 'en', { numeric: true });

const toItem = (cluster: Cluster, group: EntryGroup): GroupItem => ({
  id: group[0].id,
  atMs: timeOfGroup(group),
  kind: group[0].kind,
  cluster,
  group,
});

function select({ entries, instances }: ClusterActivity, { filter, instance }: ActivityListQuery): Entry[] {
  return (instance === undefined ? entries : selectInstance(entries, instance, instances)).filter(
    createMatcher(filter),
  );
}

const filterOfRoutine = ({ filter, instance }: ActivityListQuery): EntryFilter => ({
  ...filter,
  instances: instance === undefined ? undefined : [instance],
});

/** Work that crosses midnight belongs to both days. */
function foldRoutine(reads: readonly Read[], query: ActivityListQuery): RoutineItem[] {
  const matches = createMatcher(filterOfRoutine(query));
  const selected = reads.map(({ cluster, activity }) => ({ cluster, all: activity.routine.filter(matches) }));
  return listDays(query, query.zone).flatMap((day) => {
    const work = selected
      .map(({ cluster, all }) => ({
        cluster,
        own: all.filter(({ fromMs, toMs }) => fromMs < day.toMs && day.fromMs <= toMs),
      }))
      .filter(({ own }) => own.length > 0);
    // The row comes last in its day.
    return work.length === 0
      ? []
      : { id: `routine-${day.date}`, atMs: day.fromMs, kind: 'routine' as const, day, work };
  });
}

/** Reads the routine entries of these days, newest first, until they and `others` fill a page. */
async function unfoldRoutine(
  days: readonly RoutineItem[],
  others: readonly GroupItem[],
  query: ActivityListQuery,
): Promise<GroupItem[]> {
  const { after, limit, signal } = query;
  const matches = createMatcher(filterOfRoutine(query));
  const found = [...others];
  for (const { day, work } of days.toSorted(compare))
    for (
      let toMs = Math.min(day.toMs, (after?.atMs ?? Infinity) + 1);
      toMs > day.fromMs;
      toMs -= ROUTINE_SLICE_MS
    ) {
      const slice = { fromMs: Math.max(day.fromMs, toMs - ROUTINE_SLICE_MS), toMs };
      const onPage = found.filter((each) => each.atMs >= slice.toMs && (!after || compare(after, each) < 0));
      if (onPage.length > limit) return found;
      for (const { cluster, own } of work) {
        const within = own.filter((each) => each.fromMs < slice.toMs && slice.fromMs <= each.toMs);
        const known = within.flatMap(({ entry }) => entry ?? []);
        const { entries } =
          known.length === within.length
            ? { entries: known }
            : await readEntries(cluster, { ...slice, withRoutine: true, signal });
        for (const entry of entries)
          if (entry.kind === 'routine' && matches(entry)) found.push(toItem(cluster, [entry]));
      }
    }
  return found;
}

const describeItem = ({ cluster, group }: GroupItem, atMs: number | null): ActivityRow =>
  describeRow(group, {
    cluster: cluster.key,
    linkAtMs: atMs,
    viewedAtMs: atMs,
    memberCount: cluster.view().snapshot.members.length,
  });

const describeDay = ({ id, atMs, kind, work }: RoutineItem): ActivityRow => ({
  id,
  cluster: work.length === 1 ? (work[0]?.cluster.key ?? null) : null,
  atMs,
  kind,
  by: null,
  action: kind,
  subjects: [],
  projects: [],
  members: [],
  result: 'done',
  parts: [{ text: describeRoutine(work.flatMap(({ own }) => own)) }],
  isFolded: true,
});

function listChoices(reads: readonly Read[]): Pick<ActivityResponse, 'people' | 'projects' | 'members'> {
  const choices = { people: new Set<string>(), projects: new Set<string>(), members: new Set<string>() };
  for (const { activity } of reads)
    for (const item of [...activity.entries, ...activity.routine])
      for (const name of ['people', 'projects', 'members'] as const)
        for (const value of item[name]) choices[name].add(value);
  const sorted = (values: Set<string>): string[] =>
    [...values].toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  return {
    people: sorted(choices.people),
    projects: sorted(choices.projects),
    members: sorted(choices.members),
  };
}

const isGroup = (item: Item): item is GroupItem => 'group' in item;

const listEntries = ({ cluster, group }: GroupItem): GroupItem[] =>
  group.map((entry) => toItem(cluster, [entry]));
/** One edit of a profile can reach thousands of instances. */
const isOfProfile = ({ group }: GroupItem): boolean => group[0].edit?.inherited === true;

export async function listActivity(
  clusters: readonly Cluster[],
  query: ActivityListQuery,
): Promise<Omit<ActivityResponse, 'next'> & { next: Position | null }> {
  const { fromMs, toMs, atMs, instance, kinds, except, row, after, limit, signal } = query;
  const terms = listDetailTerms(filterOfRoutine(query));
  const reads: Read[] = [];
  for (const cluster of clusters)
    reads.push({
      cluster,
      activity: await readClusterActivity(cluster, { fromMs, toMs, atMs, instance, signal, terms }),
    });
  const folded = [
    ...reads.flatMap(({ cluster, activity }) =>
      groupEntries(select(activity, query)).map((group) => toItem(cluster, group)),
    ),
    ...foldRoutine(reads, query),
  ].filter(({ id }) => !except.includes(id));
  const chosen = folded.filter(({ id, kind }) => (row ?? id) === id && (kinds?.includes(kind) ?? true));
  const days = chosen.filter((each) => 'day' in each);
  const unfold = row === undefined ? query.unfold : 'all';
  const items: Item[] =
    unfold === 'all'
      ? await unfoldRoutine(days, chosen.filter(isGroup).flatMap(listEntries), query)
      : unfold === 'groups'
        ? [
            ...chosen.filter(isGroup).flatMap((item) => (isOfProfile(item) ? item : listEntries(item))),
            ...days,
          ]
        : chosen;
  const remaining = items.filter((each) => !after || compare(after, each) < 0).toSorted(compare);
  const page = remaining.slice(0, limit);
  const byKind = Map.groupBy(folded, ({ kind }) => kind);
  const historyError = reads.map(({ activity }) => activity.historyError).find(Boolean);
  const recordedFromMs = Math.max(...reads.map(({ activity }) => activity.firstMs ?? toMs));
  return {
    fromMs,
    toMs,
    rows: page.map((each) => (isGroup(each) ? describeItem(each, atMs) : describeDay(each))),
    next: remaining.length > limit ? (page.at(-1) ?? null) : null,
    counts: Object.fromEntries(ACTIVITY_KINDS.map((kind) => [kind, byKind.get(kind)?.length ?? 0])),
    ...listChoices(reads),
    unreadable: reads.reduce((sum, { activity }) => sum + activity.unreadable, 0),
    ...(historyError === undefined ? recordedFromMs > fromMs && { recordedFromMs } : { historyError }),
  };
}
