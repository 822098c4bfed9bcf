/** Reads what a breakdown is made of. Call within `catchStoreErrors`. */

import { type Metric, fromStoredValue } from '#core/domain/resources/metrics.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { HistoryStore, Steps } from '#core/history/store.ts';
import type { UnreadableRow } from '#core/history/stored/read.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { ChartRange } from '#core/wire/series.ts';
import type { StoredSeriesName } from '#core/wire/usage-series.ts';
import { readFollowedSamples } from '../member-names.ts';
import { dataGapsOf } from '../status-history.ts';
import { coveringSteps } from '../steps.ts';
import { unwrap } from '../store-reads.ts';
import { type Column, addAt, breakdownSteps, durationsIn, filled, stepAt, valueAt } from './axis.ts';
import { type InstanceHistories, readInstanceHistories } from './instance-histories.ts';

/** A member's memory and pools can be polled less often than once per step. */
export const SAMPLE_VALID_MS = 5 * MINUTE_MS;

export type BreakdownDeps = {
  store: HistoryStore;
  cluster: string;
  trailingGap(lastMs: number): DataGap[];
  unreadable: UnreadableRow[];
};
/** A null `member` stands for the whole cluster. */
export type BreakdownQuery = { member: string | null; range: ChartRange; atMs: number; signal?: AbortSignal };

export type BreakdownSources = {
  steps: Steps;
  atMs: number;
  histories: InstanceHistories;
  /** For how long history was recorded in each step. */
  watchedMs: number[];
  /** Returns the member's own means, or their sum in the cluster. */
  metric(name: Metric): Column;
  metricByMember(name: Metric): Map<string, Column>;
};

type Selection = {
  stepMs: number;
  series: readonly StoredSeriesName[];
  metrics: readonly Metric[];
  /** Selects the instances of all members, although the metrics are those of one. */
  ofAllMembers?: boolean;
};

async function readWatched(deps: BreakdownDeps, steps: Steps, atMs: number): Promise<number[]> {
  const { store, cluster, trailingGap, unreadable } = deps;
  const last = await unwrap(store.last(cluster));
  if (last === null) return filled(steps, 0);
  const facts = await unwrap(store.over(cluster, ['watch'], steps.fromMs, atMs + 1));
  const gaps = [...dataGapsOf(facts, unreadable), ...trailingGap(last.atMs)].map(({ fromMs, toMs }) => ({
    fromMs,
    toMs: Math.min(toMs ?? Infinity, atMs + 1),
  }));
  const whole = durationsIn(steps, [{ fromMs: last.firstMs, toMs: atMs + 1 }]);
  const missed = durationsIn(steps, gaps);
  return filled(steps, 0).map((_, step) => Math.max(0, valueAt(whole, step) - valueAt(missed, step)));
}

async function readMetrics(
  { store, cluster }: BreakdownDeps,
  { member, atMs }: BreakdownQuery,
  metrics: readonly Metric[],
  steps: Steps,
): Promise<Pick<BreakdownSources, 'metric' | 'metricByMember'>> {
  const stored = await unwrap(store.sampleSteps(steps));
  const validMs = Math.max(stored.stepMs, SAMPLE_VALID_MS);
  const byMetric = new Map<Metric, Map<string, Column>>();
  // One metric at a time, so that other requests to the store are served in between.
  for (const name of metrics) {
    const query = { cluster, ...(member !== null && { members: [member] }), metrics: [name], ...stored };
    const columns = byMetric.getOrInsert(name, new Map());
    for (const { member: own, atMs: fromMs, sum, count } of await readFollowedSamples(store, query, atMs)) {
      if (count === 0) continue;
      const column = columns.getOrInsertComputed(own, () => filled(steps, null));
      const [first, last] = [stepAt(steps, fromMs), stepAt(steps, fromMs + validMs - 1)];
      column.fill(fromStoredValue(name, sum / count), Math.max(0, first), Math.max(0, last + 1));
    }
  }
  const metricByMember = (name: Metric): Map<string, Column> => byMetric.get(name) ?? new Map();
  const metric = (name: Metric): Column => {
    const total = filled<number | null>(steps, null);
    for (const column of metricByMember(name).values())
      for (const [step, value] of column.entries()) if (value !== null) addAt(total, step, value);
    return total;
  };
  return { metric, metricByMember };
}

/** Uses coarser steps if the store no longer has the resolution of `selection`. */
export async function readSources(
  deps: BreakdownDeps,
  query: BreakdownQuery,
  selection: Selection,
  steps = breakdownSteps(query.range, selection.stepMs, query.atMs),
): Promise<BreakdownSources> {
  const { store, cluster, unreadable } = deps;
  const [{ atMs, signal }, { series, metrics, ofAllMembers }] = [query, selection];
  const member = ofAllMembers ? undefined : (query.member ?? undefined);
  const histories = await readInstanceHistories(
    store,
    { ...steps, toMs: atMs + 1, cluster, member, series, signal },
    unreadable,
  );
  if (histories.storedStepMs > steps.stepMs)
    return readSources(deps, query, selection, coveringSteps(steps, histories.storedStepMs));
  const watchedMs = await readWatched(deps, steps, atMs);
  return { steps, atMs, histories, watchedMs, ...(await readMetrics(deps, query, metrics, steps)) };
}
