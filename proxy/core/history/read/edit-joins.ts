/** Reads the evidence around stored edits, and joins it. */

import { type ObservedEvent, isEditRecord } from '#core/domain/edits/evidence.ts';
import { JOIN_REACH_MS, joinEdits } from '#core/domain/edits/join.ts';
import { inTurn } from '#core/util/take-turns.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import type { HistoryStore } from '../store.ts';
import { unwrap } from './store-reads.ts';

export type Lifecycle = Extract<Occurrence, { kind: 'lifecycle' }>;
type Range = { fromMs: number; toMs: number };

/** It is complete for the rows within its range. */
export type EditJoin = Range & {
  shown(item: Lifecycle): Lifecycle[];
  /** Returns the entries that got the differences of a comparison. */
  carriersOf(item: Lifecycle): Lifecycle[];
};

type Loaded = EditJoin & { cluster: string; rows: ReadonlyMap<number, Lifecycle>; lastId: number };

const PAGE_SIZE = 5000;
/** The edit of a profile with 1,000 instances has this many rows, and every page of a list would read them again. */
const LARGE_JOIN = 2000;
/** The last large join of each store, until the garbage collector takes it. */
const largeJoins = new WeakMap<HistoryStore, WeakRef<Loaded>>();
/** The joins of a store are read one at a time, so that simultaneous requests share a large one. */
const lastReads = new WeakMap<HistoryStore, Promise<unknown>>();

export const hasEvidence = (item: Occurrence): item is Lifecycle =>
  item.kind === 'lifecycle' && isEditRecord(item.event);

async function readRecords(
  store: HistoryStore,
  cluster: string,
  range: Range,
  afterId: number,
): Promise<Lifecycle[]> {
  const [fromMs, toMs] = [range.fromMs - JOIN_REACH_MS, range.toMs + JOIN_REACH_MS];
  const found: Lifecycle[] = [];
  let cursor: string | undefined;
  do {
    const query = { cluster, fromMs, toMs, editRecordsAfterId: afterId, limit: PAGE_SIZE, cursor };
    const page = await unwrap(store.occurrences(query));
    found.push(...page.items.filter(hasEvidence));
    cursor = page.next ?? undefined;
  } while (cursor !== undefined);
  return found;
}

function join(cluster: string, { fromMs, toMs }: Range, records: readonly Lifecycle[]): Loaded {
  const rows = new Map(records.map((item) => [item.id, item]));
  const rowOf = new Map<ObservedEvent, Lifecycle>([...rows.values()].map((item) => [item.event, item]));
  const joined = joinEdits([...rowOf.keys()]);
  const eventOf = ({ id, event }: Lifecycle): ObservedEvent => rows.get(id)?.event ?? event;
  const shown = (item: Lifecycle): Lifecycle[] => {
    const event = joined.shown(eventOf(item));
    return event === null ? [] : [{ ...item, event }];
  };
  return {
    cluster,
    fromMs,
    toMs,
    rows,
    lastId: records.reduce((last, { id }) => Math.max(last, id), 0),
    shown,
    carriersOf: (item) =>
      joined
        .carriersOf(eventOf(item))
        .flatMap((event) => rowOf.get(event) ?? [])
        .flatMap(shown),
  };
}

async function readJoin(store: HistoryStore, cluster: string, range: Range): Promise<EditJoin> {
  const last = largeJoins.get(store)?.deref();
  const known =
    last?.cluster === cluster && last.fromMs <= range.fromMs && range.toMs <= last.toMs ? last : undefined;
  const added = await readRecords(store, cluster, known ?? range, known?.lastId ?? 0);
  if (known !== undefined && added.length === 0) return known;
  const loaded = await inTurn(() =>
    join(cluster, known ?? range, [...(known?.rows.values() ?? []), ...added]),
  );
  if (loaded.rows.size >= LARGE_JOIN) largeJoins.set(store, new WeakRef(loaded));
  return loaded;
}

/** Returns joins that cover `items`, which are sorted newest first. */
export async function readJoins(
  store: HistoryStore,
  cluster: string,
  items: readonly Lifecycle[],
): Promise<EditJoin[]> {
  const ranges: Range[] = [];
  for (const { atMs } of items) {
    // Whole steps let the next page use the same join.
    const [last, fromMs] = [ranges.at(-1), atMs - (atMs % JOIN_REACH_MS)];
    if (last !== undefined && last.fromMs - fromMs <= 2 * JOIN_REACH_MS) last.fromMs = fromMs;
    else ranges.push({ fromMs, toMs: fromMs + JOIN_REACH_MS });
  }
  const joins: EditJoin[] = [];
  for (const range of ranges) {
    const read = Promise.resolve(lastReads.get(store)).then(() => readJoin(store, cluster, range));
    // The next read needs neither this one's error nor its rows.
    lastReads.set(
      store,
      Promise.allSettled([read]).then(() => null),
    );
    joins.push(await read);
  }
  return joins;
}
