/** Reads the events and operations from which an incident's changes are chosen. Call within `catchStoreErrors`. */

import type { HistoryReader } from '#core/history/history.ts';
import { unwrap } from '#core/history/read/store-reads.ts';
import type { Range } from '#core/http/request/range.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { Operation } from '#core/wire/operation.ts';

/** Scripts can run thousands of commands an hour, and each is an event. */
export const PAGES = { size: 1000, max: 10 };

/** Each matches both the events and the operations of one kind of edit, so that one search finds both. */
const EDIT_STEMS = ['updat', 'restor', 'rebuil'];
/** These operations say more than their events. */
const TELLING_OPERATIONS = ['migrating instance', 'rebuilding instance', 'updating instance', 'restoring'];

/** The items can repeat, and are in no order. `isCut` is set if older ones were not read. */
export type OccurrenceList = { items: Occurrence[]; isCut: boolean };

type Query = Omit<Parameters<HistoryReader['occurrences']>[0], 'limit' | 'cursor'>;

export const mergeLists = (all: readonly OccurrenceList[]): OccurrenceList => ({
  items: all.flatMap(({ items }) => items),
  isCut: all.some(({ isCut }) => isCut),
});

/** Returns each event and operation once, oldest first. */
export function contentsOf({ items }: OccurrenceList): { events: LifecycleEvent[]; operations: Operation[] } {
  const sorted = [...new Map(items.map((each) => [each.id, each])).values()].toSorted(
    (a, b) => a.atMs - b.atMs || a.id - b.id,
  );
  return {
    events: sorted.flatMap((each) => (each.kind === 'lifecycle' ? each.event : [])),
    operations: sorted.flatMap((each) => (each.kind === 'operation' ? each.operation : [])),
  };
}

/** The items are sorted newest first. */
async function readPages(
  history: HistoryReader,
  query: Query,
  maxPages = PAGES.max,
): Promise<OccurrenceList> {
  const items: Occurrence[] = [];
  let cursor: string | undefined;
  for (let pages = 0; pages < maxPages; pages += 1) {
    const page = await unwrap(history.occurrences({ ...query, limit: PAGES.size, cursor }));
    items.push(...page.items);
    cursor = page.next ?? undefined;
    if (cursor === undefined) break;
  }
  return { items, isCut: cursor !== undefined };
}

/** Reads the edits of everything in the cluster, and the operations that name their authors. */
export async function readEdits(history: HistoryReader, range: Range): Promise<OccurrenceList> {
  const found = await Promise.all(
    EDIT_STEMS.map((text) => readPages(history, { ...range, kinds: ['lifecycle', 'operation'], text })),
  );
  const { items, isCut } = mergeLists(found);
  // The search also matches names, such as that of an instance `updater`.
  const isOfEdit = (each: Occurrence): boolean =>
    each.kind !== 'lifecycle' || EDIT_STEMS.some((stem) => each.event.action.includes(stem));
  return { items: items.filter(isOfEdit), isCut };
}

/** If the range has too many events, only the edits are read from its older part. */
export async function readAllEvents(history: HistoryReader, range: Range): Promise<OccurrenceList> {
  const [events, ...operations] = await Promise.all([
    readPages(history, { ...range, kinds: ['lifecycle'] }),
    ...TELLING_OPERATIONS.map((text) => readPages(history, { ...range, kinds: ['operation'], text }, 1)),
  ]);
  const oldest = events.isCut ? events.items.at(-1) : undefined;
  const older = oldest ? [await readEdits(history, { fromMs: range.fromMs, toMs: oldest.atMs + 1 })] : [];
  return { items: mergeLists([...older, events, ...operations]).items, isCut: events.isCut };
}

/** Reads the newest events of one instance with the action `instance-VERB`, newest first. */
export async function readInstanceEvents(
  history: HistoryReader,
  { project, name }: InstanceRef,
  verb: 'updated' | 'exec' | 'file pushed' | 'file deleted',
  range: Range,
): Promise<{ events: LifecycleEvent[]; isCut: boolean }> {
  const text = `instance ${verb} /1.0/instances/${encodeURIComponent(name)} `;
  const { items, isCut } = await readPages(history, { ...range, kinds: ['lifecycle'], text }, 1);
  const events = items.flatMap((each) => (each.kind === 'lifecycle' ? each.event : []));
  return {
    events: events.filter((each) => each.subject === name && (each.project ?? 'default') === project),
    isCut,
  };
}
