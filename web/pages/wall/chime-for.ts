import { LEVEL_RANK } from '~domain/assess.ts';
import type { Level } from '~wire/verdict.ts';
import type { Chime } from './chime.ts';

const APART_MS = 10_000;

/** The level and time of the last chime, and the most recent level other than `unknown`. */
export type ChimeState = { level: Level; known: Level | null; atMs: number };

/**
 * Returns the chime for a change to `level`, and the next state. Changes within `MIN_INTERVAL_MS` of the last
 * chime are deferred, and only the net change is played.
 */
export function chimeFor(
  heard: ChimeState | null,
  level: Level,
  nowMs: number,
): { chime: Chime | null; heard: ChimeState } {
  // The initial level is not a change.
  if (heard === null) return { chime: null, heard: { level, known: knownOf(level), atMs: -Infinity } };
  if (heard.level === level || nowMs - heard.atMs < APART_MS) return { chime: null, heard };
  const known = knownOf(level);
  const next: ChimeState = { level, known: known ?? heard.known, atMs: nowMs };
  if (known === null) return { chime: 'blind', heard: next };
  // When data returns, play `better` unless the level is worse than the last known one.
  const worse = LEVEL_RANK[level] > LEVEL_RANK[heard.known ?? level];
  return { chime: worse ? 'worse' : 'better', heard: next };
}

const knownOf = (level: Level): Level | null => (level === 'unknown' ? null : level);
