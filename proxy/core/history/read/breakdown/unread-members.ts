/** Finds the steps in which a cluster's sums lack the instances of a member, which would look like a dip. */

import type { UsageBreakdown } from '#core/wire/breakdown.ts';
import type { StoredSeriesName } from '#core/wire/usage-series.ts';
import { durationsIn, filled, valueAt } from './axis.ts';
import { type Placement, listRunning } from './instance-histories.ts';
import type { BreakdownSources } from './sources.ts';
import { markReadSteps } from './tracks.ts';

/** The members whose instances a step lacks, by its index. */
export type UnreadSteps = Map<number, string[]>;

/**
 * Finds the steps in which a member ran instances and had no value of a series, while another member had. A member that
 * never has one is left to the list of unmeasured instances.
 */
export function findUnreadSteps(
  { steps, histories }: BreakdownSources,
  series: StoredSeriesName,
): UnreadSteps {
  const read = new Map<string, boolean[]>();
  for (const { tracks } of histories.byKey.values())
    for (const track of tracks)
      markReadSteps(
        steps,
        track,
        series,
        read.getOrInsertComputed(track.member, () => filled(steps, false)),
      );
  const columns = [...read.values()];
  const unread: UnreadSteps = new Map();
  let running: Map<string, Placement[]> | undefined;
  for (const member of [...read.keys()].toSorted()) {
    const own = read.get(member) ?? [];
    const missing = [...own.keys()].filter((step) => !own[step] && columns.some((column) => column[step]));
    if (missing.length === 0 || !own.includes(true)) continue;
    running ??= Map.groupBy(listRunning(histories), (placement) => placement.member);
    const runningMs = durationsIn(steps, running.get(member) ?? []);
    for (const step of missing)
      if (valueAt(runningMs, step) >= steps.stepMs) unread.getOrInsert(step, []).push(member);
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
