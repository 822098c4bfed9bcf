import { describe, expect, it } from 'vitest';
import { responseOf } from '~domain/testing/assessed.ts';
import { NOW_MS, ok, STILL_FRESH_MS, TOO_OLD_MS, snapshotOf } from '~domain/testing/snapshots.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { pageAssessment, pageSummary } from './page-assessment.ts';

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

describe('pageAssessment', () => {
  const view = responseOf(snapshotOf());

  it('keeps the verdict while the data is fresh, even if the proxy is unreachable', () => {
    expect(pageAssessment(view, NOW_MS + STILL_FRESH_MS, true).verdict.level).toBe('ok');
    expect(pageAssessment(view, NOW_MS + TOO_OLD_MS, false).verdict.level).toBe('unknown');
  });

  it('lets OK expire with a member list that is older than the snapshot', () => {
    const older = responseOf(snapshotOf({ parts: { members: ok(STILL_FRESH_MS) } }));
    const levels = [0, 1].map((ageMs) => pageAssessment(older, NOW_MS + ageMs, false).verdict.level);
    expect(levels).toEqual(['ok', 'unknown']);
  });

  it('attributes stale data to an unreachable proxy, not to the cluster', () => {
    expect(pageAssessment(view, NOW_MS + 12_000, true)).toMatchObject({
      verdict: { level: 'unknown', reasons: [], quorum: { state: 'unknown' } },
      briefing: [{ title: 'No data for 12 s', detail: 'This page cannot reach Rollcall.' }],
    });
  });

  it("says that the page returns while Rollcall's host is in maintenance, and stays unknown", () => {
    const { verdict } = pageAssessment(
      responseOf(snapshotOf({ maintenanceRun: OWN_TURN })),
      NOW_MS + 12_000,
      true,
    );
    expect(verdict.level).toBe('unknown');
    expect(verdict.sentence).toMatch(/^No data for 12 s\. .*node-2.*returns by itself/);
  });

  it('names the member that an unreachable proxy runs on', () => {
    const snapshot = {
      ...view.snapshot,
      cluster: { ...view.snapshot.cluster, ownHost: { member: 'node-2' } },
    };
    expect(pageAssessment({ ...view, snapshot }, NOW_MS + 12_000, true).verdict.sentence).toContain(
      'Rollcall, which runs on node-2',
    );
  });

  it('does not blame a reachable proxy for stale data', () => {
    expect(pageAssessment(view, NOW_MS + 12_000, false).verdict.sentence).not.toContain(
      'cannot reach Rollcall',
    );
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
      sentence: 'No data for 1 min. This page cannot reach Rollcall.',
      statuses: { Unknown: 3 },
    });
  });
});
