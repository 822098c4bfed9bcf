/** Measures for how long instances were at a limit, and members overloaded, in the day before a time. */

import { SHORT_LIFE_MS } from '#core/domain/activity/short-lived.ts';
import { ignores } from '#core/domain/instances/instance-ignore.ts';
import { type LimitedFigure, figuresAtLimit, limitedAmountsOf } from '#core/domain/resources/at-limit.ts';
import { topUsers } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { inTurn } from '#core/util/take-turns.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ChartRange } from '#core/wire/series.ts';
import { type BreakdownDeps, type BreakdownSources, readSources } from './sources.ts';
import { isRunning } from './stays.ts';

const SERIES = ['cpuCores', 'memoryBytes', 'memoryTotalBytes', 'processes'] as const;
/** The current minute is not stored yet, and the one before may not be. */
const RECENT = { minutes: 10, range: '12m' } as const;

/** `threads` has the CPU threads of each member. */
export type StrainQuery = { atMs: number; threads: ReadonlyMap<string, number> };

/** `limit` is the one that it reached last. `isOngoing` is set if it was there in each of the last 10 minutes. */
export type TimeAtLimit = InstanceRef & {
  figure: LimitedFigure;
  limit: number;
  ms: number;
  isOngoing: boolean;
};

/** `topUser` is set if it kept more than half of the member's threads busy during that time. */
export type Overload = { member: string; ms: number; peakAtMs: number; topUser?: InstanceRef };

export type Strain = {
  recordedMs: number;
  /** Whether instances ran without any being measured. */
  lacksUsage: boolean;
  /** For how long that was so during the day. */
  unmeasuredMs: number;
  atLimit: TimeAtLimit[];
  overloads: Overload[];
};

/** Uses means, because a peak says nothing about the time. Only the limits of an instance that still exists matter. */
function timesAtLimit({ steps, stays, instances, atMs }: BreakdownSources): Map<string, TimeAtLimit> {
  const found = new Map<string, TimeAtLimit>();
  for (const [key, { ref, readings }] of instances) {
    const own = stays.byInstance.get(key) ?? [];
    const last = own.at(-1);
    if (last === undefined || last.toMs <= atMs || ignores(last.instance, 'at-limit')) continue;
    if (last.instance.ephemeral || atMs - (last.instance.createdAtMs ?? 0) <= SHORT_LIFE_MS) continue;
    const running = own.filter(isRunning);
    for (const { slice, index, step } of readings) {
      const fromMs = steps.fromMs + step * steps.stepMs;
      const stay = running.findLast((each) => each.fromMs < fromMs + steps.stepMs && each.toMs > fromMs);
      if (stay === undefined) continue;
      const [cpuCores = null, memoryBytes = null, memoryTotalBytes = null, processes] = slice.means.map(
        (column) => column[index],
      );
      const reading = { cpuCores, memoryBytes, memoryTotalBytes, ...(processes && { processes }) };
      const amounts = limitedAmountsOf(stay.instance, reading);
      for (const figure of figuresAtLimit(amounts)) {
        if (figure === 'memory' && ignores(last.instance, 'instance-memory-full')) continue;
        const ms = (found.get(`${figure} ${key}`)?.ms ?? 0) + (slice.runningMs[index] ?? 0);
        const limit = amounts[figure].limit ?? 0;
        found.set(`${figure} ${key}`, { ...ref, figure, limit, ms, isOngoing: false });
      }
    }
  }
  return found;
}

function overloadOf(
  sources: BreakdownSources,
  member: string,
  loads: (number | null)[],
  threads: number,
): Overload[] {
  const { steps, watchedMs, instances } = sources;
  const overloaded = new Set([...loads.keys()].filter((step) => (loads[step] ?? 0) > threads));
  if (overloaded.size === 0) return [];
  const users = Array.from(instances.values(), ({ ref, readings }) => {
    const own = readings.filter((each) => each.member === member && overloaded.has(each.step));
    const coreMs = own.map(
      ({ slice, index }) => (slice.means[0]?.[index] ?? 0) * (slice.runningMs[index] ?? 0),
    );
    return { ref, amount: coreMs.reduce((sum, each) => sum + each, 0) };
  });
  const ms = [...overloaded].reduce((sum, step) => sum + (watchedMs[step] ?? 0), 0);
  const topUser = topUsers(users, { amount: threads * ms }).largest?.ref;
  const peak = loads.indexOf(Math.max(...loads.map((load) => load ?? 0)));
  return [{ member, ms, peakAtMs: steps.fromMs + peak * steps.stepMs, ...(topUser && { topUser }) }];
}

function unmeasuredMsOf({ steps, stays, instances, watchedMs }: BreakdownSources): number {
  const measured = new Set<number>();
  for (const { readings } of instances.values()) for (const { step } of readings) measured.add(step);
  const running = [...stays.byInstance.values()].flat().filter(isRunning);
  const ranThrough = (fromMs: number): boolean =>
    running.some((each) => each.fromMs <= fromMs && fromMs + steps.stepMs <= each.toMs);
  return watchedMs
    .filter((_, step) => !measured.has(step) && ranThrough(steps.fromMs + step * steps.stepMs))
    .reduce((sum, ms) => sum + ms, 0);
}

export async function readStrain(deps: BreakdownDeps, { atMs, threads }: StrainQuery): Promise<Strain> {
  const read = (range: ChartRange, stepMs: number): Promise<BreakdownSources> =>
    readSources(
      deps,
      { member: null, range, atMs },
      { stepMs, series: SERIES, metrics: ['load1'], ofAllMembers: true },
    );
  const day = await read('day', 10 * MINUTE_MS);
  const atLimit = await inTurn(() => timesAtLimit(day));
  const recent = await read(RECENT.range, MINUTE_MS);
  const isStillRunning = (key: string): boolean => {
    const last = recent.stays.byInstance.get(key.slice(key.indexOf(' ') + 1))?.at(-1);
    return last !== undefined && isRunning(last);
  };
  for (const [key, latest] of timesAtLimit(recent))
    if (latest.ms >= RECENT.minutes * MINUTE_MS && isStillRunning(key))
      atLimit.set(key, { ...latest, ms: Math.max(latest.ms, atLimit.get(key)?.ms ?? 0), isOngoing: true });
  return {
    recordedMs: day.watchedMs.reduce((sum, ms) => sum + ms, 0),
    lacksUsage: recent.instances.size === 0 && [...recent.stays.byInstance.values()].flat().some(isRunning),
    unmeasuredMs: unmeasuredMsOf(day),
    atLimit: [...atLimit.values()],
    overloads: await inTurn(() =>
      [...day.metricByMember('load1')].flatMap(([member, loads]) =>
        overloadOf(day, member, loads, threads.get(member) ?? Infinity),
      ),
    ),
  };
}
