/**
 * Detects members that repeatedly go down and recover, so that the UI can report one flapping member instead
 * of many changes.
 */
import { MAX_CHANGES, type RecordedChange } from '../wire/change.ts';
import type { Flapping } from '../wire/flapping.ts';

export const FLAP_WINDOW_MS = 10 * 60_000;
/**
 * The number of outages within `FLAP_WINDOW_MS` that counts as flapping. Two would be too few, because a
 * failure followed by a restart causes two.
 */
const FLAP_THRESHOLD = 3;

/** Maintenance is intentional, so it does not count as an outage. */
const UP_STATUSES: ReadonlySet<string | null> = new Set(['Online', 'Evacuated', 'Evacuating', 'Restoring']);

/** `atMs` holds the timestamps of recent outages or leader changes, oldest first. */
type FlapState = { byLxd: boolean; byUs: boolean; atMs: number[]; lastAtMs: number };

export type FlapDetector = {
  /** Adds changes to the detector. They must be sorted oldest first. */
  take(changes: readonly RecordedChange[]): void;
  /**
   * Returns the members that are flapping. Also discards the state of members that have been stable for
   * `FLAP_WINDOW_MS`.
   */
  flapping(nowMs: number): Flapping[];
};

/**
 * Creates a detector that counts outages per member, so that a burst of other changes cannot evict them. An
 * outage starts when the cluster reports the member as down or its probe fails, and ends when both recover.
 * `remembered` initializes the detector with up to `MAX_CHANGES` earlier changes, newest first.
 */
export function createFlapDetector(remembered: readonly RecordedChange[] = []): FlapDetector {
  const states = new Map<string | null, FlapState>();
  const historyStartMs = remembered.length < MAX_CHANGES ? -Infinity : (remembered.at(-1)?.atMs ?? -Infinity);

  const take = (changes: readonly RecordedChange[]): void => {
    for (const { kind, member, before, after, atMs } of changes) {
      const moved = kind === 'leader' && before !== null;
      const isMemberChange = member !== null && (kind === 'status' || kind === 'answering');
      if (!moved && !isMemberChange) continue;
      const name = moved ? null : member;
      const previous = states.get(name) ?? { byLxd: false, byUs: false, atMs: [], lastAtMs: atMs };
      const byLxd = kind === 'status' ? !UP_STATUSES.has(after) : previous.byLxd;
      const byUs = kind === 'answering' ? after !== 'answering' : previous.byUs;
      const left = moved || ((byLxd || byUs) && !(previous.byLxd || previous.byUs));
      states.set(name, {
        byLxd,
        byUs,
        atMs: left ? [...previous.atMs, atMs] : previous.atMs,
        lastAtMs: atMs,
      });
    }
  };
  take(remembered.toReversed());

  return {
    take,
    flapping(nowMs) {
      // Ignore future timestamps, which occur after the clock is set back.
      const isRecent = (atMs: number): boolean => atMs <= nowMs && nowMs - atMs <= FLAP_WINDOW_MS;
      const atLeast = isRecent(historyStartMs);
      const found: Flapping[] = [];
      for (const [member, previous] of states) {
        const atMs = previous.atMs.filter(isRecent);
        if (atMs.length === 0 && !isRecent(previous.lastAtMs)) states.delete(member);
        else states.set(member, { ...previous, atMs });
        if (atMs.length >= FLAP_THRESHOLD)
          found.push({ member, times: atMs.length, atLeast, lastAtMs: previous.lastAtMs });
      }
      return found;
    },
  };
}

/** Formats the number of outages, such as `6x in 10 min`, or `3 to 6x in 10 min` for several members. */
export function flapCount(...flapping: readonly Flapping[]): string {
  const times = flapping.map((each) => each.times);
  const [min, max] = [Math.min(...times), Math.max(...times)];
  const atLeast = flapping.some((each) => each.atLeast);
  const count = atLeast ? `at least ${min}` : min === max ? String(min) : `${min} to ${max}`;
  return `${count}x in ${FLAP_WINDOW_MS / 60_000} min`;
}
