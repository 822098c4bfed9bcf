/** Finds the steps in which a cluster's sums lack the instances of a member, which would look like a dip. */

import type { UsageBreakdown } from '#core/wire/breakdown.ts';
import { durationsOf } from './axis.ts';
import type { BreakdownSources } from './sources.ts';
import { isRunning } from './stays.ts';

/** The members whose instances a step lacks, by its index. */
export type UnreadSteps = Map<number, string[]>;

/**
 * Finds the steps in which a member ran instances and had no value of a series, while another member had. A member that
 * never has one is left to the list of unmeasured instances.
 */
export function unreadSteps({ steps, stays, instances }: BreakdownSources, series: number): UnreadSteps {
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
  const unread: UnreadSteps = new Map();
  for (const [member, own] of read) {
    if (own.size === readAnywhere.size) continue;
    for (const [step, ranMs] of durationsOf(steps, running.get(member) ?? []))
      if (ranMs >= steps.stepMs && readAnywhere.has(step) && !own.has(step))
        unread.getOrInsert(step, []).push(member);
  }
  return unread;
}

/** A first reading has memory, but no rates. */
export function unreadPeriods(
  { steps }: BreakdownSources,
  withoutMemory: UnreadSteps,
  withoutRates: UnreadSteps,
): UsageBreakdown['unread'] {
  const periods: UsageBreakdown['unread'] = [];
  for (const step of [...new Set([...withoutMemory.keys(), ...withoutRates.keys()])].toSorted(
    (a, b) => a - b,
  )) {
    const [fromMs, members] = [steps.fromMs + step * steps.stepMs, withoutMemory.get(step) ?? []];
    const last = periods.at(-1);
    if (last?.toMs === fromMs && last.members.join() === members.join()) last.toMs += steps.stepMs;
    else periods.push({ members, fromMs, toMs: fromMs + steps.stepMs });
  }
  return periods;
}
