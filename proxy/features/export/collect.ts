/** Loads the history of a time range for all export formats. */
import type { Cluster } from '../../cluster/cluster.ts';
import { assessMoment } from '../../domain/recording-gap.ts';
import type { Past, RangeQuery } from '../../history/history.ts';
import type { HistoryStore, Page, StoreFailure, Stored } from '../../history/store.ts';
import { type Result, err, ok } from '../../result.ts';
import { NOT_KEPT } from '../../http/request/at.ts';
import type { Range } from '../../http/request/range.ts';
import type { Verdict } from '../../wire/verdict.ts';
import { findOutage } from './outage.ts';
import type { Incident } from './report.ts';

export type Collected = Pick<Incident, 'happenings' | 'cut' | 'start' | 'end' | 'outage'>;

export async function collect(
  { key, past }: Pick<Cluster, 'key' | 'past'>,
  store: HistoryStore,
  range: Range,
  nowMs: number,
): Promise<Result<Collected, StoreFailure>> {
  const { fromMs, toMs } = range;
  const trails = await past.trails(fromMs, toMs, nowMs);
  if (!trails.ok) return trails;
  if (trails.value === undefined) return err(NOT_KEPT);
  const query = { fromMs, toMs };
  const changes = await everyPage(query, past.changes);
  if (!changes.ok) return changes;
  const occurrences = await everyPage(query, past.occurrences);
  if (!occurrences.ok) return occurrences;
  const notes = await store.notes(key, fromMs, toMs, false);
  if (!notes.ok) return notes;
  const start = await verdictAt(past, Math.min(fromMs, nowMs));
  if (!start.ok) return start;
  const end = await verdictAt(past, Math.min(toMs, nowMs));
  if (!end.ok) return end;
  const happenings = {
    trails: trails.value,
    changes: changes.value.items,
    occurrences: occurrences.value.items,
    notes: notes.value,
  };
  const outage = await findOutage(past, happenings, range, nowMs);
  if (!outage.ok) return outage;
  return ok({
    happenings,
    cut: changes.value.cut || occurrences.value.cut,
    start: start.value,
    end: end.value,
    outage: outage.value,
  });
}

/** The limit per list. A larger export would be slow to generate and too long to read. */
const MAX_ITEMS = 20_000;
const PAGE_ITEMS = 1000;

/** Returns the newest `MAX_ITEMS` items, sorted oldest first. */
async function everyPage<T>(
  query: Pick<RangeQuery, 'fromMs' | 'toMs'>,
  ask: (query: RangeQuery) => Stored<Page<T>>,
): Promise<Result<{ items: T[]; cut: boolean }, StoreFailure>> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await ask({ ...query, limit: PAGE_ITEMS, cursor });
    if (!page.ok) return page;
    items.push(...page.value.items);
    cursor = page.value.next ?? undefined;
  } while (cursor !== undefined && items.length < MAX_ITEMS);
  return ok({ items: items.toReversed(), cut: cursor !== undefined });
}

/** Returns null if recording had not started at that time. */
async function verdictAt(past: Past, atMs: number): Promise<Result<Verdict | null, StoreFailure>> {
  const found = await past.view(atMs);
  if (!found.ok) return found;
  const { view, moment } = found.value;
  return ok(moment.state === 'before' ? null : assessMoment(view.snapshot, moment));
}
