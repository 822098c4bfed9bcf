/** Builds the timeline's headline from the incidents and downtime in its range. */

import type { Terms } from '~domain/members/terms.ts';
import {
  type LevelTimes,
  availability,
  describeCriticalTime,
  describeUnreachableTime,
  levelsOf,
} from '~domain/summary/availability.ts';
import { formatBounds, longestOf } from '~domain/summary/incident-span.ts';
import { intervalsOf } from '~domain/summary/intervals.ts';
import { counted } from '~domain/summary/phrases.ts';
import { formatPreciseDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { IncidentSummary } from '~wire/incident.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { Level } from '~wire/verdict.ts';
import { formatCount } from '#web/lib/text/units.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import type { InstanceTotals } from './instance-totals.ts';

type Incidents = readonly Pick<IncidentSummary, 'startedAtMs' | 'endedAtMs'>[];

/** `isComplete` is false if the list was cut off. */
export function countIncidents(incidents: Incidents, isComplete: boolean, { fromMs, toMs }: Bounds): string {
  const { length } = incidents.filter((each) => each.startedAtMs < toMs && (each.endedAtMs ?? toMs) > fromMs);
  if (!isComplete) return length === 0 ? 'Incidents' : `At least ${counted(length, 'incident')}`;
  return length === 0 ? 'No incidents' : counted(length, 'incident');
}

/** The lane shows `cutOffMs` as Critical, as the dashboard did, but availability counts it as unknown. */
type HeadlineTimes = LevelTimes & { cutOffMs: number };

/** Has the figures of the availability panel, without the members, which take most of the time. */
export function headlineTimesOf(history: StatusHistory, { fromMs, toMs }: Bounds): HeadlineTimes {
  const criticalMs = (whileCutOff: Level): number =>
    intervalsOf(levelsOf(history, whileCutOff), history, fromMs, toMs)
      .filter(({ value }) => value?.level === 'critical')
      .reduce((sum, each) => sum + each.toMs - each.fromMs, 0);
  return {
    ...availability({ ...history, members: {} }, fromMs, toMs).cluster,
    cutOffMs: criticalMs('critical') - criticalMs('unknown'),
  };
}

export function describeImpact(
  { down, isLowerBound }: InstanceTotals,
  times: HeadlineTimes,
  terms: Terms,
): string {
  const lost = down.filter(({ isLost }) => isLost).length;
  const downtimes = down.flatMap(({ downtime, isLost }) => (!isLost && downtime) || []);
  const count = `${isLowerBound ? 'At least ' : ''}${formatCount(downtimes.length)}`;
  const { levels, unrecordedMs, unreachableMs, cutOffMs } = times;
  const unknownMs = levels.unknown - unreachableMs - cutOffMs;
  const longest = formatBounds(longestOf(downtimes));
  return [
    lost > 0 && `${lost} ${lost === 1 ? 'instance was' : 'instances were'} lost.`,
    downtimes.length === 1 && `${count} instance was down for ${longest}.`,
    downtimes.length > 1 && `${count} instances were down, the longest for ${longest} in total.`,
    describeCriticalTime(times, terms),
    describeUnreachableTime(times, terms),
    cutOffMs > 0 &&
      `Rollcall's host could not reach the ${terms.cluster} for ${formatPreciseDuration(cutOffMs)}.`,
    unknownMs >= MINUTE_MS &&
      `The ${terms.cluster}'s status is unknown for ${formatPreciseDuration(unknownMs)}.`,
    unrecordedMs > MINUTE_MS && `There is no data for ${formatPreciseDuration(unrecordedMs)}.`,
  ]
    .filter(Boolean)
    .join(' ');
}
