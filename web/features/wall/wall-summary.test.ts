import { describe, expect, it } from 'vitest';
import { LISTED_BEAT_MS as BEAT_MS, LISTED_MS as NOW_MS, summaryOf } from './testing/summaries.ts';
import {
  type WallSummary,
  sidebarSummary,
  countByStatus,
  staleAtMs,
  levelAppearance,
  wallSummaries,
} from './wall-summary.ts';

const list = {
  nowMs: NOW_MS,
  clusters: [
    summaryOf('alpha', 'ok'),
    summaryOf('beta', 'degraded', 2),
    summaryOf('gamma', 'degraded', 1),
    summaryOf('delta', 'critical'),
    summaryOf('omega', 'unknown'),
  ],
};
const ORDER = ['delta', 'gamma', 'beta', 'omega', 'alpha'];
const at = (agoMs: number, proxyLost = false) => wallSummaries(list, NOW_MS + agoMs, proxyLost);

const sentencesOf = (clusters: readonly WallSummary[]) =>
  clusters.map((each) => sidebarSummary(each).sentence);

describe('clusters on a wall', () => {
  it('are sorted by severity', () => {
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
    expect(sentencesOf(at(0))[0]).toBe('delta is critical.');
    const counts = (clusters: readonly WallSummary[]) =>
      countByStatus(clusters).map(({ count, word }) => `${count} ${word}`);
    expect(counts(at(0))).toEqual(['1 Critical', '2 Degraded', '1 Unknown', '1 OK']);
    expect(counts(at(3 * BEAT_MS + 1, true))).toEqual(['1 was Critical', '2 was Degraded', '2 Unknown']);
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
    expect(sentencesOf(old)).toEqual([
      'Last known: delta is critical.',
      'Last known: gamma is degraded.',
      'Last known: beta is degraded.',
      // This cluster was already unknown before the connection was lost.
      expect.stringMatching(/^No data for 6 s/),
      'Last known: alpha is ok.',
    ]);
  });

  it('show only the main reason in the sidebar if their status is unknown', () => {
    const leadingReason = { code: 'unreachable', text: 'No member is responding.' } as const;
    const clusters = [{ ...summaryOf('omega', 'unknown'), leadingReason }];
    const after = (agoMs: number) => sentencesOf(wallSummaries({ ...list, clusters }, NOW_MS + agoMs, true));
    expect(after(0)).toEqual([leadingReason.text]);
    expect(after(3 * BEAT_MS + 1)).toEqual([expect.stringContaining('cannot reach Rollcall')]);
  });

  it('become stale after three heartbeats', () => {
    expect(staleAtMs(list)).toBe(NOW_MS + 3 * BEAT_MS);
    expect(staleAtMs({ nowMs: NOW_MS, clusters: [] })).toBe(NOW_MS);
  });
});
