/** Defines when data is stale. The readiness check, the verdict and the UI all use these rules. */
import type { PartState, Probe, RingState, SnapshotFrame } from '../wire/snapshot.ts';

/**
 * A probe of a hung member takes 2 s to time out. Two such probes in a row must not make the result stale.
 */
const SHORTEST_PROBE_AGE_MS = 6000;

/** Data becomes stale after this many missed polls. */
export const MISSED_BEATS = 3;

export const staleAfterMs = (frame: Pick<SnapshotFrame, 'rollCallIntervalMs'>): number =>
  MISSED_BEATS * frame.rollCallIntervalMs;

type Dated = Pick<PartState | Probe, 'observedAtMs'>;

const isYounger = ({ observedAtMs }: Dated, ageMs: number, nowMs: number): boolean =>
  observedAtMs !== null && nowMs - observedAtMs <= ageMs;

export const isFresh = (
  datum: Dated,
  frame: Pick<SnapshotFrame, 'rollCallIntervalMs'>,
  nowMs: number,
): boolean => isYounger(datum, staleAfterMs(frame), nowMs);

/**
 * Poll interval for cluster groups. A change event triggers an earlier read, and a longer member poll
 * interval takes precedence.
 */
export const GROUPS_EVERY_MS = 10_000;

export const areGroupsFresh = (
  part: Dated,
  { rollCallIntervalMs }: Pick<SnapshotFrame, 'rollCallIntervalMs'>,
  nowMs: number,
): boolean => isYounger(part, MISSED_BEATS * Math.max(rollCallIntervalMs, GROUPS_EVERY_MS), nowMs);

type Rings = Pick<SnapshotFrame, 'rollCallIntervalMs' | 'probeIntervalMs'>;

/** Probes have their own interval, which may be longer than the poll interval. */
export function isProbeFresh(probe: Dated, rings: Rings, nowMs: number): boolean {
  const beatsMs = MISSED_BEATS * Math.max(rings.rollCallIntervalMs, rings.probeIntervalMs);
  return isYounger(probe, Math.max(beatsMs, SHORTEST_PROBE_AGE_MS), nowMs);
}

/** Freshness of a value from a slow poll. `atMs` is null if the value was never read. */
export const isReadingFresh = (
  atMs: number | null,
  { everyMs }: Pick<RingState, 'everyMs'>,
  nowMs: number,
): boolean => isYounger({ observedAtMs: atMs }, MISSED_BEATS * everyMs, nowMs);
