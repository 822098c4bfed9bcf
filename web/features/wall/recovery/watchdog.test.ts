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

describe('isStalled', () => {
  it('is false while the wall renders new data', () => {
    const watched = after([0, drawn(100)], [2000, drawn(2100)], [4000, drawn(4100)]);
    expect(isStalled(watched, 4000)).toBe(false);
    expect(isStalled(watched, 11_000)).toBe(false);
  });

  it('is true once rendering stops', () => {
    expect(isStalled(after([0, drawn(100)], [2000, drawn(2100)]), 9001)).toBe(true);
    // This applies even if the dashboard had marked its data as stale.
    expect(isStalled(after([0, drawn(100, false)]), 7001)).toBe(true);
  });

  it('is true if unchanged data is shown as live for too long', () => {
    const ticks = Array.from({ length: 9 }, (_, second) => [second * 1000, drawn(100)] as const);
    expect(isStalled(after(...ticks.slice(0, 7)), 7000)).toBe(false);
    expect(isStalled(after(...ticks), 8000)).toBe(true);
  });

  it('is true if rotating clusters all show unchanged data', () => {
    const turns = Array.from({ length: 5 }, (_, turn) => {
      const cluster = turn % 2 === 0 ? 'alpha' : 'beta';
      return [turn * 5000, drawn(cluster === 'alpha' ? 100 : 200, true, cluster)] as const;
    });
    expect(isStalled(after(...turns.slice(0, 2)), 5000)).toBe(false);
    expect(isStalled(after(...turns.slice(0, 3)), 10_000)).toBe(true);
    expect(isStalled(after(...turns.slice(0, 3), [15_000, drawn(300, true, 'beta')]), 15_000)).toBe(false);
  });

  it('is false while the wall marks its data as stale', () => {
    const ticks = Array.from({ length: 60 }, (_, second) => [second * 1000, drawn(100, second < 6)] as const);
    expect(isStalled(after(...ticks), 59_500)).toBe(false);
  });

  it('is false again after new data, even with an older timestamp', () => {
    const watched = after([0, drawn(100)], [60_000, drawn(50)]);
    expect(isStalled(watched, 60_100)).toBe(false);
  });
});
