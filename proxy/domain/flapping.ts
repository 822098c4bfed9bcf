/**
 * Detects members that repeatedly go down and recover, so that the UI can report one flapping member instead
 * of many changes.
 */
import { MAX_CHANGES, type RecordedChange } from '../wire/change.ts';
import type { Flapping } from '../wire/flapping.ts';

export const FLAP_WINDOW_MS = 10 * 60_000;
/** Outages within the window that count as flapping. Two could be a single failure followed by a restart. */
const FLAPS = 3;

/** Maintenance is intentional, so it does not count as an outage. */
const PRESENT: ReadonlySet<string | null> = new Set(['Online', 'Evacuated', 'Evacuating', 'Restoring']);

/** `atMs` lists the outages or leader changes within the window, oldest first. */
type Restless = { byLxd: boolean; byUs: boolean; atMs: number[]; lastAtMs: number };

export type FlapWatch = {
  /** Expects changes oldest first. */
  take(changes: readonly RecordedChange[]): void;
  /** Returns the flapping members, and drops the state of members that were stable for the whole window. */
  flapping(nowMs: number): Flapping[];
};

/**
 * Counts outages per member, so that a burst of changes cannot push any out. An outage starts when either the
 * reported status or the probe fails, and ends when both recover. `remembered` seeds the state with up to
 * `MAX_CHANGES` earlier changes, newest first.
 */
export function watchFlaps(remembered: readonly RecordedChange[] = []): FlapWatch {
  const known = new Map<string | null, Restless>();
  const knownFromMs = remembered.length < MAX_CHANGES ? -Infinity : (remembered.at(-1)?.atMs ?? -Infinity);

  const take = (changes: readonly RecordedChange[]): void => {
    for (const { kind, member, before, after, atMs } of changes) {
      const moved = kind === 'leader' && before !== null;
      const told = member !== null && (kind === 'status' || kind === 'answering');
      if (!moved && !told) continue;
      const name = moved ? null : member;
      const was = known.get(name) ?? { byLxd: false, byUs: false, atMs: [], lastAtMs: atMs };
      const byLxd = kind === 'status' ? !PRESENT.has(after) : was.byLxd;
      const byUs = kind === 'answering' ? after !== 'answering' : was.byUs;
      const left = moved || ((byLxd || byUs) && !(was.byLxd || was.byUs));
      known.set(name, { byLxd, byUs, atMs: left ? [...was.atMs, atMs] : was.atMs, lastAtMs: atMs });
    }
  };
  take(remembered.toReversed());

  return {
    take,
    flapping(nowMs) {
      // Ignore future timestamps, which occur after the clock is set back.
      const isRecent = (atMs: number): boolean => atMs <= nowMs && nowMs - atMs <= FLAP_WINDOW_MS;
      const atLeast = isRecent(knownFromMs);
      const found: Flapping[] = [];
      for (const [member, was] of known) {
        const atMs = was.atMs.filter(isRecent);
        if (atMs.length === 0 && !isRecent(was.lastAtMs)) known.delete(member);
        else known.set(member, { ...was, atMs });
        if (atMs.length >= FLAPS) found.push({ member, times: atMs.length, atLeast, lastAtMs: was.lastAtMs });
      }
      return found;
    },
  };
}

/** Returns `6x in 10 min`, or `3 to 6x in 10 min` for several members. */
export function flapCount(...flapping: readonly Flapping[]): string {
  const times = flapping.map((each) => each.times);
  const [least, most] = [Math.min(...times), Math.max(...times)];
  const atLeast = flapping.some((each) => each.atLeast);
  const count = atLeast ? `at least ${least}` : least === most ? String(least) : `${least} to ${most}`;
  return `${count}x in ${FLAP_WINDOW_MS / 60_000} min`;
}
