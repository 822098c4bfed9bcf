/** Adds up the outages that the page of a member or an instance lists, for the timeline's Down column. */

import type { InstanceSpan } from '#core/wire/instance-history.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { hostOutagesOf } from '../account/member-outages.ts';
import { lengthOfOutage, outagesOf } from '../instances/spans.ts';
import { overlaps, problemLengthWithin } from '../problems/interval.ts';
import { endOf, isRetrospective, knownUntil } from '../problems/record.ts';
import { type Length, formatBounds, totalLength } from './incident-span.ts';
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

export function instanceDowntime(spans: readonly InstanceSpan[], { fromMs, toMs }: Period): Length {
  const down = spans.filter(({ condition }) => condition === 'down');
  const lengths = outagesOf(spans)
    .filter((each) => each.condition === 'down' && each.fromMs < toMs && each.toMs > fromMs)
    .map((outage): Length => {
      const whole = lengthOfOutage(outage, spans.at(-1)?.toMs ?? toMs);
      if (outage.fromMs >= fromMs && outage.toMs <= toMs) return whole;
      const minMs = timeWithin(down, Math.max(fromMs, outage.fromMs), Math.min(toMs, outage.toMs));
      return { minMs, maxMs: whole.minMs === whole.maxMs ? minMs : null };
    });
  return totalLength(lengths);
}

/** Returns an empty text if the subject was not down. */
export const formatDowntime = (length: Length): string => (length.maxMs === 0 ? '' : formatBounds(length));

/** Whether the instance was removed with its member. It is then lost, however short the outage was. */
export const wasLost = (spans: readonly InstanceSpan[], range: Period): boolean =>
  spans.some(
    ({ ending, toMs }) =>
      ending?.kind === 'removed' && ending.member !== undefined && range.fromMs < toMs && toMs <= range.toMs,
  );
