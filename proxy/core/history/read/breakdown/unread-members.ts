/** Finds the steps in which a cluster's sums lack the instances of a member, which would look like a dip. */

import { MINUTE_MS } from '#core/domain/time.ts';
import type { UsageBreakdown } from '#core/wire/breakdown.ts';
import { durationsOf } from './axis.ts';
import type { BreakdownSources } from './sources.ts';
import { isRunning } from './stays.ts';

/** The members are read at different seconds, and the history is written in batches. */
const HISTORY_LAG_MS = 2 * MINUTE_MS;

/** Returns, by member, the steps in which it ran instances and had no value of a series, while another member had. */
export function unreadSteps(
  { steps, stays, instances }: BreakdownSources,
  series: number,
): Map<string, number[]> {
  const read = new Map<string, Set<number>>();
  for (const { readings } of instances.values())
    for (const { member, step, slice, index } of readings)
      if (typeof slice.means[series]?.[index] === 'number')
        read.set(member, (read.get(member) ?? new Set()).add(step));
  const readAnywhere = new Set([...read.values()].flatMap((own) => [...own]));
  const running = Map.groupBy(
    [...stays.byInstance.values()].flat().filter(isRunning),
    ({ member }) => member,
  );
  return new Map(
    [...running].map(([member, own]) => {
      const lacking = [...readAnywhere]
        .filter((step) => !read.get(member)?.has(step))
        .toSorted((a, b) => a - b);
      const ranMs = lacking.length === 0 ? undefined : durationsOf(steps, own);
      return [member, lacking.filter((step) => (ranMs?.get(step) ?? 0) >= steps.stepMs)];
    }),
  );
}

export function unreadPeriods(sources: BreakdownSources, series: number): UsageBreakdown['unread'] {
  const { steps, atMs } = sources;
  const periods: UsageBreakdown['unread'] = [];
  for (const [member, own] of unreadSteps(sources, series))
    for (const step of own) {
      const [fromMs, last] = [steps.fromMs + step * steps.stepMs, periods.at(-1)];
      if (last?.member === member && last.toMs === fromMs) last.toMs += steps.stepMs;
      else if (fromMs < atMs - HISTORY_LAG_MS) periods.push({ member, fromMs, toMs: fromMs + steps.stepMs });
    }
  return periods;
}
