/** Loads the history of a time range for all export formats. */
import type { Cluster } from '../../cluster/cluster.ts';
import { openProblemChanges } from '../../domain/problem-periods.ts';
import { assessAtTime } from '../../domain/recording-gap.ts';
import type { HistoryReader, RangeQuery } from '../../history/history.ts';
import type { HistoryStore, Page, StoreFailure, StoreResult } from '../../history/store.ts';
import { type Result, err, ok } from '../../result.ts';
import { NO_HISTORY } from '../../http/request/at.ts';
import type { Range } from '../../http/request/range.ts';
import type { Change } from '../../wire/change.ts';
import type { Verdict } from '../../wire/verdict.ts';
import { findOutage } from './outage.ts';
import type { Incident } from './report.ts';

export type ExportData = Pick<Incident, 'happenings' | 'cut' | 'start' | 'end' | 'outage'>;

export async function collectExportData(
  { key, history }: Pick<Cluster, 'key' | 'history'>,
  store: HistoryStore,
  range: Range,
  nowMs: number,
): Promise<Result<ExportData, StoreFailure>> {
  const { fromMs, toMs } = range;
  const trails = await history.trails(fromMs, toMs, nowMs);
  if (!trails.ok) return trails;
  if (trails.value === undefined) return err(NO_HISTORY);
  const query = { fromMs, toMs };
  const changes = await readAllPages(query, history.changes);
  if (!changes.ok) return changes;
  const occurrences = await readAllPages(query, history.occurrences);
  if (!occurrences.ok) return occurrences;
  const notes = await store.notes(key, fromMs, toMs, false);
  if (!notes.ok) return notes;
  const start = await stateAt(history, Math.min(fromMs, nowMs));
  if (!start.ok) return start;
  const end = await stateAt(history, Math.min(toMs, nowMs));
  if (!end.ok) return end;
  const happenings = {
    trails: trails.value,
    changes: changes.value.items,
    occurrences: occurrences.value.items,
    notes: notes.value,
    openProblems: start.value?.openProblems ?? [],
  };
  const outage = await findOutage(history, happenings, range, nowMs);
  if (!outage.ok) return outage;
  return ok({
    happenings,
    cut: changes.value.cut || occurrences.value.cut,
    start: start.value?.verdict ?? null,
    end: end.value?.verdict ?? null,
    outage: outage.value,
  });
}

/**
 * The maximum number of items in each exported list. A larger export would be slow to generate and too long
 * to read.
 */
const MAX_ITEMS = 20_000;
const PAGE_ITEMS = 1000;

/** Returns the newest `MAX_ITEMS` items, sorted oldest first. */
async function readAllPages<T>(
  query: Pick<RangeQuery, 'fromMs' | 'toMs'>,
  readPage: (query: RangeQuery) => StoreResult<Page<T>>,
): Promise<Result<{ items: T[]; cut: boolean }, StoreFailure>> {
  const items: T[] = [];
  let cursor: string | undefined;
  do {
    const page = await readPage({ ...query, limit: PAGE_ITEMS, cursor });
    if (!page.ok) return page;
    items.push(...page.value.items);
    cursor = page.value.next ?? undefined;
  } while (cursor !== undefined && items.length < MAX_ITEMS);
  return ok({ items: items.toReversed(), cut: cursor !== undefined });
}

type PastState = { verdict: Verdict; openProblems: Change[] };

/** Returns null if recording had not started at that time. */
async function stateAt(past: HistoryReader, atMs: number): Promise<Result<PastState | null, StoreFailure>> {
  const result = await past.view(atMs);
  if (!result.ok) return result;
  const { view, moment } = result.value;
  if (moment.state === 'before') return ok(null);
  return ok({
    verdict: assessAtTime(view.snapshot, moment),
    openProblems: openProblemChanges(view.snapshot),
  });
}
