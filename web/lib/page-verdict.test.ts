import { describe, expect, it } from 'vitest';
import { NOW_MS, STILL_FRESH_MS, TOO_OLD_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { pageSummary, pageVerdict } from './page-verdict.ts';

const OWN_TURN: MaintenanceSummary = {
  id: 'run',
  startedAtMs: NOW_MS,
  member: 'node-2',
  position: 1,
  total: 3,
  step: 'ready',
  stepSinceMs: NOW_MS,
  pause: null,
  isOwnHost: true,
};

describe('pageVerdict', () => {
  it('keeps the verdict while the data is fresh, even if the proxy is unreachable', () => {
    const verdict = pageVerdict(snapshotOf(), NOW_MS + STILL_FRESH_MS, 'proxy');
    expect(verdict.level).toBe('ok');
  });

  it('attributes stale data to an unreachable proxy, not to the cluster', () => {
    const verdict = pageVerdict(snapshotOf(), NOW_MS + 12_000, 'proxy');
    expect(verdict).toMatchObject({
      level: 'unknown',
      sentence: 'No data for 12 s: this page cannot reach Rollcall.',
      reasons: [],
    });
  });

  it("says that the page returns while Rollcall's host is in maintenance, and stays unknown", () => {
    const verdict = pageVerdict(snapshotOf({ maintenanceRun: OWN_TURN }), NOW_MS + 12_000, 'proxy');
    expect(verdict.level).toBe('unknown');
    expect(verdict.sentence).toMatch(/^No data for 12 s: .*node-2.*returns by itself/);
  });

  it('reports a data gap without blaming the cluster', () => {
    const verdict = pageVerdict(snapshotOf(), NOW_MS + 12_000, 'witness');
    expect(verdict.sentence).toBe('No data for 12 s.');
  });

  it('does not blame a reachable proxy for stale data', () => {
    const verdict = pageVerdict(snapshotOf(), NOW_MS + 12_000, null);
    expect(verdict.level).toBe('unknown');
    expect(verdict.sentence).not.toContain('cannot reach Rollcall');
  });

  it('is recomputed when the time changes', () => {
    const snapshot = snapshotOf();
    const levels = [0, TOO_OLD_MS, 0].map((ageMs) => pageVerdict(snapshot, NOW_MS + ageMs, null).level);
    expect(levels).toEqual(['ok', 'unknown', 'ok']);
  });
});

describe('pageSummary', () => {
  const summary = {
    key: 'prod',
    name: 'prod',
    demo: false,
    product: null,
    serverVersion: null,
    level: 'critical',
    sentence: 'Quorum is lost.',
    quorumSentence: 'Quorum is lost.',
    memberCount: 3,
    statuses: { Online: 3 },
    observedAtMs: NOW_MS - 60_000,
    rollCallIntervalMs: 2000,
  } as const;

  it('is unchanged while the cluster list is fresh, even with a stale member list', () => {
    expect(pageSummary(summary, NOW_MS, NOW_MS + STILL_FRESH_MS, false)).toBe(summary);
  });

  it("says that the page returns while Rollcall's host is in maintenance, and stays unknown", () => {
    expect(
      pageSummary({ ...summary, maintenanceRun: OWN_TURN }, NOW_MS, NOW_MS + TOO_OLD_MS, true),
    ).toMatchObject({
      level: 'unknown',
      sentence: expect.stringContaining('returns by itself'),
    });
  });

  it('is unknown once the cluster list is stale', () => {
    expect(pageSummary(summary, NOW_MS, NOW_MS + TOO_OLD_MS, true)).toMatchObject({
      level: 'unknown',
      sentence: 'No data for 1 min: this page cannot reach Rollcall.',
      statuses: { Unknown: 3 },
    });
  });
});
