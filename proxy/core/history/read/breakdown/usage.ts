/** Divides the CPU, memory, network and disk usage of a member or a cluster among its instances. */

import { stepOfRange } from '#core/domain/chart-range.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { compareInstances } from '#core/domain/instances/instance.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import { inTurn, mapInTurns } from '#core/util/take-turns.ts';
import { MAX_NAMED, type RangeMeans, type UsageBreakdown, type UsageShare } from '#core/wire/breakdown.ts';
import { digitsOf } from '#core/wire/usage-series.ts';
import type { DecodedFacts } from '../decode.ts';
import { type Column, addAt, filled, forEachStep, roundTo, rounded, stepAt } from './axis.ts';
import { computeStatistics, describeInstance, hasProxy, isOnZfs } from './describe-instance.ts';
import { describeDeparture } from './instance-histories.ts';
import { readHighestLoad } from './load.ts';
import { type RankedChart, rankInstances } from './ranking.ts';
import { type InstanceShares, SHARE_SERIES, type ShareSeries, computeShares } from './shares.ts';
import { type BreakdownDeps, type BreakdownQuery, type BreakdownSources, readSources } from './sources.ts';
import { findPeak, findReachedLimits, listFigures } from './tracks.ts';
import { type UnreadSteps, findUnreadSteps, unreadPeriods } from './unread-members.ts';

/** Longer steps would flatten a nightly job. */
const STEPS_MS = { hour: MINUTE_MS, day: 10 * MINUTE_MS, week: 30 * MINUTE_MS, month: 2 * HOUR_MS };
const SERIES = [...SHARE_SERIES, 'memoryTotalBytes', 'processes'] as const;
const MAX_UNMEASURED_NAMED = 3;

/** With `all`, the result also has the mean and the peak of every instance. */
export type UsageBreakdownQuery = BreakdownQuery & { all?: boolean };

const countAndName = (instances: readonly InstanceShares[]): UsageBreakdown['withProxy'] => ({
  count: instances.length,
  instances: instances.slice(0, MAX_UNMEASURED_NAMED).map(({ history }) => history.ref),
});

/** A step is null if none of the instances has a reading. */
function sumShares(
  { steps }: BreakdownSources,
  instances: readonly InstanceShares[],
  name: ShareSeries,
): Column {
  const sums = filled(steps, Number.NaN);
  for (const { shares } of instances)
    if (shares[name] !== undefined)
      forEachStep(shares[name], (share, step) => {
        if (!Number.isNaN(share)) sums[step] = (sums[step] || 0) + share;
      });
  return sums.map((sum) => (Number.isNaN(sum) ? null : sum));
}

async function sumUsage(
  sources: BreakdownSources,
  instances: readonly InstanceShares[],
): Promise<{ usage: UsageShare; means: RangeMeans }> {
  const [usage, means]: [UsageShare, RangeMeans] = [{}, {}];
  for (const name of SHARE_SERIES) {
    for (const { shares, idleMs } of instances)
      if (shares[name])
        means[name] = (means[name] ?? 0) + shares[name].sum / (shares[name].measuredMs + idleMs);
    if (means[name] === undefined) continue;
    const column = await inTurn(() => sumShares(sources, instances, name));
    usage[name] = rounded(column, digitsOf(name) + Number(name === 'cpuCores'));
  }
  return { usage, means };
}

function describePeaks(
  { steps }: BreakdownSources,
  { history: { tracks } }: InstanceShares,
): Pick<UsageBreakdown['instances'][number], 'cpuPeak' | 'memoryPeak'> {
  const [cpuPeak, memoryPeak] = (['cpuCores', 'memoryBytes'] as const).map((name) => {
    const peak = findPeak(tracks, name);
    return peak && { ...peak, value: roundTo(peak.value, digitsOf(name)), step: stepAt(steps, peak.atMs) };
  });
  return { ...(cpuPeak && { cpuPeak }), ...(memoryPeak && { memoryPeak }) };
}

function listAtLimit(
  { histories, atMs }: BreakdownSources,
  instances: readonly InstanceShares[],
): UsageBreakdown['atLimit'] {
  const all = instances.flatMap(({ history: { key, ref, placements, tracks } }) => {
    const limits = findReachedLimits(tracks);
    if (limits.length === 0) return [];
    return {
      ...ref,
      ...describeDeparture(histories, key, placements.at(-1), atMs),
      figures: listFigures(limits),
      lastAtMs: Math.max(...limits.map(({ lastAtMs }) => lastAtMs)),
    };
  });
  all.sort((a, b) => Number(a.gone === 'deleted') - Number(b.gone === 'deleted') || b.lastAtMs - a.lastAtMs);
  return { count: all.length, instances: all.slice(0, MAX_NAMED) };
}

function findUnaccountedMemory(
  sources: BreakdownSources,
  { instances, recordedMs }: { instances: readonly InstanceShares[]; recordedMs: readonly number[] },
  unread: UnreadSteps,
): Column {
  const ofInstances = sumShares(sources, instances, 'memoryBytes');
  const used = filled<number | null>(sources.steps, null);
  // A member's memory stays valid for a while after its instances were last read, and would then include theirs.
  for (const [member, column] of sources.metricByMember('memoryUsed'))
    for (const [step, bytes] of column.entries())
      if (bytes !== null && !unread.get(step)?.includes(member)) addAt(used, step, bytes);
  return used.map((bytes, step) => {
    const rest = bytes === null || recordedMs[step] === 0 ? null : bytes - (ofInstances[step] ?? 0);
    // The two are read at different times, and some servers leave out what the instances count.
    return rest === null || rest < 0 ? null : Math.round(rest);
  });
}

function listUnmeasured(
  { chart, unmeasured }: RankedChart,
  zfsPools: ReadonlySet<string>,
): UsageBreakdown['unmeasured'] {
  const onZfs = chart === 'disk' ? unmeasured.filter(({ history }) => isOnZfs(history, zfsPools)).length : 0;
  return unmeasured.length === 0 ? [] : [{ chart, ...countAndName(unmeasured), onZfs }];
}

export async function readUsageBreakdown(
  deps: BreakdownDeps,
  query: UsageBreakdownQuery,
  { pools, hosts }: Pick<DecodedFacts, 'pools' | 'hosts'>,
): Promise<UsageBreakdown> {
  const sources = await readSources(deps, query, {
    stepMs: stepOfRange(query.range, STEPS_MS),
    series: SERIES,
    metrics: ['memoryUsed', 'answered', 'load1'],
  });
  const { steps, atMs } = sources;
  const { instances: unsorted, recordedMs } = await computeShares(sources);
  const instances = await inTurn(() =>
    unsorted.toSorted((a, b) => compareInstances(a.history.ref, b.history.ref)),
  );
  const { charts, named } = await rankInstances(steps, instances);
  const others = instances.filter((instance) => !named.includes(instance));
  const allPools = [...pools.values()].flatMap(({ value }) => value ?? []);
  const zfsPools = new Set(allPools.flatMap(({ name, pool }) => (pool?.driver === 'zfs' ? name : [])));
  const lackingMemory = await inTurn(() => findUnreadSteps(sources, 'memoryBytes'));
  const lackingRates = await inTurn(() => findUnreadSteps(sources, 'cpuCores'));
  const all = await mapInTurns(query.all ? instances : [], (instance) => ({
    ...describeInstance(sources, instance.history, zfsPools),
    figures: computeStatistics(sources, instance),
    atLimit: listFigures(findReachedLimits(instance.history.tracks)),
  }));
  return {
    nowMs: atMs,
    fromMs: steps.fromMs,
    stepMs: steps.stepMs,
    recorded: recordedMs.map((ms) => ms > 0),
    instances: await Array.fromAsync(named, async (instance) => ({
      ...describeInstance(sources, instance.history, zfsPools),
      ...(await sumUsage(sources, [instance])),
      ...describePeaks(sources, instance),
    })),
    others: { count: others.length, ...(await sumUsage(sources, others)) },
    ...(query.all && { all }),
    atLimit: listAtLimit(sources, instances),
    unnamedLeaders: charts.flatMap(({ chart, leaders }) =>
      leaders.flatMap((leader, step) =>
        leader === null || named.includes(leader.instance)
          ? []
          : { chart, step, name: qualifiedName(leader.instance.history.ref), value: leader.value },
      ),
    ),
    load: await readHighestLoad(deps, sources, hosts),
    unaccountedMemoryBytes: findUnaccountedMemory(sources, { instances, recordedMs }, lackingMemory),
    unread: unreadPeriods(sources, lackingMemory, lackingRates),
    withProxy: countAndName(instances.filter(({ history }) => hasProxy(history))),
    unmeasured: charts.flatMap((chart) => listUnmeasured(chart, zfsPools)),
  };
}
