import { useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { type RangeHistory, summarize } from '~domain/summary/summary.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { Note } from '~wire/history.ts';
import type { SummaryEntry } from '~wire/review.ts';
import { reviewQuery } from '#web/core/api/review.ts';
import { useZone } from '#web/core/url/display.tsx';
import type { Bounds } from '#web/lib/time/intervals.ts';

/** The history of the visible range. Changes and events before `completeFromMs` may be missing. */
export type ReviewHistory = Omit<RangeHistory, 'notes'> & { completeFromMs: number };

/** How often the proxy recounts a range that follows the current time. */
const RECOUNT_MS = 5 * MINUTE_MS;

/**
 * Summarizes the loaded history. If the loaded lists are truncated, the proxy provides the summary instead,
 * because only the store has the totals. Changes and events before `completeFromMs` are not counted.
 */
export function useSummary(
  cluster: string,
  history: ReviewHistory,
  notes: readonly Note[],
  range: Bounds,
  nowMs: number,
): { lines: readonly SummaryEntry[]; completeFromMs: number } {
  const { fromMs, toMs } = range;
  const zone = useZone();
  const isTruncated = history.completeFromMs > fromMs;
  const step = (ms: number): number => (toMs >= nowMs ? Math.floor(ms / RECOUNT_MS) : ms);
  const { data } = useQuery({
    ...reviewQuery(cluster, range, zone, [step(fromMs), step(toMs), notes.length]),
    enabled: isTruncated,
  });
  const counted = isTruncated ? data?.summary : undefined;
  const lines = useMemo(
    () =>
      counted?.filter(({ redundant }) => redundant !== true) ??
      summarize({ ...history, notes }, fromMs, toMs),
    [counted, history, notes, fromMs, toMs],
  );
  return { lines, completeFromMs: counted === undefined ? history.completeFromMs : -Infinity };
}
