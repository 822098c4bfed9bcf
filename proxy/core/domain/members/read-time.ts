import type { SnapshotFrame } from '#core/wire/snapshot.ts';

/**
 * Whether `atMs` is the time at which a value was read. The history does not store that time for a value that was
 * still fresh, and reports the snapshot's time instead, when the member may already have been down.
 */
export const isExactReadTime = (
  atMs: number,
  { observedAtMs }: Pick<SnapshotFrame, 'observedAtMs'>,
): boolean => atMs < observedAtMs;
