/** Computes the history range to request: the visible range plus a margin on each side. */

import { HOUR_MS, MINUTE_MS } from '~domain/time.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { type HistoryExtent, earliestOf } from './bounds.ts';

/** Records can arrive late, so an hour is considered final only after this delay. */
const SETTLE_DELAY_MS = 2 * 60_000;

/** How often all events of the tail are fetched again. */
const TAIL_STEP_MS = 5 * MINUTE_MS;

/** The latest multiple of `stepMs` before which records are no longer expected. */
const settledBefore = (nowMs: number, stepMs: number): number =>
  Math.floor((nowMs - SETTLE_DELAY_MS) / stepMs) * stepMs;

/**
 * The range to request, split into past history that can no longer change (`closed`) and recent history that
 * is still growing (`tail`). The two do not overlap, and each is null if it is not needed.
 */
export type FetchRange = { closed: Bounds | null; tail: { fromMs: number; settledMs: number } | null };

/**
 * Snaps the range to a grid so that a small pan needs no new request. The margin is at least a quarter of the
 * visible length.
 */
export function fetchRangeOf({ fromMs, toMs }: Bounds, extent: HistoryExtent): FetchRange {
  const lengthMs = toMs - fromMs;
  const gridMs = 2 ** Math.ceil(Math.log2(lengthMs)) / 4;
  const startMs = Math.max(Math.floor((fromMs - lengthMs / 4) / gridMs) * gridMs, earliestOf(extent));
  const endMs = Math.ceil((toMs + lengthMs / 4) / gridMs) * gridMs;
  const finalMs = settledBefore(extent.nowMs, HOUR_MS);
  const settledMs = settledBefore(extent.nowMs, TAIL_STEP_MS);
  const closedEndMs = Math.min(endMs, finalMs);
  return {
    closed: startMs < closedEndMs ? { fromMs: startMs, toMs: closedEndMs } : null,
    tail: endMs > finalMs ? { fromMs: Math.max(startMs, finalMs), settledMs } : null,
  };
}
