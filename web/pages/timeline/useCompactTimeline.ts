import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { notesQuery } from '../../api/notes.ts';
import type { Bounds } from '../../lib/intervals.ts';
import { notesRangeOf, notesWithin } from './notes/notes-range.ts';
import { type TimelineData, withoutEmptyRows } from './timeline-data.ts';

/** On a narrow screen, omits the empty cluster-wide rows to leave room for the members. */
export function useCompactTimeline(
  timeline: TimelineData,
  cluster: string,
  bounds: Bounds,
  isNarrow: boolean,
): TimelineData {
  const { data: notes = [] } = useQuery({
    ...notesQuery(cluster, notesRangeOf(bounds), false),
    enabled: isNarrow,
  });
  const hasNotes = notesWithin(notes, bounds).length > 0;
  return useMemo(
    () => (isNarrow ? withoutEmptyRows(timeline, bounds, hasNotes) : timeline),
    [isNarrow, timeline, bounds, hasNotes],
  );
}
