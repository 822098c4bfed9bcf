import { isProbedAndWaiting } from '~domain/summary/availability.ts';
import type { StatusHistory } from '~wire/series.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';

type WaitNoteProps = { statusHistory: StatusHistory; range: Bounds };

/** Availability counts a wait as unreachable time, which would otherwise seem to contradict the lanes. */
export function WaitNote({ statusHistory, range }: WaitNoteProps) {
  const hasWait = Object.values(statusHistory.members).some((spans) =>
    spans.some(
      (span, index) =>
        isProbedAndWaiting(span) &&
        span.fromMs < range.toMs &&
        (spans[index + 1]?.fromMs ?? range.toMs) > range.fromMs,
    ),
  );
  if (!hasWait) return null;
  return (
    <p className="border-t border-line px-5 py-2 text-sm text-soft">
      Unreachable includes time spent waiting for an upgrade, when a member serves no requests.
    </p>
  );
}
