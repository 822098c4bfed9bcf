/** Finds the warnings that last for a whole time range. As bars, they would show no change and hide others. */

import type { Bounds } from '#web/lib/time/intervals.ts';
import { type TimelineEvent, bySeverity } from './timeline-event.ts';

/** `recorded` is the part of the visible range for which there is history. */
export const lastingWarnings = (events: readonly TimelineEvent[], recorded: Bounds): TimelineEvent[] =>
  recorded.fromMs >= recorded.toMs
    ? []
    : events.filter(
        ({ kind, atMs, endMs }) =>
          kind === 'warnings' && atMs <= recorded.fromMs && (endMs ?? Infinity) >= recorded.toMs,
      );

export type WarningGroup = Pick<TimelineEvent, 'text' | 'shape'> & { members: string[] };

/** Merges the same warning on several members into one entry. The most severe entries come first. */
export const groupWarnings = (warnings: readonly TimelineEvent[]): WarningGroup[] =>
  [...Map.groupBy(warnings.toSorted(bySeverity), ({ text }) => text)].map(([text, group]) => ({
    text,
    shape: group[0]?.shape ?? null,
    members: [...new Set(group.flatMap(({ member }) => member ?? []))],
  }));
