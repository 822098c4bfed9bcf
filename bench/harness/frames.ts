import { quantile } from './statistics.ts';

/** Headless Chromium runs at 60 Hz. */
const FRAME_MS = 1000 / 60;

/** Frame times in milliseconds. `dropped` is the share of expected frames that were not shown. */
export type FrameFigures = { p50: number; p95: number; max: number; dropped: number };

export function frameFigures(frames: readonly number[]): FrameFigures {
  const due = frames.reduce((sum, ms) => sum + Math.max(1, Math.round(ms / FRAME_MS)), 0);
  return {
    p50: quantile(frames, 0.5),
    p95: quantile(frames, 0.95),
    max: quantile(frames, 1),
    dropped: due === 0 ? 0 : 1 - frames.length / due,
  };
}
