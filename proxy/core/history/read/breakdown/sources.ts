/** Reads what a breakdown is made of. Call within `catchStoreErrors`. */

import { type Metric, fromStoredValue } from '#core/domain/resources/metrics.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { instanceName } from '#core/history/facts.ts';
import type { HistoryStore, Steps, UsageMeans } from '#core/history/store.ts';
import type { UnreadableRow } from '#core/history/stored/read.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ChartRange } from '#core/wire/series.ts';
import type { StoredSeriesName } from '#core/wire/usage-series.ts';
import { readFollowedSamples } from '../member-names.ts';
import { dataGapsOf } from '../status-history.ts';
import { coveringSteps } from '../steps.ts';
import { stopIfAborted, unwrap } from '../store-reads.ts';
import { type Column, type Period, addAt, breakdownSteps, durationsOf, filled } from './axis.ts';
import { type Stay, type Stays, readStays } from './stays.ts';

/** The store serves other requests between two slices. A multiple of every step. */
const SLICE_MS = 6 * HOUR_MS;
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

/** One step of an instance on one member. Its values are at `index` in the columns of `slice`. */
export type Reading = { step: number; member: string; slice: UsageMeans; index: number };

export type BreakdownSources = {
  steps: Steps;
  atMs: number;
  stays: Stays;
  /** By the key from `Stays.identify`, oldest slice first. */
  instances: Map<string, { ref: InstanceRef; readings: Reading[] }>;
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
  ofAllMembers: boolean;
  /** Limits the readings to the instances that have such a stay. */
  holds?: (stay: Stay) => boolean;
};

/** Returns a function that lists every name of the instances that have a selected stay, and exist in a period. */
function holderNames(stays: Stays, holds: (stay: Stay) => boolean): (period: Period) => string[] {
  const holders = [...stays.byInstance.values()]
    .filter((own) => own.some(holds))
    .map((own) => ({
      names: [...new Set(own.map(({ instance }) => instanceName(instance)))],
      fromMs: own[0]?.fromMs ?? 0,
      toMs: own.reduce((last, { toMs }) => Math.max(last, toMs), 0),
    }));
  return ({ fromMs, toMs }) =>
    holders.filter((each) => each.fromMs < toMs && each.toMs > fromMs).flatMap(({ names }) => names);
}

/** Returns coarser steps instead if the store no longer has the resolution of `steps`. */
async function readInstances(
  { store, cluster, unreadable }: BreakdownDeps,
  { member, atMs, signal }: BreakdownQuery,
  { series, ofAllMembers, holds }: Selection,
  stays: Stays,
  steps: Steps,
): Promise<Pick<BreakdownSources, 'instances'> | { coarser: Steps }> {
  const { stepMs } = steps;
  const instances: BreakdownSources['instances'] = new Map();
  const namesDuring = holds && holderNames(stays, holds);
  for (let fromMs = steps.fromMs, sliceMs = SLICE_MS; fromMs <= atMs;) {
    stopIfAborted(signal);
    const toMs = Math.min((Math.floor(fromMs / sliceMs) + 1) * sliceMs, atMs + 1);
    const query = { cluster, fromMs, toMs, stepMs, series, members: stays.memberNames };
    const found = await unwrap(store.usageMeans({ ...query, instances: namesDuring?.({ fromMs, toMs }) }));
    if (found.storedStepMs > stepMs) return { coarser: coveringSteps(steps, found.storedStepMs) };
    unreadable.push(...found.unreadable);
    // Hourly usage is stored in rows of a day, which shorter slices would each unpack again.
    sliceMs = found.storedStepMs === HOUR_MS ? DAY_MS : SLICE_MS;
    for (const slice of found.items)
      for (let index = 0; index < slice.runningMs.length; index += 1) {
        if (slice.means.every((column) => column[index] === null)) continue;
        const startMs = fromMs + index * stepMs;
        const on = stays.lastMember(slice.member, { fromMs: startMs, toMs: startMs + stepMs });
        if (on === null || (!ofAllMembers && on !== member)) continue;
        const { key, ref } = stays.identify(slice, startMs);
        const own = instances.get(key) ?? { ref, readings: [] };
        if (own.readings.length === 0) instances.set(key, own);
        own.readings.push({ step: (startMs - steps.fromMs) / stepMs, member: on, slice, index });
      }
    fromMs = toMs;
  }
  return { instances };
}

async function readWatched(deps: BreakdownDeps, steps: Steps, atMs: number): Promise<number[]> {
  const { store, cluster, trailingGap, unreadable } = deps;
  const last = await unwrap(store.last(cluster));
  if (last === null) return filled(steps, 0);
  const facts = await unwrap(store.over(cluster, ['watch'], steps.fromMs, atMs + 1));
  const gaps = [...dataGapsOf(facts, unreadable), ...trailingGap(last.atMs)].map(({ fromMs, toMs }) => ({
    fromMs,
    toMs: Math.min(toMs ?? Infinity, atMs + 1),
  }));
  const whole = durationsOf(steps, [{ fromMs: last.firstMs, toMs: atMs + 1 }]);
  const missed = durationsOf(steps, gaps);
  return filled(steps, 0).map((_, step) => Math.max(0, (whole.get(step) ?? 0) - (missed.get(step) ?? 0)));
}

async function readMetrics(
  { store, cluster }: BreakdownDeps,
  { member, atMs }: BreakdownQuery,
  metrics: readonly Metric[],
  steps: Steps,
): Promise<Pick<BreakdownSources, 'metric' | 'metricByMember'>> {
  const stored = await unwrap(store.sampleSteps(steps));
  const rows = await readFollowedSamples(
    store,
    { cluster, ...(member !== null && { members: [member] }), metrics, ...stored },
    atMs,
  );
  const validMs = Math.max(stored.stepMs, SAMPLE_VALID_MS);
  const metricByMember = (name: Metric): Map<string, Column> => {
    const columns = new Map<string, Column>();
    for (const { member: own, metric, atMs: fromMs, sum, count } of rows) {
      if (metric !== name || count === 0) continue;
      const column = columns.get(own) ?? filled<number | null>(steps, null);
      columns.set(own, column);
      for (const step of durationsOf(steps, [{ fromMs, toMs: fromMs + validMs }]).keys())
        column[step] = fromStoredValue(name, sum / count);
    }
    return columns;
  };
  const metric = (name: Metric): Column => {
    const total = filled<number | null>(steps, null);
    for (const column of metricByMember(name).values())
      for (const [step, value] of column.entries()) if (value !== null) addAt(total, step, value);
    return total;
  };
  return { metric, metricByMember };
}

export async function readSources(
  deps: BreakdownDeps,
  query: BreakdownQuery,
  selection: Selection,
  steps = breakdownSteps(query.range, selection.stepMs, query.atMs),
): Promise<BreakdownSources> {
  const { store, cluster, unreadable } = deps;
  const { atMs, signal } = query;
  const member = selection.ofAllMembers ? undefined : (query.member ?? undefined);
  const withVolumes = selection.series.includes('sizeBytes');
  const range = { cluster, fromMs: steps.fromMs, toMs: atMs + 1, member, signal, withVolumes };
  const stays = await readStays(store, range, unreadable);
  const found = await readInstances(deps, query, selection, stays, steps);
  if ('coarser' in found) return readSources(deps, query, selection, found.coarser);
  const watchedMs = await readWatched(deps, steps, atMs);
  const metrics = await readMetrics(deps, query, selection.metrics, steps);
  return { steps, atMs, stays, instances: found.instances, watchedMs, ...metrics };
}
