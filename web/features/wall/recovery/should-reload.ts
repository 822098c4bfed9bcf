/** Decides when a wall may reload to pick up a new build. */

/** Required time without changes, so that viewers do not miss the end of an incident. */
const QUIET_PERIOD_MS = 2 * 60_000;
/** Upper limit on how long the page may run a different build than the proxy. */
const MAX_DELAY_MS = 15 * 60_000;

type ReloadTiming = {
  nowMs: number;
  /** Time of the last known change, or -Infinity if there is none. */
  changedAtMs: number;
  /** When the new build was detected. */
  sinceMs: number;
};

export const shouldReload = ({ nowMs, changedAtMs, sinceMs }: ReloadTiming): boolean =>
  nowMs - changedAtMs >= QUIET_PERIOD_MS || nowMs - sinceMs >= MAX_DELAY_MS;
