/** Follows the size or the memory of each instance and volume through a range. Every figure of growth comes from here. */

import { type Figure, NOTABLE_SHARE, type Rise } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import { mapInTurns } from '#core/util/take-turns.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import {
  type Column,
  type StepValues,
  durationsIn,
  forEachStep,
  roundTo,
  startOfStep,
  valueAt,
} from './axis.ts';
import { type InstanceHistory, type Placement, wasAbsent } from './instance-histories.ts';
import { type BreakdownSources, SAMPLE_VALID_MS } from './sources.ts';
import { meansBySteps } from './tracks.ts';

/** The means of one step. See `InstanceUsage.sizeMeasure` for `measure`. */
type Reading = { step: number; amount: number; measure: number };

/** How much of a pool or of a member's memory one instance or volume used. */
export type AmountSeries = {
  key: string;
  ref: InstanceRef;
  /** The periods in which it was in the pool or on the member. */
  placements: readonly Placement[];
  last: Placement;
  /** For how long those last in each step. */
  presentMs: StepValues;
  /** Oldest first. */
  readings: [Reading, ...Reading[]];
  /** The last readings that can be compared with `latest`. */
  comparable: Reading[];
  /** The mean of its first step can already include growth. */
  firstAmount: number;
  latest: Figure;
};

type AmountSelection = { series: 'sizeBytes' | 'memoryBytes'; includes(placement: Placement): boolean };

function readAmounts(
  { steps, atMs }: BreakdownSources,
  { key, ref, tracks: allTracks }: InstanceHistory,
  placements: readonly Placement[],
  series: AmountSelection['series'],
): AmountSeries | null {
  const last = placements.at(-1);
  if (last === undefined) return null;
  const presentMs = durationsIn(steps, placements);
  const tracks = allTracks.filter((track) => placements.some(({ member }) => member === track.member));
  const measures = meansBySteps(steps, series === 'sizeBytes' ? tracks : [], 'sizeMeasure');
  const all: Reading[] = [];
  forEachStep(meansBySteps(steps, tracks, series), (amount, step) => {
    if (!Number.isNaN(amount)) all.push({ step, amount, measure: roundTo(valueAt(measures, step) || 0, 3) });
  });
  const [oldest, ...later] = all.filter(({ step }) => valueAt(presentMs, step) > 0);
  if (oldest === undefined) return null;
  const [readings, newest]: [AmountSeries['readings'], Reading] = [
    [oldest, ...later],
    later.at(-1) ?? oldest,
  ];
  const other = readings.findLastIndex(({ measure }) => measure !== newest.measure);
  // The mean of a longer step can mix both measures.
  const skipped = other !== -1 && steps.stepMs > MINUTE_MS ? 1 : 0;
  // A track has its exact first and last size, but those can be from another pool.
  const sized =
    series === 'sizeBytes' ? tracks.filter(({ stored }) => stored.lastSizeBytes !== undefined) : [];
  const firstSize = oldest === all[0] ? sized[0]?.stored.firstSizeBytes : undefined;
  const lastSize = newest === all.at(-1) ? sized.at(-1)?.stored.lastSizeBytes : undefined;
  return {
    key,
    ref,
    placements,
    last,
    presentMs,
    readings,
    comparable: readings.slice(other + 1 + skipped),
    firstAmount: firstSize ?? oldest.amount,
    latest: {
      amount: lastSize ?? newest.amount,
      atMs: Math.min(atMs, startOfStep(steps, newest.step + 1)),
      measure: newest.measure,
    },
  };
}

/** `unmeasured` has the last placement of each that is still there, but has no reading. */
export async function readAllAmounts(
  sources: BreakdownSources,
  { series, includes }: AmountSelection,
): Promise<{ amounts: AmountSeries[]; unmeasured: Placement[] }> {
  const [amounts, unmeasured]: [AmountSeries[], Placement[]] = [[], []];
  await mapInTurns(sources.histories.byKey.values(), (history) => {
    const placements = history.placements.filter(includes);
    const found = readAmounts(sources, history, placements, series);
    if (found !== null) amounts.push(found);
    else unmeasured.push(...placements.filter(({ toMs }) => toMs > sources.atMs));
  });
  return { amounts, unmeasured };
}

/** Returns the least that it used in these steps, or else its first comparable figure after them. */
export function findFirstFigure(
  { steps, histories, atMs }: BreakdownSources,
  { key, placements, readings, comparable, firstAmount, latest: { measure } }: AmountSeries,
  span: { first: number; last: number },
): Figure | undefined {
  const isWhole = comparable.length === readings.length;
  // What arrived during these steps can be a part of the whole's figure already.
  const hasArrived = wasAbsent(
    histories,
    key,
    placements,
    Math.min(atMs, startOfStep(steps, span.last + 1) - 1),
  );
  if (isWhole && hasArrived) return { amount: 0, atMs: startOfStep(steps, span.first), measure };
  const within = comparable.filter(({ step }) => step >= span.first && step <= span.last);
  const first =
    within.toSorted((a, b) => a.amount - b.amount || b.step - a.step)[0] ??
    comparable.findLast(({ step }) => step < span.first) ??
    comparable[0];
  if (first === undefined) return undefined;
  const amount = first === readings[0] ? firstAmount : first.amount;
  return { amount, atMs: startOfStep(steps, first.step), measure };
}

/** Returns the steps from which the usage rose to `last`, and its amount in them. */
function findBaseline(
  { steps }: BreakdownSources,
  used: Column,
  last: number,
): { first: number; last: number; amount: number } {
  const lowest = Math.min(...used.filter((value) => value !== null));
  const isLow = (step: number): boolean =>
    (used[step] ?? Infinity) <= lowest + NOTABLE_SHARE * Math.max(0, last - lowest);
  const lastLow = used.findLastIndex((_, step) => isLow(step));
  // What only refills a dip, such as a rewritten dump or a restarted database, has not grown.
  const peak = Math.max(...used.slice(0, lastLow).filter((value) => value !== null));
  if (Math.min(peak - lowest, last - peak) > NOTABLE_SHARE * last) {
    // The parts can show the dip earlier than the whole, so this takes the first step at that level.
    const step = used.findIndex((value) => value !== null && value >= peak - NOTABLE_SHARE * (last - peak));
    return { first: step, last: step, amount: peak };
  }
  // A figure of the whole can be older than those of its parts, which may show the rise already.
  let firstLow = lastLow;
  while (isLow(firstLow - 1) && (lastLow - firstLow) * steps.stepMs < SAMPLE_VALID_MS) firstLow -= 1;
  return { first: firstLow, last: lastLow, amount: lowest };
}

/** `used` is the usage of the whole, and `last` its latest figure. Returns nothing if the range has no usage. */
export function findRise(
  sources: BreakdownSources,
  amounts: readonly AmountSeries[],
  used: Column,
  last: number,
): Rise[] {
  if (used.every((value) => value === null)) return [];
  const baseline = findBaseline(sources, used, last);
  const holders = amounts
    .filter((each) => each.last.toMs > sources.atMs)
    .map((each) => {
      const first = findFirstFigure(sources, each, baseline);
      const later = each.comparable.filter(
        ({ step }) => startOfStep(sources.steps, step) >= (first?.atMs ?? 0),
      );
      const between = later.map(({ amount }) => amount);
      return { ...each.ref, member: each.last.member, first, between, last: each.latest };
    });
  return [{ first: baseline.amount, last, holders }];
}
