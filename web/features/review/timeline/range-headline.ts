/** Builds the timeline's headline from the incidents and downtime in its range. */

import { counted } from '~domain/summary/phrases.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { Level } from '~wire/verdict.ts';
import { type Bounds, within } from '../../../lib/time/intervals.ts';
import { downtimeOf } from './lanes/subject-lanes.ts';
import type { TimelineData } from './timeline-data.ts';

type Incidents = readonly Pick<IncidentSummary, 'startedAtMs' | 'endedAtMs'>[];

/** `isComplete` is false if the list was cut off. */
export function countIncidents(incidents: Incidents, isComplete: boolean, { fromMs, toMs }: Bounds): string {
  const { length } = incidents.filter((each) => each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs);
  if (!isComplete) return length === 0 ? 'Incidents' : `At least ${counted(length, 'incident')}`;
  return length === 0 ? 'No incidents' : counted(length, 'incident');
}

export function describeImpact(
  { lanes, levels }: Pick<TimelineData, 'lanes' | 'levels'>,
  bounds: Bounds,
): string {
  const downtimes = lanes.flatMap(
    (lane) => (lane.subject.kind === 'instance' && downtimeOf(lane, bounds)) || [],
  );
  const timeAt = (level: Level): number =>
    within(levels, bounds)
      .filter(({ value }) => value === level)
      .reduce(
        (sum, { fromMs, toMs }) => sum + Math.min(toMs, bounds.toMs) - Math.max(fromMs, bounds.fromMs),
        0,
      );
  const [criticalMs, unknownMs] = [timeAt('critical'), timeAt('unknown')];
  const longest = formatPreciseDuration(Math.max(0, ...downtimes));
  return [
    downtimes.length === 1 && `1 instance was seen down for ${longest}.`,
    downtimes.length > 1 &&
      `${downtimes.length} instances were seen down, the longest for ${longest} in total.`,
    criticalMs > 0 && `The cluster was critical for ${formatPreciseDuration(criticalMs)}.`,
    unknownMs >= 1000 && `The cluster's status is unknown for ${formatPreciseDuration(unknownMs)}.`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
