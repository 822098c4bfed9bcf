/** Tracks the size of a root disk or a custom volume, and what that size counts. */

import { crc32 } from 'node:zlib';
import { MEASURES } from '#core/domain/resources/sizes.ts';
import { NOTABLE_SHARE } from '#core/domain/resources/top-user.ts';
import { HOUR_MS, SECOND_MS } from '#core/domain/time.ts';
import type { Inspection } from '#core/wire/inspection.ts';

/** btrfs updates its figures with each commit, which is every 30 s, and frees a deleted subvolume after that. */
const BTRFS_SETTLE_MS = 75 * SECOND_MS;
/** The disk of a stopped instance changes only if it is restored, rebuilt or written to from the host. */
export const MAX_SIZE_AGE_MS = 6 * HOUR_MS;
/** Small enough for history to compress, and large enough that two sets of snapshots differ. */
const DIGESTS = 1_000_000;

/** btrfs counts only the data that nothing else shares, so a size can change although nothing was written. */
type Sharing = {
  /** A digest of the names of its snapshots. */
  snapshots: number;
  /** How often the size has jumped after a change of what shares its data. */
  jumps: number;
  /** A reading before this time may not show the latest such change. */
  settledAtMs: number;
};

export type SizeState = Pick<Inspection, 'size'> & {
  /** When the routine reading is due. */
  sizeDueMs: number;
  /** Set if the size may have changed notably. It is read again at this time. */
  rereadAtMs?: number | undefined;
  sharing?: Sharing;
};

export type SizeReading = {
  bytes: number | null;
  driver: string | null;
  poolUsedBytes: number;
  /** Null if they are unknown. They matter only on btrfs. */
  snapshots: readonly string[] | null;
  /** Whether the server has added up the snapshots, as Ceph does for a volume that is not mounted. */
  includesSnapshots?: boolean;
};

export function rereadAt(state: SizeState, atMs: number): void {
  state.rereadAtMs = Math.min(state.rereadAtMs ?? atMs, atMs);
}

/** Call when something in the pool was deleted. It may have been a copy, which shared this data. */
export function noteDeletion({ sharing }: SizeState, nowMs: number): void {
  if (sharing !== undefined) sharing.settledAtMs = nowMs + BTRFS_SETTLE_MS;
}

function unsharedMeasure(state: SizeState, reading: SizeReading, nowMs: number): number {
  const digest =
    reading.snapshots === null ? (state.sharing?.snapshots ?? 0) : crc32(reading.snapshots.join());
  const sharing = (state.sharing ??= { snapshots: digest, jumps: 0, settledAtMs: 0 });
  const { bytes = null, observedAtMs = Infinity } = state.size ?? {};
  const hasJumped = Math.abs((reading.bytes ?? 0) - (bytes ?? 0)) > NOTABLE_SHARE * reading.poolUsedBytes;
  if (digest !== sharing.snapshots) {
    Object.assign(sharing, { snapshots: digest, settledAtMs: nowMs + BTRFS_SETTLE_MS });
    rereadAt(state, sharing.settledAtMs);
  } else if (hasJumped && observedAtMs < sharing.settledAtMs) sharing.jumps += 1;
  return MEASURES.unshared + ((digest + sharing.jumps) % DIGESTS);
}

/** `reading` is null if the request failed. The last size then stays for a while. */
export function applySize(state: SizeState, reading: SizeReading | null, nowMs: number): void {
  if (reading === null) {
    if (nowMs - (state.size?.observedAtMs ?? nowMs) > MAX_SIZE_AGE_MS) state.size = undefined;
    return;
  }
  const { bytes, driver, includesSnapshots = driver === 'zfs' } = reading;
  const size = { bytes, observedAtMs: nowMs };
  if (driver === 'btrfs') state.size = { ...size, measure: unsharedMeasure(state, reading, nowMs) };
  else state.size = includesSnapshots ? { ...size, measure: MEASURES.withSnapshots } : size;
}
