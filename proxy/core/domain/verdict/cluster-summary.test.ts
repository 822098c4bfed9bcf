import { describe, expect, it } from 'vitest';
import { assessmentAtTime } from '../briefing/assessment.ts';
import {
  MINUTE,
  POLL_INTERVAL_MS,
  NOW_MS,
  TOO_OLD_MS,
  failed,
  offline,
  online,
  silent,
  pendingPart,
  snapshotOf,
  threeHealthy,
  vitals,
} from '../testing/snapshots.ts';
import { summaryOf } from './cluster-summary.ts';
import { lookOfCluster } from './look.ts';

describe('a cluster summary', () => {
  it('has the verdict and member counts by status', () => {
    const members = [...threeHealthy(), offline('node-4'), offline('node-5')];
    const one = snapshotOf({ members });
    expect(summaryOf(one, NOW_MS)).toEqual(
      expect.objectContaining({
        key: 'prod',
        name: 'prod',
        demo: false,
        product: 'lxd',
        serverVersion: '6.1',
        memberCount: 5,
        statuses: { Online: 3, Offline: 2 },
        observedAtMs: NOW_MS,
        rollCallIntervalMs: POLL_INTERVAL_MS,
      }),
    );
    expect(summaryOf(one, NOW_MS)?.level).not.toBe('ok');
  });

  it('becomes unknown when the data is stale', () => {
    const one = snapshotOf();
    expect(summaryOf(one, NOW_MS)).toMatchObject({ level: 'ok', statuses: { Online: 3 } });
    expect(summaryOf(one, NOW_MS + TOO_OLD_MS)).toMatchObject({
      level: 'unknown',
      statuses: { Unknown: 3 },
      memberGroups: [{ members: [{ state: 'unknown' }, { state: 'unknown' }, { state: 'unknown' }] }],
    });
  });

  it('has no timestamp if the cluster was never read', () => {
    const parts = { server: pendingPart, cluster: pendingPart, members: pendingPart, groups: pendingPart };
    const one = snapshotOf({ members: [], parts, leadership: null });
    expect(summaryOf(one, NOW_MS)).toMatchObject({
      level: 'unknown',
      memberCount: 0,
      statuses: {},
      observedAtMs: null,
    });
  });
});

describe('the summary for a map of the site', () => {
  const INCIDENT = {
    id: 'a1',
    cluster: 'prod',
    title: '',
    severity: 'critical',
    currentSeverity: 'critical',
    startedAtMs: NOW_MS - MINUTE,
    endedAtMs: null,
    acknowledgment: null,
  } as const;
  const inRack = (name: string, rack: string) => online(name, [], { failure_domain: rack });

  it('groups the members by failure domain', () => {
    const members = [...threeHealthy(), inRack('b-2', 'rack-b'), inRack('b-10', 'rack-b')];
    const groups = summaryOf(snapshotOf({ members }), NOW_MS).memberGroups;
    expect(groups?.map((each) => [each.domain, ...each.members.map(({ name }) => name)])).toEqual([
      ['default', 'node-1', 'node-2', 'node-3'],
      ['rack-b', 'b-2', 'b-10'],
    ]);
  });

  it('counts the online members of a large cluster, and names the failed one', () => {
    const more = Array.from({ length: 200 }, (_, index) => online(`extra-${index}`, []));
    const members = [...threeHealthy(), ...more, offline('node-4')];
    expect(summaryOf(snapshotOf({ members }), NOW_MS).memberGroups).toEqual([
      {
        domain: 'default',
        members: [{ name: 'node-4', state: 'offline' }],
        omitted: [{ state: 'online', count: 203 }],
      },
    ]);
  });

  it('has a problem for a failed member, but none for an unknown status without an incident', () => {
    const degraded = summaryOf(snapshotOf({ members: [...threeHealthy(), offline('node-4')] }), NOW_MS);
    expect(degraded.problems).toMatchObject([
      { level: 'degraded', standing: { members: 1, handling: null } },
    ]);
    const old = summaryOf(snapshotOf({ members: threeHealthy() }), NOW_MS + TOO_OLD_MS);
    expect([old.level, old.problems]).toEqual(['unknown', undefined]);
  });

  it('counts the instances from history if the cluster is unreachable after a restart', () => {
    const members = threeHealthy().map((each) => ({
      ...each,
      probe: silent({ forMs: 4 * MINUTE }),
      vitals: vitals({ instances: null }),
    }));
    const snapshot = snapshotOf({
      members,
      parts: { members: failed('timeout', 4 * MINUTE), server: failed('timeout', 4 * MINUTE) },
      incident: { ...INCIDENT, openProblems: ['cluster/unreachable'] },
      lastRunning: 867,
    });
    expect(summaryOf(snapshot, NOW_MS).memberGroups?.[0]?.members.map(({ state }) => state)).toEqual([
      'offline',
      'offline',
      'offline',
    ]);
    expect(summaryOf(snapshot, NOW_MS).problems?.[0]?.standing).toMatchObject({
      outage: 'unreachable',
      instances: 867,
    });
  });

  it.each([
    [
      'once its member list is old',
      { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) },
    ],
    ['while its member list is still current', {}],
  ])('has no problem for a silent cluster whose incident is about something else, %s', (_, parts) => {
    const members = threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: 4000 }) }));
    const incident = { ...INCIDENT, openProblems: ['pool-full/node-3'] };
    const { level, problems } = summaryOf(snapshotOf({ members, parts, incident }), NOW_MS);
    expect(level).not.toBe('ok');
    expect(problems).toBeUndefined();
  });

  it('keeps its problem if a cluster without quorum falls silent', () => {
    const members = threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: 4000 }) }));
    const parts = { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) };
    const incident = { ...INCIDENT, openProblems: ['cluster/database'] };
    expect(summaryOf(snapshotOf({ members, parts, incident }), NOW_MS).problems).toMatchObject([
      { standing: { outage: 'unreachable', handling: null } },
    ]);
  });

  it.each([
    ['recorded', null, [{ standing: { outage: 'unreachable' } }]],
    ['blind', { fromMs: NOW_MS, toMs: null, cause: 'not-running' }, []],
  ] as const)('has the outage of a past time only if it was recorded (%s)', (state, blind, expected) => {
    const members = threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: MINUTE }) }));
    const parts = { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) };
    const snapshot = snapshotOf({ members, parts });
    const atMs = blind === null ? NOW_MS : NOW_MS + 10 * MINUTE;
    const past = assessmentAtTime(snapshot, { atMs, state, blind, firstMs: 0, unreadable: 0 });
    expect(summaryOf(snapshot, atMs, past).problems ?? []).toMatchObject(expected);
  });

  it('shows a past outage as a fault only if an incident confirmed it', () => {
    const members = threeHealthy().map((each) => ({ ...each, probe: silent({ forMs: MINUTE }) }));
    const parts = { members: failed('timeout', MINUTE), server: failed('timeout', MINUTE) };
    const snapshot = snapshotOf({ members, parts });
    const moment = { atMs: NOW_MS, state: 'recorded', blind: null, firstMs: 0, unreadable: 0 } as const;
    const looks = [moment, { ...moment, unreachable: true as const }].map((each) =>
      lookOfCluster(summaryOf(snapshot, NOW_MS, assessmentAtTime(snapshot, each))),
    );
    expect(looks).toEqual(['unknown', 'unreachable']);
  });

  it('blames nothing for a time before the history', () => {
    const snapshot = snapshotOf({ members: [] });
    const past = assessmentAtTime(snapshot, {
      atMs: NOW_MS,
      state: 'before',
      blind: null,
      firstMs: null,
      unreadable: 0,
    });
    const summary = summaryOf(snapshot, NOW_MS, past);
    expect(summary).toMatchObject({
      level: 'unknown',
      sentence: expect.stringContaining('history starts later'),
    });
    expect(summary).not.toHaveProperty('problems');
  });

  it('has advice only for the present', () => {
    const snapshot = snapshotOf({ members: [...threeHealthy(), offline('node-4')] });
    const past = assessmentAtTime(snapshot, {
      atMs: NOW_MS,
      state: 'recorded',
      blind: null,
      firstMs: 0,
      unreadable: 0,
    });
    expect(summaryOf(snapshot, NOW_MS).problems?.[0]?.advice).toContain('node-4');
    expect(summaryOf(snapshot, NOW_MS, past).problems?.map(({ advice }) => advice)).toEqual([undefined]);
  });

  it('has no usage once the readings are old', () => {
    const snapshot = snapshotOf({ members: threeHealthy() });
    expect(summaryOf(snapshot, NOW_MS + 600_000).usage).toEqual({
      running: null,
      loadPercent: null,
      memoryPercent: null,
      poolPercent: null,
    });
  });
});

it.each([
  ['all members are up', threeHealthy(), undefined],
  ['one of three voters is down', threeHealthy().with(1, offline('node-2')), 0],
  ['a member without a vote is down', [...threeHealthy(), offline('node-4', MINUTE, { roles: [] })], 1],
])('says how many more voters may fail if %s', (_case, members, spareVoters) => {
  expect(summaryOf(snapshotOf({ members }), NOW_MS).spareVoters).toBe(spareVoters);
});
