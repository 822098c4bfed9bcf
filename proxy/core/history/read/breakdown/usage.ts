/** Divides the CPU, memory, network and disk usage of a member or a cluster among its instances. */

import { stepOfRange } from '#core/domain/chart-range.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { compareInstances } from '#core/domain/instances/instance.ts';
import {
  LIMITED_FIGURES,
  type LimitedFigure,
  figuresAtLimit,
  limitedAmountsOf,
} from '#core/domain/resources/at-limit.ts';
import { cpuLimitOf, memoryLimitOf, processLimitOf } from '#core/domain/resources/instance-limits.ts';
import { type ChartPeaks, mostNotable } from '#core/domain/resources/notable.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { PoolsFact } from '#core/history/stored/member.ts';
import { inTurn } from '#core/util/take-turns.ts';
import {
  MAX_NAMED,
  type InstanceStatistics,
  type RangeMeans,
  type UsageBreakdown,
  type UsageShare,
} from '#core/wire/breakdown.ts';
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
import { unreadPeriods, unreadSteps } from './unread-members.ts';

/** Longer steps would flatten a nightly job. */
const STEPS_MS = { hour: MINUTE_MS, day: 10 * MINUTE_MS, week: 30 * MINUTE_MS, month: 2 * HOUR_MS };
const SHARES = BREAKDOWN_CHARTS.flatMap(seriesOfChart);
/** A memory limit in percent is known only from the total. */
const SERIES = [...SHARES, 'memoryTotalBytes' as const, 'processes' as const];
const MAX_UNMEASURED_NAMED = 3;

/** With `all`, the result also has the mean and the peak of every instance. */
export type UsageBreakdownQuery = BreakdownQuery & { all?: boolean };

type Series = (typeof SERIES)[number];
type User = { key: string; ref: InstanceRef; readings: Reading[]; knownMs: Map<number, number> };
/** `leaders` has the largest user of each step. */
type ChartUsers = ChartPeaks<User> & { leaders: Map<number, { user: User; value: number }> };

const namedAmong = (users: readonly User[]): UsageBreakdown['withProxy'] => ({
  count: users.length,
  instances: users.slice(0, MAX_UNMEASURED_NAMED).map(({ ref }) => ref),
});

const ranMsOf = ({ slice, index }: Reading): number => slice.runningMs[index] ?? 0;
const meanOf = ({ slice, index }: Reading, series: number): number | null =>
  slice.means[series]?.[index] ?? null;

/** Returns the highest stored value, which the mean of a step can hide. */
function peakOf({ readings }: User, name: Series): (Reading & { value: number }) | undefined {
  const series = SERIES.indexOf(name);
  let highest: (Reading & { value: number }) | undefined;
  for (const reading of readings) {
    const { slice, index } = reading;
    const value = slice.peaks[2 * series + 1] === index ? (slice.peaks[2 * series] ?? -1) : -1;
    if (value > (highest?.value ?? -1)) highest = { ...reading, value };
  }
  return highest;
}

/** Returns for how long a series was measured, and the sum of its values over that time. */
function integralOf({ readings }: User, name: Series): { sum: number; ranMs: number } {
  const series = SERIES.indexOf(name);
  let [sum, ranMs] = [0, 0];
  for (const reading of readings) {
    const mean = meanOf(reading, series);
    if (mean !== null) [sum, ranMs] = [sum + mean * ranMsOf(reading), ranMs + ranMsOf(reading)];
  }
  return { sum, ranMs };
}

/** The mean covers only the time in which the instance ran. */
function statisticsOf(user: User): InstanceStatistics['figures'] {
  const figures: InstanceStatistics['figures'] = {};
  for (const name of [...SHARES, 'processes' as const]) {
    const { sum, ranMs } = integralOf(user, name);
    const [mean = null, peak = null] = rounded(
      [sum / ranMs, peakOf(user, name)?.value ?? null],
      digitsOf(name),
    );
    if (mean !== null && peak !== null) figures[name] = { mean, peak };
  }
  return figures;
}

/**
 * Adds up the means of instances from `firstStep` on. Only an instance's own records show when it did not run, because
 * the readings of other instances do not prove that its member was read.
 */
function rangeMeansOf(
  { steps, stays, watchedMs }: BreakdownSources,
  firstStep: number,
  users: readonly User[],
): RangeMeans {
  const watched = watchedMs.map((ms, step) => (step < firstStep ? 0 : ms));
  const totalMs = watched.reduce((sum, ms) => sum + ms, 0);
  const means: RangeMeans = {};
  for (const user of users) {
    const running = durationsOf(steps, (stays.byInstance.get(user.key) ?? []).filter(isRunning));
    const expectedMs = [...running].reduce((sum, [step, ms]) => sum + Math.min(ms, watched[step] ?? 0), 0);
    const measuredMs = user.readings.reduce((sum, reading) => sum + ranMsOf(reading), 0);
    // Readings count in whole minutes, so the seconds before the first list of instances must not count either.
    const idleMinutes = Math.max(0, Math.floor((totalMs - Math.max(expectedMs, measuredMs)) / MINUTE_MS));
    for (const name of SHARES) {
      const { sum, ranMs } = integralOf(user, name);
      if (ranMs > 0) means[name] = (means[name] ?? 0) + sum / (ranMs + idleMinutes * MINUTE_MS);
    }
  }
  return means;
}

const LIMITED_SERIES = (['cpuCores', 'memoryBytes', 'processes'] as const).map((name) =>
  SERIES.indexOf(name),
);

/** Compares each step with the limits of its own time, because the usual repair is a higher limit. */
function limitsReached({ steps, stays }: BreakdownSources, user: User): LimitedFigure[] {
  const running = (stays.byInstance.get(user.key) ?? []).filter(isRunning);
  const memoryTotalBytes = peakOf(user, 'memoryTotalBytes')?.value ?? null;
  const reached = new Set<LimitedFigure>();
  for (const reading of user.readings) {
    const { slice, index, step } = reading;
    const highestOf = (series: number): number | null =>
      slice.peaks[2 * series + 1] === index ? (slice.peaks[2 * series] ?? null) : meanOf(reading, series);
    const [cpuCores = null, memoryBytes = null, processes = null] = LIMITED_SERIES.map(highestOf);
    const amounts = { cpuCores, memoryBytes, memoryTotalBytes, ...(processes !== null && { processes }) };
    const fromMs = steps.fromMs + step * steps.stepMs;
    // A step in which a limit changed counts only if both limits agree.
    const [first = [], ...others] = running
      .filter((stay) => stay.fromMs < fromMs + steps.stepMs && stay.toMs > fromMs)
      .map(({ instance }) => figuresAtLimit(limitedAmountsOf(instance, amounts)));
    for (const figure of first) if (others.every((each) => each.includes(figure))) reached.add(figure);
  }
  return LIMITED_FIGURES.filter((figure) => reached.has(figure));
}

/** Returns the highest load of any member in each step, and whose it was. */
function loadOf({ steps, metricByMember }: BreakdownSources): UsageBreakdown['load'] {
  const [values, members] = [filled<number | null>(steps, null), filled<string | null>(steps, null)];
  for (const [member, column] of metricByMember('load1'))
    for (const [step, load] of column.entries())
      if (load !== null && load > (values[step] ?? -1)) [values[step], members[step]] = [load, member];
  return { values: rounded(values, 2), members };
}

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

/**
 * Returns for how long an instance was measured or did not run in each step that has a reading. The readings of other
 * instances do not prove that its member was read.
 */
function knownMsOf(
  { steps, stays, watchedMs }: BreakdownSources,
  key: string,
  readings: readonly Reading[],
): User['knownMs'] {
  const running = durationsOf(steps, (stays.byInstance.get(key) ?? []).filter(isRunning));
  const known = sumsByStep(readings, ranMsOf);
  for (const [step, measuredMs] of known)
    known.set(step, measuredMs + Math.max(0, (watchedMs[step] ?? 0) - (running.get(step) ?? 0)));
  return known;
}

export async function readUsageBreakdown(
  deps: BreakdownDeps,
  query: UsageBreakdownQuery,
  pools: NonNullable<PoolsFact['value']>,
): Promise<UsageBreakdown> {
  const sources = await readSources(deps, query, {
    stepMs: stepOfRange(query.range, STEPS_MS),
    series: query.all ? SERIES : SERIES.slice(0, -1),
    metrics: ['memoryUsed', 'answered', 'load1'],
    ofAllMembers: query.member === null,
  });
  const { steps, stays, atMs } = sources;
  const recordedMs = await inTurn(() => recordedMsOf(sources));
  const users: User[] = [];
  for (const [key, own] of sources.instances)
    users.push({ key, ...own, knownMs: await inTurn(() => knownMsOf(sources, key, own.readings)) });
  users.sort((a, b) => compareInstances(a.ref, b.ref));

  /** The share is null if none of the series was measured. */
  const shareOf = ({ knownMs }: User, reading: Reading, series: readonly number[]): number | null => {
    let sum: number | null = null;
    for (const each of series) {
      const mean = meanOf(reading, each);
      if (mean !== null) sum = (sum ?? 0) + mean;
    }
    if (sum === null) return null;
    const stepMs = recordedMs[reading.step] || steps.stepMs;
    return (sum * ranMsOf(reading)) / Math.min(stepMs, knownMs.get(reading.step) || stepMs);
  };
  const columnOf = (some: readonly User[], name: keyof UsageShare): Column => {
    const column = filled<number | null>(steps, null);
    const series = [SERIES.indexOf(name)];
    for (const user of some)
      for (const reading of user.readings) {
        const share = shareOf(user, reading, series);
        if (share !== null) addAt(column, reading.step, share);
      }
    return column;
  };
  const usageOf = async (some: readonly User[]): Promise<UsageShare> => {
    const usage: UsageShare = {};
    for (const name of SHARES) {
      const column = await inTurn(() => columnOf(some, name));
      if (column.some((value) => value !== null))
        usage[name] = rounded(column, digitsOf(name) + Number(name === 'cpuCores'));
    }
    return usage;
  };
  const peaksOf = (chart: BreakdownChart): ChartUsers => {
    const leaders: ChartUsers['leaders'] = new Map();
    const totals = filled(steps, 0);
    const peaks = new Map<User, number>();
    const series = seriesOfChart(chart).map((name) => SERIES.indexOf(name));
    for (const user of users) {
      let peak: number | null = null;
      for (const reading of user.readings) {
        const share = shareOf(user, reading, series);
        if (share === null) continue;
        addAt(totals, reading.step, share);
        peak = Math.max(peak ?? 0, share);
        if (share > (leaders.get(reading.step)?.value ?? 0))
          leaders.set(reading.step, { user, value: share });
      }
      if (peak !== null) peaks.set(user, peak);
    }
    return { peaks, leaders, highestTotal: Math.max(...totals) };
  };

  const zfsPools = new Set(pools.flatMap(({ name, pool }) => (pool?.driver === 'zfs' ? name : [])));
  const lastStayOf = ({ key }: User) => stays.byInstance.get(key)?.at(-1);
  const isOnZfs = (user: User): boolean => {
    const instance = lastStayOf(user)?.instance;
    return instance?.type === 'container' && zfsPools.has(rootPoolOf(instance) ?? '');
  };
  const hasProxy = ({ key }: User): boolean =>
    stays.byInstance.get(key)?.some(({ instance }) => instance.hasProxy) === true;
  const describe = (user: User): Omit<InstanceStatistics, 'figures' | 'atLimit'> => {
    const last = lastStayOf(user);
    const totalBytes = user.readings
      .map((each) => meanOf(each, SERIES.indexOf('memoryTotalBytes')))
      .findLast((each) => each !== null);
    const own = stays.byInstance.get(user.key) ?? [];
    const cpuLimitCores = unchanged(own.map(({ instance }) => cpuLimitOf(instance)));
    const memoryLimitBytes = unchanged(
      own.map(({ instance }) => memoryLimitOf(instance, totalBytes ?? null)),
    );
    const processLimit = unchanged(own.map(({ instance }) => processLimitOf(instance)));
    return {
      ...user.ref,
      ...(last && { type: last.instance.type, member: last.member }),
      ...goneOf(stays, user.key, last, atMs),
      ...(processLimit !== null && { processLimit }),
      ...(cpuLimitCores !== null && { cpuLimitCores }),
      ...(memoryLimitBytes !== null && { memoryLimitBytes: Math.round(memoryLimitBytes) }),
      ...(isOnZfs(user) && { isOnZfs: true }),
      ...(hasProxy(user) && { hasProxy: true }),
    };
  };

  const charts: (ChartUsers & { chart: BreakdownChart })[] = [];
  for (const chart of BREAKDOWN_CHARTS) charts.push({ chart, ...(await inTurn(() => peaksOf(chart))) });
  // A short peak of memory hardly changes the mean of a step.
  const memory = charts.find(({ chart }) => chart === 'memory');
  const excessOf = (user: User): number =>
    (peakOf(user, 'memoryBytes')?.value ?? 0) - (memory?.peaks.get(user) ?? 0);
  const spikes = users.flatMap((user) =>
    excessOf(user) > (memory?.peaks.get(user) ?? 0) / 2 ? [[user, excessOf(user)] as const] : [],
  );
  const named = mostNotable(
    [...charts, { peaks: new Map(spikes), highestTotal: memory?.highestTotal ?? 0 }],
    MAX_NAMED,
  );
  const others = users.filter((user) => !named.includes(user));
  const all: InstanceStatistics[] = [];
  for (const user of query.all ? users : [])
    all.push(
      await inTurn(() => ({
        ...describe(user),
        figures: statisticsOf(user),
        atLimit: limitsReached(sources, user),
      })),
    );
  const recorded = recordedMs.map((ms) => ms > 0);
  const figuresOf = async (some: readonly User[]): Promise<{ usage: UsageShare; means: RangeMeans }> => ({
    usage: await usageOf(some),
    means: await inTurn(() => rangeMeansOf(sources, recorded.indexOf(true), some)),
  });
  const instanceMemory = await inTurn(() => columnOf(users, 'memoryBytes'));
  // A member's memory stays valid for a while after its instances were last read, and would then include theirs.
  const lackingMemory = await inTurn(() => unreadSteps(sources, SERIES.indexOf('memoryBytes')));
  const usedMemory = filled<number | null>(steps, null);
  for (const [member, column] of sources.metricByMember('memoryUsed'))
    for (const [step, used] of column.entries())
      if (used !== null && !lackingMemory.get(step)?.includes(member)) addAt(usedMemory, step, used);
  return {
    nowMs: atMs,
    fromMs: steps.fromMs,
    stepMs: steps.stepMs,
    recorded,
    instances: await Promise.all(
      named.map(async (user) => {
        const peak = peakOf(user, 'memoryBytes');
        const memoryPeak = peak && {
          value: peak.value,
          step: peak.step,
          atMs: peak.slice.memoryPeakAtMs ?? atMs,
        };
        return { ...describe(user), ...(await figuresOf([user])), ...(memoryPeak && { memoryPeak }) };
      }),
    ),
    others: { count: others.length, ...(await figuresOf(others)) },
    ...(query.all && { all }),
    unnamedLeaders: charts.flatMap(({ chart, leaders }) =>
      [...leaders].flatMap(([step, { user, value }]) =>
        named.includes(user) ? [] : { chart, step, name: qualifiedName(user.ref), value },
      ),
    ),
    load: await inTurn(() => loadOf(sources)),
    unaccountedMemoryBytes: usedMemory.map((used, step) => {
      const rest = used === null || recordedMs[step] === 0 ? null : used - (instanceMemory[step] ?? 0);
      // The two are read at different times, and some servers leave out what the instances count.
      return rest === null || rest < 0 ? null : Math.round(rest);
    }),
    unread: await inTurn(() =>
      unreadPeriods(sources, lackingMemory, unreadSteps(sources, SERIES.indexOf('cpuCores'))),
    ),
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
