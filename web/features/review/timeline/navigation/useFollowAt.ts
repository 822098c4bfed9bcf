import { useEffect, useRef } from 'react';
import type { At } from '#web/core/url/at.tsx';
import type { TimelineView } from '#web/features/review/url/period.ts';
import { type HistoryExtent, periodIncluding } from '../bounds.ts';

/** Moves the range in the URL when a time outside it is selected. The user can still pan away from that time. */
export function useFollowAt({ period, setPeriod }: TimelineView, at: At, extent: HistoryExtent): void {
  const followed = useRef(at);
  useEffect(() => {
    if (followed.current === at) return;
    followed.current = at;
    const moved = periodIncluding(period, at, extent);
    if (moved !== null) setPeriod(moved);
  });
}
