import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { clustersByAttention } from '~domain/verdict/attention.ts';
import type { Standing } from '~wire/briefing.ts';
import { LISTED_MS as NOW_MS, problemOf, summaryOf } from '../testing/summaries.ts';
import type { WallSummary } from '../wall-summary.ts';
import { findInterruptingCluster, rotatingClusters, slotAt } from './rotation.ts';

const PERIOD_MS = 30_000;

const cluster = (name: string, level: WallSummary['level'], standing?: Partial<Standing>): WallSummary => {
  const summary = {
    ...summaryOf(name, level),
    ...(standing && { problems: [problemOf(name, level, standing)] }),
  };
  return { ...summary, reported: summary, isStale: false };
};

const levels = fc.constantFrom<WallSummary['level']>('ok', 'degraded', 'critical', 'unknown');
const clusters = fc
  .array(levels, { minLength: 1, maxLength: 40 })
  .map((each) => clustersByAttention(each.map((level, index) => cluster(`c-${index}`, level))));
const moments = fc.integer({ min: NOW_MS, max: NOW_MS + 30 * 86_400_000 });

describe('rotation', () => {
  it('includes all clusters in the order of the configuration while all are healthy', () => {
    const all = ['c-10', 'c-9', 'c-1'].map((name) => cluster(name, 'ok'));
    const shown = [0, 1, 2, 3].map(
      (turn) => slotAt(all, PERIOD_MS, NOW_MS + turn * PERIOD_MS, null)?.cluster.name,
    );
    expect(new Set(shown.slice(0, 3))).toEqual(new Set(['c-1', 'c-9', 'c-10']));
    expect(shown[3]).toBe(shown[0]);
    expect(rotatingClusters(all).map(({ name }) => name)).toEqual(['c-10', 'c-9', 'c-1']);
  });

  it('includes only the worst clusters, equally often', async () => {
    await fc.assert(
      fc.property(clusters, moments, (all, nowMs) => {
        const takers = rotatingClusters(all);
        const shown = takers.map(
          (_, turn) => slotAt(all, PERIOD_MS, nowMs + turn * PERIOD_MS, null)?.cluster.key,
        );
        expect(new Set(shown)).toEqual(new Set(takers.map(({ key }) => key)));
        const kindOf = ({ level }: WallSummary) => (level === 'unknown' ? 'ok' : level);
        expect(new Set(takers.map(kindOf)).size).toBe(1);
        if (all.some(({ level }) => level === 'critical')) expect(takers[0]?.level).toBe('critical');
      }),
    );
  });

  const namesOf = (...all: WallSummary[]) =>
    rotatingClusters(clustersByAttention(all)).map(({ name }) => name);

  it('does not stop for a cluster that is briefly unknown', () => {
    expect(namesOf(cluster('a', 'unknown'), cluster('b', 'ok'))).toEqual(['a', 'b']);
    expect(namesOf(cluster('a', 'unknown'), cluster('b', 'degraded'), cluster('c', 'ok'))).toEqual(['b']);
  });

  it('stays on an unreachable cluster instead of a smaller fault', () => {
    const dead = cluster('prod', 'unknown', { outage: 'unreachable', instances: 900 });
    expect(namesOf(cluster('lab', 'degraded'), dead)).toEqual(['prod']);
  });

  it('does not stay on an acknowledged problem', () => {
    const known = cluster('a', 'critical', { handling: 'acknowledged' });
    expect(namesOf(known, cluster('b', 'degraded'), cluster('c', 'ok'))).toEqual(['b']);
    expect(namesOf(known, cluster('c', 'ok'))).toEqual(['a', 'c']);
  });

  it('shows the same cluster on every screen for a full period', async () => {
    await fc.assert(
      fc.property(clusters, moments, fc.integer({ min: 0, max: PERIOD_MS - 1 }), (all, nowMs, laterMs) => {
        const start = Math.floor(nowMs / PERIOD_MS) * PERIOD_MS;
        const at = slotAt(all, PERIOD_MS, start, null);
        const later = slotAt(all, PERIOD_MS, start + laterMs, null);
        expect(later?.cluster.key).toBe(at?.cluster.key);
        expect(later?.progress).toBeCloseTo(laterMs / PERIOD_MS);
        expect(slotAt(all, PERIOD_MS, start + PERIOD_MS, null)?.cluster.key).toBe(at?.next.key);
      }),
    );
  });

  it('has no slot without clusters', () => {
    expect(slotAt([], PERIOD_MS, NOW_MS, null)).toBeNull();
  });
});

describe('an interruption', () => {
  it('shows a newly critical cluster immediately, for one period', () => {
    const before = [cluster('a', 'critical'), cluster('b', 'critical'), cluster('c', 'ok')];
    const now = [cluster('a', 'critical'), cluster('b', 'critical'), cluster('c', 'critical')];
    const broken = findInterruptingCluster(before, now);
    expect(broken?.name).toBe('c');
    const interruption = { key: 'c', untilMs: NOW_MS + PERIOD_MS };
    for (const atMs of [NOW_MS, NOW_MS + 7000, NOW_MS + PERIOD_MS - 1]) {
      expect(slotAt(now, PERIOD_MS, atMs, interruption)?.cluster.name).toBe('c');
    }
    expect(slotAt(now, PERIOD_MS, NOW_MS + 15_000, interruption)?.progress).toBeCloseTo(0.5);
  });

  it('is not caused by an unchanged, improved or less severe cluster', () => {
    const before = [cluster('a', 'critical'), cluster('b', 'ok'), cluster('c', 'critical')];
    const after = [cluster('a', 'critical'), cluster('b', 'degraded'), cluster('c', 'ok')];
    expect(findInterruptingCluster(before, after)).toBeNull();
  });

  it('ends when the cluster recovers', () => {
    const all = [cluster('a', 'critical'), cluster('b', 'ok')];
    const interruption = { key: 'b', untilMs: NOW_MS + PERIOD_MS };
    expect(slotAt(all, PERIOD_MS, NOW_MS, interruption)?.cluster.name).toBe('a');
  });
});
