/** Divides the CPU, memory, network and disk usage of a member among its instances. */

import { compareInstances } from '#core/domain/instances/instance.ts';
import { cpuLimitOf, memoryLimitOf } from '#core/domain/resources/instance-limits.ts';
import { type ChartPeaks, mostNotable } from '#core/domain/resources/notable.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { PoolsFact } from '#core/history/stored/member.ts';
import { MAX_NAMED, type UsageBreakdown, type UsageShare } from '#core/wire/breakdown.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { BREAKDOWN_CHARTS, type BreakdownChart, digitsOf, seriesOfChart } from '#core/wire/usage-series.ts';
import { type Column, addAt, durationsOf, filled, rounded } from './axis.ts';
import {
  type BreakdownDeps,
  type BreakdownQuery,
  type BreakdownSources,
  type Reading,
  readSources,
} from './sources.ts';
import { goneOf, isRunning, rootPoolOf } from './stays.ts';

/** Longer steps would flatten a nightly job. */
const STEPS_MS = { hour: MINUTE_MS, day: 10 * MINUTE_MS, week: 30 * MINUTE_MS, month: 2 * HOUR_MS };
const SHARES = BREAKDOWN_CHARTS.flatMap(seriesOfChart);
/** A memory limit in percent is known only from the total. */
const SERIES = [...SHARES, 'memoryTotalBytes' as const];
const MAX_UNMEASURED_NAMED = 3;

type User = { key: string; ref: InstanceRef; readings: Reading[] };

const namedAmong = (users: readonly User[]): UsageBreakdown['withProxy'] => ({
  count: users.length,
  instances: users.slice(0, MAX_UNMEASURED_NAMED).map(({ ref }) => ref),
});

const ranMsOf = ({ slice, index }: Reading): number => slice.runningMs[index] ?? 0;
const meanOf = ({ slice, index }: Reading, name: (typeof SERIES)[number]): number | null =>
  slice.means[SERIES.indexOf(name)]?.[index] ?? null;

/** A limit that changed during the range would be wrong beside part of the usage. */
const unchanged = (limits: readonly (number | null)[]): number | null =>
  new Set(limits).size === 1 ? (limits[0] ?? null) : null;

function sumsByStep(
  readings: readonly Reading[],
  valueOf: (reading: Reading) => number | null,
): Map<number, number> {
  const sums = new Map<number, number>();
  for (const reading of readings) {
    const value = valueOf(reading);
    if (value !== null) sums.set(reading.step, (sums.get(reading.step) ?? 0) + value);
  }
  return sums;
}

/**
 * Returns for how long each step was measured. The store says only for how long each instance was, so the instance that
 * ran longest shows how much is missing. Time in which it did not run counts as measured, or short jobs on an otherwise
 * idle member would fill their steps.
 */
function recordedMsOf({ steps, stays, instances, watchedMs, metric }: BreakdownSources): number[] {
  const highest = (all: Iterable<Map<number, number>>): number[] => {
    const column = filled(steps, 0);
    for (const each of all) for (const [step, ms] of each) column[step] = Math.max(column[step] ?? 0, ms);
    return column;
  };
  const measured = highest(Array.from(instances.values(), ({ readings }) => sumsByStep(readings, ranMsOf)));
  const expected = highest(
    Array.from(stays.byInstance.values(), (own) => durationsOf(steps, own.filter(isRunning))),
  );
  const answered = metric('answered');
  return measured.map((measuredMs, step) => {
    const expectedMs = expected[step] ?? 0;
    if (measuredMs === 0 && (expectedMs > 0 || !answered[step])) return 0;
    return Math.min(steps.stepMs, measuredMs + Math.max(0, (watchedMs[step] ?? 0) - expectedMs));
  });
}

export async function readUsageBreakdown(
  deps: BreakdownDeps,
  query: BreakdownQuery,
  pools: NonNullable<PoolsFact['value']>,
): Promise<UsageBreakdown> {
  const sources = await readSources(deps, query, {
    stepMs: STEPS_MS[query.range],
    series: SERIES,
    metrics: ['memoryUsed', 'answered'],
    ofAllMembers: false,
  });
  const { steps, stays, atMs } = sources;
  const recordedMs = recordedMsOf(sources);
  const users = Array.from(sources.instances, ([key, own]): User => ({ key, ...own })).toSorted((a, b) =>
    compareInstances(a.ref, b.ref),
  );

  /** The share is null if none of the series was measured. */
  const shareOf = (reading: Reading, names: readonly (keyof UsageShare)[]): number | null => {
    let sum: number | null = null;
    for (const name of names) {
      const mean = meanOf(reading, name);
      if (mean !== null) sum = (sum ?? 0) + mean;
    }
    return sum === null ? null : (sum * ranMsOf(reading)) / (recordedMs[reading.step] || steps.stepMs);
  };
  const columnOf = (some: readonly User[], name: keyof UsageShare): Column => {
    const column = filled<number | null>(steps, null);
    for (const { readings } of some)
      for (const reading of readings) {
        const share = shareOf(reading, [name]);
        if (share !== null) addAt(column, reading.step, share);
      }
    return column;
  };
  const usageOf = (some: readonly User[]): UsageShare => {
    const usage: UsageShare = {};
    for (const name of SHARES) {
      const column = columnOf(some, name);
      if (column.some((value) => value !== null))
        usage[name] = rounded(column, digitsOf(name) + Number(name === 'cpuCores'));
    }
    return usage;
  };
  const peaksOf = (chart: BreakdownChart): ChartPeaks<User> => {
    const totals = filled(steps, 0);
    const peaks = new Map<User, number>();
    for (const user of users)
      for (const [step, share] of sumsByStep(user.readings, (each) => shareOf(each, seriesOfChart(chart)))) {
        addAt(totals, step, share);
        peaks.set(user, Math.max(peaks.get(user) ?? 0, share));
      }
    return { peaks, highestTotal: Math.max(...totals) };
  };

  const zfsPools = new Set(pools.flatMap(({ name, pool }) => (pool?.driver === 'zfs' ? name : [])));
  const lastStayOf = ({ key }: User) => stays.byInstance.get(key)?.at(-1);
  const isOnZfs = (user: User): boolean => {
    const instance = lastStayOf(user)?.instance;
    return instance?.type === 'container' && zfsPools.has(rootPoolOf(instance) ?? '');
  };
  const hasProxy = ({ key }: User): boolean =>
    stays.byInstance.get(key)?.some(({ instance }) => instance.hasProxy) === true;
  const describe = (user: User): UsageBreakdown['instances'][number] => {
    const last = lastStayOf(user);
    const totalBytes = user.readings
      .map((each) => meanOf(each, 'memoryTotalBytes'))
      .findLast((each) => each !== null);
    const own = stays.byInstance.get(user.key) ?? [];
    const cpuLimitCores = unchanged(own.map(({ instance }) => cpuLimitOf(instance)));
    const memoryLimitBytes = unchanged(
      own.map(({ instance }) => memoryLimitOf(instance, totalBytes ?? null)),
    );
    return {
      ...user.ref,
      ...(last && { type: last.instance.type }),
      ...goneOf(stays, user.key, last, atMs),
      usage: usageOf([user]),
      ...(cpuLimitCores !== null && { cpuLimitCores }),
      ...(memoryLimitBytes !== null && { memoryLimitBytes: Math.round(memoryLimitBytes) }),
      ...(isOnZfs(user) && { isOnZfs: true }),
      ...(hasProxy(user) && { hasProxy: true }),
    };
  };

  const charts = BREAKDOWN_CHARTS.map((chart) => ({ chart, ...peaksOf(chart) }));
  const named = mostNotable(charts, MAX_NAMED);
  const others = users.filter((user) => !named.includes(user));
  const instanceMemory = columnOf(users, 'memoryBytes');
  return {
    nowMs: atMs,
    fromMs: steps.fromMs,
    stepMs: steps.stepMs,
    recorded: recordedMs.map((ms) => ms > 0),
    instances: named.map(describe),
    others: { count: others.length, usage: usageOf(others) },
    unaccountedMemoryBytes: sources.metric('memoryUsed').map((used, step) => {
      const rest = used === null || recordedMs[step] === 0 ? null : used - (instanceMemory[step] ?? 0);
      // The two are read at different times, and some servers leave out what the instances count.
      return rest === null || rest < 0 ? null : Math.round(rest);
    }),
    withProxy: namedAmong(users.filter(hasProxy)),
    unmeasured: charts.flatMap(({ chart, peaks }) => {
      const missing = users.filter((user) => !peaks.has(user));
      if (missing.length === 0) return [];
      return {
        chart,
        ...namedAmong(missing),
        onZfs: chart === 'disk' ? missing.filter(isOnZfs).length : 0,
      };
    }),
  };
}
