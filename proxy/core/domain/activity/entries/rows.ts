/** Selects entries, and folds them into the rows of a list. */

import { nameList } from '#core/domain/problems/phrases.ts';
import { uniqueOf } from '#core/domain/summary/phrases.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { ActivityRow } from '#core/wire/activity.ts';
import type { Entry, EntryGroup, Facets, RoutineWork } from './entry.ts';
import { type SentenceOptions, describeGroup, searchText } from './sentence.ts';

/** Each facet must have one of the given values, and the entry every word of `text`. */
export type EntryFilter = { [Name in keyof Facets]?: readonly string[] | undefined } & {
  text?: string | undefined;
};

const FACETS = ['people', 'projects', 'members', 'instances'] as const;

const wordsOf = ({ text }: EntryFilter): string[] => text?.toLowerCase().match(/\S+/g) ?? [];

/** Returns what a filter asks for that the totals of routine work cannot answer. A list of names has at most one. */
export const listDetailTerms = (filter: EntryFilter): string[] => [
  ...wordsOf(filter),
  ...(filter.members ?? []),
  ...(filter.instances ?? []),
];

export function createMatcher(filter: EntryFilter): (item: Entry | RoutineWork) => boolean {
  const [words, needsDetails] = [wordsOf(filter), listDetailTerms(filter).length > 0];
  const hasWords = (text: string): boolean => words.every((word) => text.includes(word));
  const hasFacet = (item: Entry | RoutineWork, name: keyof Facets): boolean =>
    // A data gap concerns every project.
    (name === 'projects' && 'action' in item && item.action === 'data-gap') ||
    (filter[name]?.some((value) => item[name].includes(value)) ?? true);
  return (item) =>
    !(needsDetails && 'count' in item) &&
    FACETS.every((name) => hasFacet(item, name)) &&
    (words.length === 0 || hasWords('text' in item ? item.text : searchText(item)));
}

export const mergeFacets = (items: readonly Facets[]): Facets => ({
  people: uniqueOf(items.flatMap(({ people }) => people)),
  projects: uniqueOf(items.flatMap(({ projects }) => projects)),
  members: uniqueOf(items.flatMap(({ members }) => members)),
  instances: uniqueOf(items.flatMap(({ instances }) => instances)),
});

/** Keeps what is needed to count and to find routine entries, which are sorted oldest first. */
function summarizeRoutine(entries: readonly Entry[]): RoutineWork[] {
  return [...Map.groupBy(entries, ({ routine }) => routine?.id).values()].flatMap((own) => {
    const [first, last] = [own[0], own.at(-1)];
    if (first?.routine === undefined || last === undefined) return [];
    const text = uniqueOf(own.flatMap((each) => searchText(each).split(' '))).join(' ');
    const work = { ...first.routine, ...mergeFacets(own), fromMs: first.atMs, toMs: last.atMs, text };
    return work.noun === 'status change' ? { ...work, entry: first } : work;
  });
}

/** With `withRoutine`, the routine entries stay as they are. */
export function separateRoutine(
  all: Entry[],
  { withRoutine = false }: { withRoutine?: boolean },
): { entries: Entry[]; routine: RoutineWork[] } {
  if (withRoutine) return { entries: all, routine: [] };
  const { routine = [], own = [] } = Object.groupBy(all, ({ kind }) => (kind === 'routine' ? kind : 'own'));
  return { entries: own, routine: summarizeRoutine(routine) };
}

/** What one person does with shorter pauses is one piece of work, such as a playbook. Hosts take longer. */
const pauseMsOf = ({ action }: Entry): number =>
  ['version', 'reboot', 'kernel'].includes(action) ? 2 * HOUR_MS : 10 * MINUTE_MS;

/** Entries with the same key are equal but for their subject and their values. */
function keyOf({
  kind,
  action,
  people,
  subject,
  phrase,
  edit,
  quote,
  note,
  maintenanceOf,
  sinceMs,
  outcome,
}: Entry): string {
  const isGeneral = 'verb' in phrase || phrase.plural !== undefined;
  // The instances of an evacuation go to different members.
  const words = maintenanceOf !== undefined && 'verb' in phrase ? [phrase.verb, maintenanceOf] : phrase;
  const keys = edit && [edit.inherited, edit.differences.map(({ key }) => key)];
  const text = kind === 'failed' || !isGeneral ? quote : null;
  return JSON.stringify([
    kind,
    action,
    people,
    subject?.noun,
    isGeneral || subject?.name,
    words,
    keys,
    text,
    note,
    outcome,
    sinceMs === undefined || edit?.inherited === true,
  ]);
}

/** `entries` are those of one cluster, oldest first, and not routine. */
export function groupEntries(entries: readonly Entry[]): EntryGroup[] {
  const incidents = new Map<string, EntryGroup>(
    entries.flatMap((each) => (each.action === 'incident' ? [[each.id, [each]]] : [])),
  );
  const groups = [...incidents.values()];
  const open = new Map<string, { group: EntryGroup; edited: Set<string | undefined> }>();
  for (const entry of entries) {
    if (incidents.has(entry.id) || incidents.get(entry.partOf ?? '')?.push(entry)) continue;
    const key = keyOf(entry);
    let same = open.get(key);
    // A second edit of one subject has other values, and may have reverted the first.
    const continues =
      same !== undefined &&
      entry.atMs - (same.group.at(-1) ?? entry).atMs <= pauseMsOf(entry) &&
      !same.edited.has(entry.subject?.name);
    if (same !== undefined && continues) same.group.push(entry);
    else {
      same = { group: [entry], edited: new Set() };
      open.set(key, same);
      groups.push(same.group);
    }
    if (entry.edit?.differences.length) same.edited.add(entry.subject?.name);
  }
  return groups;
}

/** An incident has its own time, and any other group that of its latest entry. */
export const timeOfGroup = (group: EntryGroup): number =>
  group[0].action === 'incident' ? group[0].atMs : (group.at(-1) ?? group[0]).atMs;

export function describeRow(group: EntryGroup, options: SentenceOptions): ActivityRow {
  const [{ id, kind, action, result, people, atMs: firstMs, sinceMs = firstMs, startedAtMs, maintenanceOf }] =
    group;
  const { projects, members } = mergeFacets(group);
  const atMs = timeOfGroup(group);
  return {
    id,
    cluster: options.cluster,
    atMs,
    ...(sinceMs < atMs && { sinceMs }),
    ...(startedAtMs !== undefined && { startedAtMs }),
    kind,
    by: people.length === 0 ? null : nameList(people),
    action,
    subjects:
      action === 'incident'
        ? group[0].instances
        : uniqueOf(group.map(({ subject }) => subject?.name ?? null)),
    projects,
    members,
    ...(maintenanceOf !== undefined && { maintenanceOf }),
    result,
    parts: describeGroup(group, options),
    isFolded: group.length > 1,
  };
}
