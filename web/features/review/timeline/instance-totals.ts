/** Totals the downtime of the instances in a range, including those that are too many to have a lane. */

import { qualifiedName } from '~domain/instances/instance-name.ts';
import { omittedWithin, totalOf } from '~domain/summary/downtime.ts';
import type { InstanceSpans } from '~wire/instance-history.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import type { SubjectLane } from './lanes/subject-lanes.ts';

type InstanceDowntime = Pick<SubjectLane, 'downtime' | 'isLost'>;

export type InstanceTotals = {
  /** Has each instance that was down once. */
  down: readonly InstanceDowntime[];
  /** How many of them have no lane. */
  omitted: number;
  /** Set if more of the instances without a lane may have been down. */
  isLowerBound: boolean;
};

/** `lanes` must not be filtered. `elapsed` ends with the data. */
export function instanceTotalsOf(
  lanes: readonly SubjectLane[],
  omittedOutages: InstanceSpans['omittedOutages'] = [],
  { fromMs, toMs }: Bounds,
): InstanceTotals {
  const down = new Map<string, InstanceDowntime>(
    lanes
      .filter(
        ({ subject, downtime, isLost }) => subject.kind === 'instance' && (isLost || downtime?.maxMs !== 0),
      )
      .map((lane) => [lane.name, lane]),
  );
  const drawn = down.size;
  let isLowerBound = false;
  for (const { outages, ...ref } of omittedOutages) {
    const inRange = outages.filter((each) => each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs);
    const known = omittedWithin(outages, { fromMs, toMs });
    isLowerBound ||= known.length === 0 && inRange.length > 0;
    if (known.length === 0) continue;
    down.set(qualifiedName(ref), {
      downtime: totalOf(known),
      isLost: inRange.some(({ kind, endedAtMs }) => kind === 'lost' && (endedAtMs ?? Infinity) <= toMs),
    });
  }
  return { down: [...down.values()], omitted: down.size - drawn, isLowerBound };
}
