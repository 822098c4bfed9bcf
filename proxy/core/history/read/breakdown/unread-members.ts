/** Finds the steps in which a cluster's sums lack the instances of a member, which would look like a dip. */

import { isRunning } from '#core/history/usage-summary.ts';
import type { UsageBreakdown } from '#core/wire/breakdown.ts';
import type { StoredSeriesName } from '#core/wire/usage-series.ts';
import { durationsIn, forEachStep, valueAt } from './axis.ts';
import type { Placement, Track } from './instance-histories.ts';
import type { BreakdownSources } from './sources.ts';
import { meansBySteps } from './tracks.ts';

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
  const [tracks, running] = [new Map<string, Track[]>(), new Map<string, Placement[]>()];
  for (const history of histories.byKey.values()) {
    for (const track of history.tracks) tracks.getOrInsert(track.member, []).push(track);
    for (const each of history.placements)
      if (isRunning(each)) running.getOrInsert(each.member, []).push(each);
  }
  const read = new Map<string, Set<number>>();
  for (const [member, own] of tracks)
    forEachStep(meansBySteps(steps, own, series), (mean, step) => {
      if (!Number.isNaN(mean)) read.getOrInsertComputed(member, () => new Set()).add(step);
    });
  const readAnywhere = new Set([...read.values()].flatMap((own) => [...own]));
  const unread: UnreadSteps = new Map();
  for (const member of [...read.keys()].toSorted()) {
    const missing = readAnywhere.difference(read.get(member) ?? new Set());
    const runningMs = durationsIn(steps, missing.size === 0 ? [] : (running.get(member) ?? []));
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
