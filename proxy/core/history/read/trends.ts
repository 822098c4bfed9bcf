/** Combines the history of all members into the trends of the overview. */

import { type Metric, fromStoredValue, poolMetric } from '#core/domain/resources/metrics.ts';
import { poolSpacesOf } from '#core/domain/resources/pools.ts';
import { TREND_RANGES, type TrendRange } from '#core/domain/trend-ranges.ts';
import type { DataGap } from '#core/wire/history-point.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { LoadTrends } from '#core/wire/trends.ts';
import { type Trends } from '#core/wire/trends.ts';
import type { Fact, SampleRow, Steps } from '../store.ts';
import { SlowPollsFact } from '../stored/cluster.ts';
import { CountsFact } from '../stored/member.ts';
import { type UnreadableRow, readRow } from '../stored/read.ts';

export function trendRange(atMs: number, range: TrendRange = '24h'): Steps {
  const { lengthMs, stepMs } = TREND_RANGES[range];
  const toMs = atMs - (atMs % stepMs);
  return { fromMs: toMs - lengthMs, toMs, stepMs };
}

/** What 100% of each sampled metric is, by member. */
export type Capacities = ReadonlyMap<string, ReadonlyMap<Metric, number | null>>;

export const capacitiesOf = (members: readonly Member[]): Capacities =>
  new Map(
    members.map(({ server_name, vitals }) => [
      server_name,
      new Map([
        ['load1', vitals.cpuThreads],
        ['memoryUsed', vitals.memory?.totalBytes ?? null],
        ...poolSpacesOf(vitals).map(({ name, totalBytes }) => [poolMetric(name), totalBytes] as const),
      ]),
    ]),
  );

/** One fraction per step. A step with nothing below the line has no data. */
type Fractions = { above: number; below: number }[];

const noFractions = ({ fromMs, toMs, stepMs }: Steps): Fractions =>
  Array.from({ length: (toMs - fromMs) / stepMs }, () => ({ above: 0, below: 0 }));

const columnOf = (fractions: Fractions): (number | null)[] =>
  fractions.map(({ above, below }) => (below === 0 ? null : Number((above / below).toFixed(3))));

type TrendSources = Steps & {
  capacities: Capacities;
  samples: readonly SampleRow[];
  /** The instance counts and the status of their poll. */
  facts: readonly Fact[];
  gaps: readonly DataGap[];
};

/** Each step covers the members that have a sample in it. */
export function trendsOf(sources: TrendSources, unreadable: UnreadableRow[]): Trends {
  const { fromMs, stepMs, capacities, samples } = sources;
  const [load, memory, pool] = [noFractions(sources), noFractions(sources), noFractions(sources)];
  for (const { member, metric, atMs, sum, count } of samples) {
    const fractions = metric === 'load1' ? load : metric === 'memoryUsed' ? memory : pool;
    const step = fractions[(atMs - fromMs) / stepMs];
    const capacity = capacities.get(member)?.get(metric) ?? 0;
    if (step === undefined || capacity === 0 || count === 0) continue;
    const used = fromStoredValue(metric, sum / count);
    if (fractions === pool) {
      step.above = Math.max(step.above, used / capacity);
      step.below = 1;
    } else {
      step.above += used;
      step.below += capacity;
    }
  }
  return {
    fromMs,
    stepMs,
    load: columnOf(load),
    memory: columnOf(memory),
    fullestPool: columnOf(pool),
    runningInstances: columnOf(runningInstances(sources, unreadable)),
  };
}

export function loadTrendsOf(
  steps: Steps,
  names: readonly string[],
  samples: readonly SampleRow[],
): LoadTrends {
  const { fromMs, stepMs } = steps;
  const loads = new Map(names.map((name) => [name, noFractions(steps)]));
  for (const { member, atMs, sum, count } of samples) {
    const step = loads.get(member)?.[(atMs - fromMs) / stepMs];
    if (step !== undefined && count > 0)
      Object.assign(step, { above: fromStoredValue('load1', sum / count), below: 1 });
  }
  return {
    fromMs,
    stepMs,
    members: Object.fromEntries([...loads].map(([name, own]) => [name, columnOf(own)])),
  };
}

/** Weights each count by the time for which it was observed. */
function runningInstances(sources: TrendSources, unreadable: UnreadableRow[]): Fractions {
  const { fromMs, stepMs, facts, gaps } = sources;
  const byMember = new Map<string, number>();
  let [running, openGaps, isListFresh] = [0, 0, false];
  const apply = (fact: Fact): void => {
    if (fact.kind === 'rings') {
      const poll = readRow(SlowPollsFact, fact, unreadable)?.instances;
      isListFresh = poll?.status === 'ok' && poll.observed === 'fresh';
    } else if (fact.kind === 'counts') {
      const count = fact.value === null ? 0 : (readRow(CountsFact, fact, unreadable)?.running ?? 0);
      running += count - (byMember.get(fact.name) ?? 0);
      byMember.set(fact.name, count);
    }
  };
  const fractions = noFractions(sources);
  const events = [
    ...facts.map((fact) => ({ atMs: fact.fromMs, run: () => apply(fact) })),
    ...gaps.flatMap((gap) => [
      { atMs: gap.fromMs, run: () => void (openGaps += 1) },
      { atMs: gap.toMs ?? Infinity, run: () => void (openGaps -= 1) },
    ]),
    ...fractions.map((_, index) => ({ atMs: fromMs + (index + 1) * stepMs, run: () => {} })),
  ].toSorted((a, b) => a.atMs - b.atMs);
  let sinceMs = fromMs;
  for (const { atMs, run } of events) {
    const step = fractions[Math.floor((sinceMs - fromMs) / stepMs)];
    if (step !== undefined && atMs > sinceMs && isListFresh && openGaps === 0 && byMember.size > 0) {
      step.above += running * (atMs - sinceMs);
      step.below += atMs - sinceMs;
    }
    sinceMs = Math.max(sinceMs, atMs);
    run();
  }
  return fractions;
}
