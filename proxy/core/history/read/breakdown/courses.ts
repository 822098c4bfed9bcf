/** Follows the size or the memory of each instance and volume through a range. Every figure of growth comes from here. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Figure, Holder, Rise } from '#core/domain/resources/top-user.ts';
import { NOTABLE_SHARE } from '#core/domain/resources/top-user.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import { type Column, durationsOf } from './axis.ts';
import { type BreakdownSources, type Reading, SAMPLE_VALID_MS } from './sources.ts';
import { type Stay, wasAbsent } from './stays.ts';

/** Other requests are served in between. */
const INSTANCES_PER_TURN = 100;

export type Course = {
  key: string;
  ref: InstanceRef;
  /** The periods in which it held anything of the pool or the member. */
  stays: readonly Stay[];
  last: Stay;
  /** Oldest first. The first series is the amount, and the second one its measure. */
  readings: [Reading, ...Reading[]];
  /** The last readings that can be compared with `latest`. */
  comparable: Reading[];
  latest: Figure;
};

export const amountOf = ({ slice, index }: Reading): number => slice.means[0]?.[index] ?? 0;
const measureOf = ({ slice, index }: Reading): number => slice.means[1]?.[index] ?? 0;

const timeOf = ({ steps }: BreakdownSources, step: number): number => steps.fromMs + step * steps.stepMs;

function courseOf(sources: BreakdownSources, key: string, stays: readonly Stay[]): Course | null {
  const [last, found] = [stays.at(-1), sources.instances.get(key)];
  if (last === undefined || found === undefined) return null;
  const present = durationsOf(sources.steps, stays);
  const members = new Set(stays.map(({ member }) => member));
  const [oldest, ...later] = found.readings
    .filter(({ step, member }) => present.has(step) && members.has(member))
    .toSorted((a, b) => a.step - b.step);
  if (oldest === undefined) return null;
  const [readings, newest]: [Course['readings'], Reading] = [[oldest, ...later], later.at(-1) ?? oldest];
  const measure = measureOf(newest);
  const other = readings.findLastIndex((each) => measureOf(each) !== measure);
  // The mean of a longer step can mix both measures.
  const skipped = other !== -1 && sources.steps.stepMs > MINUTE_MS ? 1 : 0;
  const atMs = Math.min(sources.atMs, timeOf(sources, newest.step + 1));
  const latest = { amount: newest.slice.lastSizeBytes ?? amountOf(newest), atMs, measure };
  return {
    key,
    ref: found.ref,
    stays,
    last,
    readings,
    comparable: readings.slice(other + 1 + skipped),
    latest,
  };
}

/** `unmeasured` has the last stay of each that is still there, but has no reading. */
export async function coursesOf(
  sources: BreakdownSources,
  holds: (stay: Stay) => boolean,
): Promise<{ courses: Course[]; unmeasured: Stay[] }> {
  const [courses, unmeasured]: [Course[], Stay[]] = [[], []];
  for (const [index, [key, all]] of [...sources.stays.byInstance].entries()) {
    if (index % INSTANCES_PER_TURN === 0) await nextTurn();
    const own = all.filter(holds);
    const course = courseOf(sources, key, own);
    if (course !== null) courses.push(course);
    else unmeasured.push(...own.filter(({ toMs }) => toMs > sources.atMs));
  }
  return { courses, unmeasured };
}

/** Returns the least that it held in these steps, or else its first comparable figure after them. */
export function firstFigureOf(
  sources: BreakdownSources,
  { key, stays, readings, comparable, latest }: Course,
  steps: { first: number; last: number },
): Figure | undefined {
  const [atMs, { measure }] = [timeOf(sources, steps.first), latest];
  const isWhole = comparable.length === readings.length;
  // What arrived during these steps can be a part of the whole's figure already.
  const hasArrived = wasAbsent(
    sources.stays,
    key,
    stays,
    Math.min(sources.atMs, timeOf(sources, steps.last + 1) - 1),
  );
  if (isWhole && hasArrived) return { amount: 0, atMs, measure };
  const within = comparable.filter(({ step }) => step >= steps.first && step <= steps.last);
  const first =
    within.toSorted((a, b) => amountOf(a) - amountOf(b) || b.step - a.step)[0] ??
    comparable.findLast(({ step }) => step < steps.first) ??
    comparable[0];
  if (first === undefined) return undefined;
  // The mean of its first step can already include growth.
  const amount = (first === readings[0] ? first.slice.firstSizeBytes : undefined) ?? amountOf(first);
  return { amount, atMs: timeOf(sources, first.step), measure };
}

/** Returns the steps from which the usage rose to `last`, and its amount in them. */
function baselineOf(
  sources: BreakdownSources,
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
  while (isLow(firstLow - 1) && timeOf(sources, lastLow) - timeOf(sources, firstLow) < SAMPLE_VALID_MS)
    firstLow -= 1;
  return { first: firstLow, last: lastLow, amount: lowest };
}

/** `used` is the usage of the whole, and `last` its latest figure. Returns nothing if the range has no usage. */
export function riseOf(
  sources: BreakdownSources,
  courses: readonly Course[],
  used: Column,
  last: number,
): Rise[] {
  if (used.every((value) => value === null)) return [];
  const baseline = baselineOf(sources, used, last);
  const holders = courses
    .filter((course) => course.last.toMs > sources.atMs)
    .map((course): Holder => {
      const first = firstFigureOf(sources, course, baseline);
      const later = course.comparable.filter(({ step }) => timeOf(sources, step) >= (first?.atMs ?? 0));
      return {
        ...course.ref,
        member: course.last.member,
        first,
        between: later.map(amountOf),
        last: course.latest,
      };
    });
  return [{ first: baseline.amount, last, holders }];
}
