/**
 * Decides when to replace a stream whose messages arrive late. A clock that has drifted or was corrected looks the
 * same as a backlog. A new connection resolves both: it starts with the current state, and sets the clock.
 */

import { MAX_MISSED_POLLS } from '~domain/freshness.ts';

export type StreamLag = {
  /** The number of late heartbeats in a row. */
  lateBeats: number;
  /** The number of heartbeats that the current connection gets before it can be replaced. */
  graceBeats: number;
  /** The number of connections that were replaced since one last kept up. */
  attempts: number;
};

export const NO_LAG: StreamLag = { lateBeats: 0, graceBeats: 0, attempts: 0 };

/** Each connection transfers the full state, so a saturated link gets at most one for this many heartbeats. */
const MAX_GRACE_BEATS = 30;

/** Data is up to one interval old when it is replaced, so with this lag it expires before that. */
export const expiresData = (lagMs: number, intervalMs: number): boolean =>
  lagMs > (MAX_MISSED_POLLS - 1) * intervalMs;

/** Counts a heartbeat that has arrived `lagMs` after it was sent. */
export function afterBeat(lag: StreamLag, lagMs: number, intervalMs: number): StreamLag {
  const isLate = lagMs > intervalMs / 2;
  if (!isLate && lag.graceBeats === 0) return NO_LAG;
  return { ...lag, lateBeats: isLate ? lag.lateBeats + 1 : 0, graceBeats: Math.max(0, lag.graceBeats - 1) };
}

/** A short delay, as from a lost packet or a long render, passes by itself. */
export const shouldReconnect = (lag: StreamLag, lagMs: number, intervalMs: number): boolean =>
  lag.graceBeats === 0 && (lag.lateBeats >= MAX_MISSED_POLLS || expiresData(lagMs, intervalMs));

export const afterReconnect = ({ attempts }: StreamLag): StreamLag => ({
  lateBeats: 0,
  graceBeats: Math.min(MAX_GRACE_BEATS, 2 ** (attempts + 1)),
  attempts: attempts + 1,
});
