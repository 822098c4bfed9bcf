/** Adds up times and instances that overlap, so that nothing counts twice. */

import type { IncidentImpact } from '#core/domain/summary/incident-impact.ts';
import { type IncidentSpan, type Length, lengthWithin } from '#core/domain/summary/incident-span.ts';
import { mergePeriods } from '#core/domain/summary/intervals.ts';
import type { Range } from '#core/http/request/range.ts';
import type { ClusterTotals } from '#core/wire/incident-totals.ts';

/** Returns the time in the range that at least one span covers. One that flapped includes recoveries, so it is only an upper bound. */
export function coveredTime(
  spans: readonly (IncidentSpan & { flaps?: number })[],
  { fromMs, toMs }: Range,
): Length {
  const timeOf = (periods: Range[]): number =>
    mergePeriods(periods.filter((each) => each.fromMs < each.toMs)).reduce(
      (sum, each) => sum + Math.max(0, Math.min(toMs, each.toMs) - Math.max(fromMs, each.fromMs)),
      0,
    );
  const certain = spans
    .filter(({ flaps }) => flaps === undefined)
    .map((each) => ({ fromMs: each.startedAtMs, toMs: each.endedAfterMs ?? each.endedAtMs ?? toMs }));
  const possible = spans.map((each) => ({
    fromMs: each.startedAfterMs ?? each.startedAtMs,
    toMs: each.endedAtMs ?? toMs,
  }));
  const isUnbounded = spans.some((each) => lengthWithin(each, fromMs, toMs).maxMs === null);
  return { minMs: timeOf(certain), maxMs: isUnbounded ? null : timeOf(possible) };
}

const DOWN_RESULTS = ['removed', 'failed', 'problem', 'stopped', 'healed', 'restarted'];

type Impact = Pick<IncidentImpact, 'instances' | 'row'>;

/** The row has the count that the incident states, but only the impact has all names. */
function namesOf({ instances, row }: Impact): { down: string[]; unknown: string[]; isComplete: boolean } {
  const down = row?.downCount === 0 ? [] : DOWN_RESULTS.flatMap((result) => instances[result] ?? []);
  const { unknown = [] } = instances;
  const unnamed = (row?.downCount ?? 0) - down.length;
  if (unnamed <= 0) return { down, unknown, isComplete: row !== null };
  // The instances of a host that is still down have no outcome yet.
  return unnamed === unknown.length
    ? { down: [...down, ...unknown], unknown: [], isComplete: true }
    : { down, unknown: [], isComplete: false };
}

export function countInstances(impacts: readonly Impact[]): ClusterTotals['instances'] {
  const names = impacts.map(namesOf);
  const down = new Set(names.flatMap((each) => each.down));
  return {
    down: impacts.reduce((most, { row }) => Math.max(most, row?.downCount ?? 0), down.size),
    unknown: new Set(names.flatMap((each) => each.unknown).filter((name) => !down.has(name))).size,
    isLowerBound: names.some(({ isComplete }) => !isComplete),
  };
}
