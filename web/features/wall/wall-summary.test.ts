import { describe, expect, it } from 'vitest';
import { LISTED_BEAT_MS as BEAT_MS, LISTED_MS as NOW_MS, summaryOf } from './testing/summaries.ts';
import { staleAtMs, levelAppearance, wallSummaries, nounFor } from './wall-summary.ts';

const list = {
  nowMs: NOW_MS,
  clusters: [
    summaryOf('alpha', 'ok'),
    summaryOf('beta', 'degraded', 2),
    summaryOf('gamma', 'degraded', 1),
    summaryOf('delta', 'critical', 1),
    summaryOf('omega', 'unknown'),
  ],
};
const ORDER = ['delta', 'gamma', 'beta', 'omega', 'alpha'];
const at = (agoMs: number, proxyLost = false) => wallSummaries(list, NOW_MS + agoMs, proxyLost);

describe('clusters on a wall', () => {
  it('are in the order of attention', () => {
    expect(at(0).map(({ name }) => name)).toEqual(ORDER);
    expect(
      at(0)
        .map(levelAppearance)
        .map(({ word, past }) => [word, past]),
    ).toEqual([
      ['Critical', false],
      ['Degraded', false],
      ['Degraded', false],
      ['Unknown', false],
      ['OK', false],
    ]);
  });

  it('keep their order and show the last known state once the list is stale', () => {
    const old = at(3 * BEAT_MS + 1, true);
    expect(old.map(({ name, level }) => [name, level])).toEqual(ORDER.map((name) => [name, 'unknown']));
    expect(old.map(levelAppearance)).toEqual([
      { shape: 'offline', past: true, word: 'was Critical' },
      { shape: 'attention', past: true, word: 'was Degraded' },
      { shape: 'attention', past: true, word: 'was Degraded' },
      { shape: 'unknown', past: false, word: 'Unknown' },
      { shape: 'unknown', past: false, word: 'Unknown' },
    ]);
    expect(old.every(({ isStale }) => isStale)).toBe(true);
    expect(old[0]?.sentence).toMatch(/^No data for 6 s.*cannot reach Rollcall/);
  });

  it('become stale after three heartbeats', () => {
    expect(staleAtMs(list)).toBe(NOW_MS + 3 * BEAT_MS);
    expect(staleAtMs({ nowMs: NOW_MS, clusters: [] })).toBe(NOW_MS);
  });
});

it('does not count a standalone server as a cluster', () => {
  const [cluster, server] = [{}, { standalone: true }] as const;
  expect(nounFor([cluster, cluster])).toBe('clusters');
  expect(nounFor([server, server])).toBe('servers');
  expect(nounFor([cluster, server])).toBe('clusters and servers');
});
