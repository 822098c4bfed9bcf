/** Decides when a wall may reload to pick up a new build. */

/** Required time without changes, so that viewers do not miss the end of an incident. */
const CALM_MS = 2 * 60_000;
/** Upper limit on how long the page may run a different build than the proxy. */
const AT_LATEST_MS = 15 * 60_000;

type Moment = {
  nowMs: number;
  /** Time of the last known change, or -Infinity if there is none. */
  changedAtMs: number;
  /** When the new build was detected. */
  sinceMs: number;
};

export const isTime = ({ nowMs, changedAtMs, sinceMs }: Moment): boolean =>
  nowMs - changedAtMs >= CALM_MS || nowMs - sinceMs >= AT_LATEST_MS;
