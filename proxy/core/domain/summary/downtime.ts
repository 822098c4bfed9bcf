/** Adds up the outages of a member or an instance in a range. Pages, the timeline and reports all use these. */

import type { InstanceSpan, InstanceSpans, OmittedOutage } from '#core/wire/instance-history.ts';
import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { hostOutagesOf } from '../account/member-outages.ts';
import { lengthOfOutage, outagesOf } from '../instances/spans.ts';
import { overlaps, problemLengthWithin } from '../problems/interval.ts';
import { endOf, isRetrospective, knownUntil } from '../problems/record.ts';
import {
  type Length,
  formatBounds,
  lengthWithin,
  longestOf,
  spanWithin,
  totalLength,
} from './incident-span.ts';
import { type Period, mergePeriods } from './intervals.ts';

const timeWithin = (periods: readonly Period[], fromMs: number, toMs: number): number =>
  periods.reduce(
    (sum, each) => sum + Math.max(0, Math.min(toMs, each.toMs) - Math.max(fromMs, each.fromMs)),
    0,
  );

/** A problem that was seen before and after a data gap may not have lasted through it. */
export function problemDowntime(
  problems: readonly ProblemRecord[],
  gaps: readonly Period[],
  { fromMs, toMs }: Period,
): Length {
  const lengthOf = (problem: ProblemRecord): Length => {
    const { minMs, maxMs } = problemLengthWithin(problem, fromMs, toMs);
    const unseenMs = isRetrospective(problem)
      ? 0
      : timeWithin(gaps, Math.max(fromMs, problem.since.atMs), knownUntil(problem, toMs));
    return { minMs: Math.max(0, minMs - unseenMs), maxMs };
  };
  return totalLength(problems.filter((each) => overlaps(each, fromMs, toMs)).map(lengthOf));
}

/** Omits the time that `outages` already count. The wait may have gone on in a data gap next to it. */
function waitingTime(
  waits: readonly Period[],
  outages: readonly ProblemRecord[],
  gaps: readonly Period[],
  { fromMs, toMs }: Period,
): Length {
  const certain = outages.map((each) => ({ fromMs: each.since.atMs, toMs: knownUntil(each, toMs) }));
  const possible = outages.map((each) => ({ fromMs: each.since.atMs, toMs: endOf(each) }));
  const addedBy = (periods: readonly Period[], counted: readonly Period[]): number =>
    timeWithin(mergePeriods([...counted, ...periods]), fromMs, toMs) -
    timeWithin(mergePeriods(counted), fromMs, toMs);
  const adjacent = gaps.filter((gap) =>
    waits.some((each) => each.fromMs <= gap.toMs && gap.fromMs <= each.toMs),
  );
  return { minMs: addedBy(waits, certain), maxMs: addedBy([...waits, ...adjacent], possible) };
}

/**
 * A member that sends unexpected responses is not known to be down. `waits` are the periods in which it waited for
 * an upgrade or was unreachable with all others, which are problems of the cluster and not among its `own`.
 */
export function memberDowntime(
  own: readonly ProblemRecord[],
  gaps: readonly Period[],
  range: Period,
  waits: readonly Period[] = [],
): Length {
  const outages = hostOutagesOf(own).filter(({ code }) => code !== 'wrong-answer');
  return totalLength([problemDowntime(outages, gaps, range), waitingTime(waits, outages, gaps, range)]);
}

/** `toMs` is null while the outage lasts. `length` counts only the time in the range. */
export type CountedOutage = { fromMs: number; toMs: number | null; length: Length };

function outagesWithin(spans: readonly InstanceSpan[], { fromMs, toMs }: Period): CountedOutage[] {
  const down = spans.filter(({ condition }) => condition === 'down');
  const endMs = spans.at(-1)?.toMs ?? toMs;
  return outagesOf(spans)
    .filter((each) => each.condition === 'down' && each.fromMs < toMs && each.toMs > fromMs)
    .map((outage) => {
      const { downtime, ending } = outage;
      const part = { fromMs: Math.max(fromMs, outage.fromMs), toMs: Math.min(toMs, outage.toMs) };
      const isOpen = ending === undefined && outage.toMs >= endMs;
      // Without an end, nothing is known after the last span in which the instance was down.
      const clipped = downtime && {
        ...spanWithin(downtime, fromMs, toMs),
        ...(downtime.endedAtMs === null && { endedAtMs: null }),
      };
      const knownMs = timeWithin(down, part.fromMs, part.toMs);
      return {
        fromMs: outage.fromMs,
        toMs: isOpen ? null : (downtime?.endedAtMs ?? outage.toMs),
        length: lengthOfOutage(
          { ...outage, ...part, knownMs, ...(clipped && { downtime: clipped }) },
          Math.min(toMs, endMs),
        ),
      };
    });
}

export const totalOf = (outages: readonly CountedOutage[]): Length =>
  totalLength(outages.map(({ length }) => length));

export const instanceDowntime = (spans: readonly InstanceSpan[], range: Period): Length =>
  totalOf(outagesWithin(spans, range));

/** The same for an instance whose spans were omitted. */
export const omittedWithin = (outages: readonly OmittedOutage[], { fromMs, toMs }: Period): CountedOutage[] =>
  outages
    .filter((each) => each.kind !== 'unknown' && each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs)
    .map((each) => ({
      fromMs: each.startedAtMs,
      toMs: each.endedAtMs,
      length: lengthWithin(each, fromMs, toMs),
    }));

export type DownInstance = InstanceRef & {
  formerNames: readonly InstanceRef[];
  outages: CountedOutage[];
  /** The last span in which it was down. An omitted instance has none. */
  last?: InstanceSpan | undefined;
};

/** Returns the instances that were down in the range. */
export const downInstancesIn = (
  { instances, omittedOutages = [] }: InstanceSpans,
  range: Period,
): DownInstance[] =>
  [
    ...instances.map(({ spans, formerNames = [], ...ref }) => ({
      ...ref,
      last: spans.findLast(({ condition }) => condition === 'down'),
      formerNames,
      outages: outagesWithin(spans, range),
    })),
    ...omittedOutages.map(({ outages, ...ref }) => ({
      ...ref,
      formerNames: [],
      outages: omittedWithin(outages, range),
    })),
  ].filter(({ outages }) => outages.length > 0);

/** Returns a phrase such as `46 s` or `3 min in 2 outages (longest: 2 min)`. */
export function describeOutages(outages: readonly CountedOutage[]): string {
  const total = formatBounds(totalOf(outages));
  const longest = formatBounds(longestOf(outages.map(({ length }) => length)));
  return outages.length === 1 ? total : `${total} in ${outages.length} outages (longest: ${longest})`;
}

/** Returns an empty text if the subject was not down. */
export const formatDowntime = (length: Length): string => (length.maxMs === 0 ? '' : formatBounds(length));

/** Whether the instance was removed with its member. It is then lost, however short the outage was. */
export const wasLost = (spans: readonly InstanceSpan[], range: Period): boolean =>
  spans.some(
    ({ ending, toMs }) =>
      ending?.kind === 'removed' && ending.member !== undefined && range.fromMs < toMs && toMs <= range.toMs,
  );
