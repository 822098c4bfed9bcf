import { describe, expect, it } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import { codesOf, third, three, verdictOf } from '../testing/reasons.ts';
import { DAY, MINUTE, NOW_MS, evacuated, silent, snapshotOf, vitals } from '../testing/snapshots.ts';
import { startedAt } from '../testing/started-at.ts';
import { assess } from '../verdict/assess.ts';
import { poolMetricsOf } from './pools.ts';
import { DEFAULT_THRESHOLDS } from './thresholds.ts';

const withPools = (percents: Record<string, number>) => ({
  ...three,
  vitals: vitals(
    poolMetricsOf(
      Object.entries(percents).map(([name, usedBytes]) => ({ name, usedBytes, totalBytes: 100 })),
    ),
  ),
});
const startsOf = (snapshot: ClusterSnapshot) =>
  assess(snapshot, NOW_MS).reasons.map(({ subjects, sinceMs }) => [subjects?.[0]?.name, sinceMs]);

describe('pools', () => {
  it('assesses each pool with its own limits', () => {
    const pools = [
      { name: 'backup', notice: 0.99, degraded: 1 },
      { name: 'fast', notice: 0.6, degraded: 0.7 },
    ];
    const member = withPools({ backup: 98, fast: 75, local: 91 });
    expect(
      verdictOf({ ...third(member), thresholds: { ...DEFAULT_THRESHOLDS, pools } }).reasons,
    ).toMatchObject([
      { level: 'degraded', subjects: [{ kind: 'pool', name: 'fast', member: 'node-3' }] },
      { level: 'notice', subjects: [{ name: 'local' }] },
    ]);
  });

  it('tracks the start time of each pool', () => {
    const before = snapshotOf(third(withPools({ a: 99, b: 10 })));
    const after = snapshotOf(third(withPools({ a: 99, b: 98 })));
    expect(startsOf(trackProblems(startedAt(before, { atMs: 5, witnessed: true }), after))).toEqual([
      ['a', 5],
      ['b', NOW_MS],
    ]);
  });
});

it('applies the configured memory limits', () => {
  const scenario = third({
    ...three,
    vitals: vitals({ memory: { usedBytes: 80, totalBytes: 100, freeBytes: 20 } }),
  });
  const thresholds = { ...DEFAULT_THRESHOLDS, memory: { notice: 0.7, degraded: 0.8 } };
  expect(codesOf(scenario)).toEqual([]);
  expect(verdictOf({ ...scenario, thresholds }).reasons).toMatchObject([
    { code: 'memory-full', level: 'degraded' },
  ]);
});

describe('long evacuations', () => {
  it('become a problem after the configured time', () => {
    const scenario = third(evacuated('node-3', 90 * MINUTE));
    const thresholds = { ...DEFAULT_THRESHOLDS, evacuatedMs: 60 * MINUTE };
    expect(verdictOf(scenario).level).toBe('ok');
    expect(verdictOf({ ...scenario, thresholds }).reasons[0]).toMatchObject({
      code: 'evacuated-too-long',
      sinceMs: NOW_MS - 30 * MINUTE,
    });
  });

  it('include a member that is down for maintenance', () => {
    const member = evacuated('node-3', 2 * DAY, { probe: silent({ forMs: DAY }) });
    expect(codesOf(third(member))).toEqual(['evacuated-too-long', 'down-for-maintenance']);
  });
});
