import { LEVEL_RANK } from '~domain/problems/record.ts';
import type { Level } from '~wire/verdict.ts';
import type { Chime } from './chime.ts';

const MIN_INTERVAL_MS = 10_000;

/**
 * The cluster's health level at the last chime and the time of that chime. `lastKnown` is the most recent
 * level other than `unknown`.
 */
export type ChimeState = { level: Level; lastKnown: Level | null; atMs: number };

/**
 * Returns the chime for a change to `level`, and the next state. Changes within `MIN_INTERVAL_MS` of the last
 * chime are deferred, and only the net change is played.
 */
export function chimeFor(
  state: ChimeState | null,
  level: Level,
  nowMs: number,
): { chime: Chime | null; state: ChimeState } {
  // The initial level is not a change.
  if (state === null) return { chime: null, state: { level, lastKnown: knownOf(level), atMs: -Infinity } };
  if (state.level === level || nowMs - state.atMs < MIN_INTERVAL_MS) return { chime: null, state };
  const known = knownOf(level);
  const next: ChimeState = { level, lastKnown: known ?? state.lastKnown, atMs: nowMs };
  if (known === null) return { chime: 'unknown', state: next };
  // When data arrives again after an outage, play the `better` chime unless the health level is worse than
  // the last known one.
  const worse = LEVEL_RANK[level] > LEVEL_RANK[state.lastKnown ?? level];
  return { chime: worse ? 'worse' : 'better', state: next };
}

const knownOf = (level: Level): Level | null => (level === 'unknown' ? null : level);
