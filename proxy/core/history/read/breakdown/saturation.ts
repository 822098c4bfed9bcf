/** Measures for how long instances were at a limit, and members overloaded, in the day before a time. */

import { SHORT_LIFE_MS } from '#core/domain/activity/limits.ts';
import { ignores } from '#core/domain/instances/instance-ignore.ts';
import { haveSameLimit } from '#core/domain/resources/at-limit.ts';
import { topUsers } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { isRunning } from '#core/history/usage-summary.ts';
import { inTurn } from '#core/util/take-turns.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ChartRange } from '#core/wire/series.ts';
import { type Column, forEachStep, startOfStep, valueAt } from './axis.ts';
import { type InstanceHistory, listRunning, selectMember } from './instance-histories.ts';
import { rankChart } from './ranking.ts';
import { computeShares } from './shares.ts';
import { type BreakdownDeps, type BreakdownSources, readSources } from './sources.ts';
import { type ReachedLimit, findReachedLimits, measuredMsBySteps } from './tracks.ts';

const SERIES = ['cpuCores', 'memoryBytes', 'memoryTotalBytes', 'processes'] as const;
/** The current minute is not stored yet, and the one before may not be. */
const RECENT = { minutes: 10, range: '12m' } as const;

/** `threads` has the CPU threads of each member. */
export type SaturationQuery = { atMs: number; threads: ReadonlyMap<string, number> };

/** An `ongoing` limit was reached in each of the last 10 minutes. A `former` one has been changed or removed since. */
export type InstanceAtLimit = InstanceRef & ReachedLimit & { state: 'ongoing' | 'past' | 'former' };

/** `topUser` is the largest user at the peak, if it kept more than half of the member's threads busy during that time. */
export type Overload = { member: string; ms: number; peakAtMs: number; topUser?: InstanceRef };

export type Saturation = {
  recordedMs: number;
  /** Whether instances ran without any being measured. */
  lacksUsage: boolean;
  /** For how long that was so during the day. */
  unmeasuredMs: number;
  atLimit: InstanceAtLimit[];
  overloads: Overload[];
};

/** Only the limits of an instance that still exists matter. `recent` is its history in the last minutes. */
function findLimits(
  { ref, placements, tracks }: InstanceHistory,
  recent: InstanceHistory | undefined,
  atMs: number,
): InstanceAtLimit[] {
  const last = placements.at(-1);
  if (last === undefined || last.toMs <= atMs || ignores(last.settings, 'at-limit')) return [];
  if (last.settings.ephemeral || atMs - (last.identity.createdAtMs ?? 0) <= SHORT_LIFE_MS) return [];
  const ongoing = findReachedLimits(isRunning(last) ? (recent?.tracks ?? []) : []).filter(
    ({ figure, settings, ms }) =>
      ms >= RECENT.minutes * MINUTE_MS && haveSameLimit(figure, settings, last.settings),
  );
  return findReachedLimits(tracks).flatMap((reached) => {
    const { figure } = reached;
    if (figure === 'memory' && ignores(last.settings, 'instance-memory-full')) return [];
    if (!haveSameLimit(figure, reached.settings, last.settings))
      return { ...ref, ...reached, state: 'former' };
    const isOngoing = ongoing.some((each) => each.figure === figure);
    return { ...ref, ...reached, state: isOngoing ? 'ongoing' : 'past' };
  });
}

/** Names no instance if another leads the member's CPU chart at the peak, because the linked page would name that. */
async function findOverload(
  cluster: BreakdownSources,
  member: string,
  loads: Column,
  threads: number,
): Promise<Overload[]> {
  const { steps, watchedMs } = cluster;
  const overloaded = [...loads.keys()].filter((step) => (loads[step] ?? 0) > threads);
  if (overloaded.length === 0) return [];
  const integrate = (valueIn: (step: number) => number): number =>
    overloaded.reduce((sum, step) => sum + (valueIn(step) || 0) * (watchedMs[step] ?? 0), 0);
  const ms = integrate(() => 1);
  const peak = loads.indexOf(Math.max(...loads.map((load) => load ?? 0)));

  const histories = await inTurn(() => selectMember(cluster.histories, member));
  const { instances } = await computeShares({ ...cluster, histories });
  const users = instances.flatMap(({ history, shares: { cpuCores } }) =>
    cpuCores ? { history, amount: integrate((step) => valueAt(cpuCores, step)) } : [],
  );
  const leader = rankChart(steps, instances, 'cpu').leaders[peak]?.instance.history;
  const largest = topUsers(users, { amount: threads * ms }).largest?.history;
  // An overloaded host can fail to report its usage at the peak.
  const usedMost = largest && (leader ?? largest) === largest;
  return [{ member, ms, peakAtMs: startOfStep(steps, peak), ...(usedMost && { topUser: largest.ref }) }];
}

function findMeasuredSteps({ steps, histories }: BreakdownSources): Set<number> {
  const measured = new Set<number>();
  for (const { tracks } of histories.byKey.values())
    forEachStep(measuredMsBySteps(steps, tracks), (ms, step) => ms > 0 && measured.add(step));
  return measured;
}

function findUnmeasuredMs(sources: BreakdownSources): number {
  const { steps, watchedMs } = sources;
  const [measured, running] = [findMeasuredSteps(sources), listRunning(sources.histories)];
  const ranThrough = (fromMs: number): boolean =>
    running.some((each) => each.fromMs <= fromMs && fromMs + steps.stepMs <= each.toMs);
  return watchedMs
    .filter((_, step) => !measured.has(step) && ranThrough(startOfStep(steps, step)))
    .reduce((sum, ms) => sum + ms, 0);
}

export async function readSaturation(
  deps: BreakdownDeps,
  { atMs, threads }: SaturationQuery,
): Promise<Saturation> {
  const read = (range: ChartRange, stepMs: number, metrics: 'load1'[]): Promise<BreakdownSources> =>
    readSources(deps, { member: null, range, atMs }, { stepMs, series: SERIES, metrics });
  const day = await read('day', 10 * MINUTE_MS, ['load1']);
  const recent = await read(RECENT.range, MINUTE_MS, []);
  const overloads: Overload[] = [];
  for (const [member, loads] of day.metricByMember('load1'))
    overloads.push(...(await findOverload(day, member, loads, threads.get(member) ?? Infinity)));
  return {
    recordedMs: day.watchedMs.reduce((sum, ms) => sum + ms, 0),
    lacksUsage: findMeasuredSteps(recent).size === 0 && listRunning(recent.histories).length > 0,
    unmeasuredMs: findUnmeasuredMs(day),
    atLimit: [...day.histories.byKey.values()].flatMap((history) =>
      findLimits(history, recent.histories.byKey.get(history.key), atMs),
    ),
    overloads,
  };
}
