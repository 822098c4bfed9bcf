/** Flattens the timeline into filtered table entries, newest first. */

import { DATA_GAP_LABELS } from '~domain/text/data-gap.ts';
import {
  levelShape,
  laneProbeShape,
  laneProbeLabel,
  statusShape,
  laneStatusLabel,
} from '#web/core/components/lanes/member-lanes.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { type Bounds, type ValueInterval, within } from '#web/lib/time/intervals.ts';
import { type TimelineFilter, type TimelineKind } from '../url/timeline-filter.ts';
import { type TimelineEvent, eventFromInterval, eventsWithin } from './events/timeline-event.ts';
import { matchesEvent, matchesText } from './filter.ts';
import type { TimelineData } from './timeline-data.ts';

export function entriesOf(
  timeline: TimelineData,
  bounds: Bounds,
  filter: TimelineFilter,
  isStandalone = false,
): TimelineEvent[] {
  const { rows, levels, leaders, dataGaps, events } = timeline;
  const toEntries = <T>(
    kind: TimelineKind,
    intervals: readonly ValueInterval<T>[],
    describe: (value: T) => Partial<TimelineEvent> & { text: string },
  ): TimelineEvent[] =>
    within(intervals, bounds).map((interval) =>
      eventFromInterval(interval, timeline.endMs, {
        kind,
        isCut: interval.fromMs === timeline.startMs,
        ...describe(interval.value),
      }),
    );
  const entries = [
    ...toEntries('verdict', levels, (level) => ({
      text: `status ${LEVEL_STYLES[level].label}`,
      shape: levelShape(level),
    })),
    // A standalone server never has a leader, so its leader is not unknown.
    ...toEntries('leader', isStandalone ? [] : leaders, (member) => ({
      member,
      text: member === null ? 'leader unknown' : 'database leader',
    })),
    ...rows.flatMap((row) => {
      const { name: member, status, probe } = row.lane;
      const lane = row.ended;
      // Drop the trailing intervals that `endLane` adds. They only mean that no newer data has arrived.
      const reported = lane.status.slice(0, status.length);
      const probed = lane.probe.slice(0, probe.length).filter(({ value }) => value !== 'absent');
      return [
        ...toEntries('status', reported, (value) => ({
          member,
          text: laneStatusLabel(value),
          shape: statusShape(value),
        })),
        ...toEntries('answers', probed, (value) => ({
          member,
          text: laneProbeLabel(value),
          shape: laneProbeShape(value),
        })),
      ];
    }),
    ...eventsWithin(events, bounds),
  ];
  // Data gaps ignore the type and member filters. Otherwise, missing data would look like a period without
  // changes.
  const gapEntries = toEntries('verdict', dataGaps, (cause) => ({
    text: DATA_GAP_LABELS[cause],
    shape: 'unknown',
  }));
  return [
    ...gapEntries.filter(({ text }) => matchesText({ ...filter, member: '' }, null, text)),
    ...entries.filter((entry) => matchesEvent(filter, entry)),
    // The sort is stable, so for equal times the cluster's entries come before the members'.
  ].toSorted((a, b) => b.atMs - a.atMs);
}
