/** Condenses a member's status history into the pixels and the description of its 24-hour strip. */
import { formatDuration } from '~domain/text/duration.ts';
import { type StatusShapeKind, shapeOf } from '~domain/members/member-status.ts';
import { DAY_MS } from '~domain/time.ts';
import type { StatusHistory, StatusSpan } from '~wire/series.ts';
import { type PixelSegment, toSegments } from '../../../lib/time/intervals.ts';

export const STRIP_PX = 96;

type StripState = { shape: StatusShapeKind; label: string };
type Sources = Pick<StatusSpan, 'status' | 'ours'>;

const NO_DATA: Sources = { status: null, ours: 'unknown' };

/** A failed probe shows only if the reported status does not already explain it. */
function stateOf({ status, ours: probe }: Sources): StripState {
  if (probe === 'absent') return { shape: 'unknown', label: 'not a member' };
  if (status !== null && shapeOf(status) !== 'online') {
    const shape = shapeOf(status);
    return { shape: shape === 'unknown' ? 'attention' : shape, label: status };
  }
  if (probe === 'silent') return { shape: 'attention', label: 'unreachable' };
  if (probe === 'wrong') return { shape: 'attention', label: 'unexpected response' };
  if (status !== null) return { shape: 'online', label: status };
  return { shape: 'unknown', label: probe === 'answering' ? 'reachable with unknown status' : 'no data' };
}

/** A pixel covers 15 minutes, so shorter outages and data gaps need a minimum width. */
const minWidthPx = (shape: StatusShapeKind): number => (shape === 'unknown' ? 1 : 2);

type Strip = { segments: ReadonlyMap<StatusShapeKind, readonly PixelSegment[]>; description: string };

/**
 * `current` is drawn at the right edge, because the history is refreshed less often than the row. Any other
 * time after the end of the history stays empty.
 */
export function stripOf(
  history: StatusHistory,
  member: string,
  current: Sources,
  nowMs: number,
  lengthMs = DAY_MS,
): Strip {
  const toMs = Math.max(nowMs, history.toMs);
  const bounds = { fromMs: toMs - lengthMs, toMs };
  const recorded = Object.hasOwn(history.members, member) ? (history.members[member] ?? []) : [];
  const spans = recorded.length > 0 ? recorded : [{ ...NO_DATA, fromMs: history.fromMs }];
  const intervals = spans
    .map((span, index) => ({
      fromMs: Math.max(span.fromMs, bounds.fromMs),
      toMs: spans[index + 1]?.fromMs ?? history.toMs,
      value: stateOf(span),
    }))
    .filter((interval) => interval.toMs > interval.fromMs);
  const durations = [...Map.groupBy(intervals, ({ value }) => value.label)].map(([label, group]) => {
    const totalMs = group.reduce((sum, interval) => sum + interval.toMs - interval.fromMs, 0);
    return `${label} for ${formatDuration(totalMs)}`;
  });
  // Gaps are painted over Online. A leading gap is left out, so that it cannot cover a short history.
  const firstKnown = intervals.findIndex(({ value }) => value.shape !== 'unknown');
  const drawn = firstKnown < 0 ? [] : intervals.slice(firstKnown);
  const latest = stateOf(current);
  if (latest.shape !== 'unknown') drawn.push({ fromMs: toMs - 1, toMs, value: latest });
  return {
    segments: toSegments(drawn, ({ shape }) => shape, minWidthPx, bounds, STRIP_PX),
    description: durations.length === 0 ? 'no data' : durations.join(', '),
  };
}
