import { formatDuration } from '~domain/text/duration.ts';

const JUST_NOW_MS = 1000;

/** Formats a relative time, such as `4 min ago`, `just now` or `in 41 d 3 h`. */
export function formatRelative(atMs: number, nowMs: number): string {
  const agoMs = nowMs - atMs;
  if (Math.abs(agoMs) < JUST_NOW_MS) return 'just now';
  return agoMs > 0 ? `${formatDuration(agoMs)} ago` : `in ${formatDuration(-agoMs)}`;
}
