import { describe, expect, it } from 'vitest';
import { type WallHeartbeat, type WatchdogState, applyHeartbeat, isStalled } from './watchdog.ts';

const LIMIT_MS = 6000;
const drawn = (observedAtMs: number, fresh = true, cluster = 'prod'): WallHeartbeat => ({
  cluster,
  observedAtMs,
  fresh,
  staleAfterMs: LIMIT_MS,
  since: '',
});

/** Applies a sequence of timed heartbeats. */
const after = (...drawings: readonly (readonly [atMs: number, what: WallHeartbeat])[]): WatchdogState => {
  let watched: WatchdogState | null = null;
  for (const [atMs, what] of drawings) watched = applyHeartbeat(watched, what, atMs);
  if (watched === null) throw new Error('nothing was drawn');
  return watched;
};

describe('a board is trusted', () => {
  it('while it is drawn, with data that go on', () => {
    const watched = after([0, drawn(100)], [2000, drawn(2100)], [4000, drawn(4100)]);
    expect(isStalled(watched, 4000)).toBe(false);
    expect(isStalled(watched, 11_000)).toBe(false);
  });

  it('no longer once it is not drawn any more', () => {
    expect(isStalled(after([0, drawn(100)], [2000, drawn(2100)]), 9001)).toBe(true);
    // This applies even if the dashboard had marked its data as stale.
    expect(isStalled(after([0, drawn(100, false)]), 7001)).toBe(true);
  });

  it('not if it goes on to call live what has long not been new', () => {
    const ticks = Array.from({ length: 9 }, (_, second) => [second * 1000, drawn(100)] as const);
    expect(isStalled(after(...ticks.slice(0, 7)), 7000)).toBe(false);
    expect(isStalled(after(...ticks), 8000)).toBe(true);
  });

  it('not if it takes turns with another, and neither brings anything new', () => {
    const turns = Array.from({ length: 5 }, (_, turn) => {
      const cluster = turn % 2 === 0 ? 'alpha' : 'beta';
      return [turn * 5000, drawn(cluster === 'alpha' ? 100 : 200, true, cluster)] as const;
    });
    expect(isStalled(after(...turns.slice(0, 2)), 5000)).toBe(false);
    expect(isStalled(after(...turns.slice(0, 3)), 10_000)).toBe(true);
    expect(isStalled(after(...turns.slice(0, 3), [15_000, drawn(300, true, 'beta')]), 15_000)).toBe(false);
  });

  it('if it says that the data are old, for as long as it says so', () => {
    const ticks = Array.from({ length: 60 }, (_, second) => [second * 1000, drawn(100, second < 6)] as const);
    expect(isStalled(after(...ticks), 59_500)).toBe(false);
  });

  it('again with the first data that are new, even older ones', () => {
    const watched = after([0, drawn(100)], [60_000, drawn(50)]);
    expect(isStalled(watched, 60_100)).toBe(false);
  });
});
