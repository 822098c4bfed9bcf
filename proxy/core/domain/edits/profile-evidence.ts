import type { Comparison, EditRecord } from './evidence.ts';

/**
 * The events of an instance that no edit of its own explains. Those in `doubtful` share a reading with such an edit.
 * `instance` is one of its comparisons, and `lastSeenMs` the time of the last one with the same profiles.
 */
export type PossibleEchoes = {
  instance: Comparison;
  lastSeenMs: number;
  events: readonly EditRecord[];
  doubtful: ReadonlySet<EditRecord>;
};

export type ProfileEvidence = {
  events: readonly EditRecord[];
  inherited: readonly Comparison[];
  echoOf: ReadonlyMap<Comparison, EditRecord>;
  possibleEchoes: readonly PossibleEchoes[];
  /** They say when all instances of a profile had been read, and which events had been delivered. */
  checks: readonly Comparison[];
};
