import { describe, expect, it } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { assessmentOf } from '../briefing/assessment.ts';
import type { SensorCode } from '../problems/sensor-reading.ts';
import { codesOf, listFailing, one, spare, three, two, verdictOf } from '../testing/reasons.ts';
import {
  type SnapshotOverrides,
  DAY,
  MINUTE,
  NOW_MS,
  SECOND,
  answering,
  blocked,
  evacuated,
  failed,
  notProbed,
  offline,
  silent,
  shuttingDownFor,
  snapshotOf,
  vitals,
  threeHealthy,
  wrong,
} from '../testing/snapshots.ts';
import { assess } from './assess.ts';

describe('the verdict', () => {
  it.each<[string, SnapshotOverrides, string]>([
    ['one member', { members: [one] }, 'The only member is online and reachable.'],
    ['two members', { members: [one, spare('node-2')] }, 'Both members are online and reachable.'],
    ['three members', {}, 'All 3 members are online and reachable.'],
    [
      'one member evacuated',
      { members: [one, two, evacuated('node-3')] },
      '2 of 3 members are online and reachable; node-3 is in maintenance.',
    ],
    [
      'all but one member evacuated',
      { members: [one, evacuated('node-2'), evacuated('node-3')] },
      '1 of 3 members is online and reachable; node-2 and node-3 are in maintenance.',
    ],
    [
      'all evacuated',
      {
        members: [
          evacuated('node-1', MINUTE, { roles: one.roles }),
          evacuated('node-2'),
          evacuated('node-3'),
        ],
      },
      'All 3 members are in maintenance and reachable.',
    ],
    [
      'one not probed yet',
      { members: [one, two, three, spare('node-4', { probe: notProbed() })] },
      'All 4 members are online; node-4 has not been probed yet.',
    ],
    [
      'one member evacuated and not probed yet',
      { members: [one, two, evacuated('node-3', MINUTE, { probe: notProbed() })] },
      '2 of 3 members are online; node-3 is in maintenance; node-3 has not been probed yet.',
    ],
  ])('is ok with %s', (_what, scenario, sentence) => {
    expect(verdictOf(scenario)).toMatchObject({ level: 'ok', sentence });
  });

  it('leads with the worst reason, then names or counts the other problems', () => {
    const members = [one, two, offline('node-3')];
    expect(verdictOf({ members })).toMatchObject({
      level: 'degraded',
      sentence: 'node-3 has been offline for 4 min.',
    });
    const certificates = { clientNotAfterMs: NOW_MS + DAY, serverNotAfterMs: null };
    expect(verdictOf({ members, certificates }).sentence).toBe(
      "node-3 has been offline for 4 min. Rollcall's certificate expires in 1 d.",
    );
    const both = { clientNotAfterMs: NOW_MS + DAY, serverNotAfterMs: NOW_MS + DAY };
    expect(verdictOf({ members, certificates: both }).sentence).toBe(
      'node-3 has been offline for 4 min. 2 more problems.',
    );
    const full = vitals({ fullestPool: { name: 'local', usedBytes: 96, totalBytes: 100 } });
    const troubled = [one, { ...two, vitals: full }, offline('node-3')];
    expect(verdictOf({ members: troubled, certificates }).sentence).toBe(
      'node-3 has been offline for 4 min. 2 more problems, also affecting node-2.',
    );
  });

  it('does not count notices as problems', () => {
    const verdict = verdictOf({ members: [one, two, evacuated('node-3'), offline('node-4')] });
    expect(verdict.reasons.map(({ code, level }) => `${level} ${code}`)).toEqual([
      'degraded offline',
      'notice evacuated',
    ]);
    expect(verdict.sentence).toBe('node-4 has been offline for 4 min.');
  });

  it('orders reasons as critical, unknown, degraded, notice', () => {
    const members = [
      { ...one, probe: answering() },
      { ...two, probe: silent() },
      { ...three, probe: silent() },
      spare('node-4', { probe: answering({ ageMs: MINUTE }) }),
    ];
    const leadership = { member: 'node-1', previous: 'node-2', since: { atMs: NOW_MS, witnessed: true } };
    const verdict = verdictOf({ members, leadership, parts: { members: failed('blocked', SECOND) } });
    expect(verdict.reasons.map(({ level }) => level)).toEqual(['critical', 'unknown', 'degraded', 'notice']);
    expect(verdict.level).toBe('critical');
  });

  it('still reports unreachable members when quorum is lost', () => {
    const verdict = verdictOf(listFailing('lxd-error', 1, 10 * SECOND));
    expect(verdict.level).toBe('critical');
    expect(verdict.reasons).toContainEqual({
      code: 'silent',
      level: 'degraded',
      members: ['node-2', 'node-3'],
      text: 'node-2 and node-3 unreachable for 10 s.',
      sinceMs: NOW_MS - 10 * SECOND,
    });
  });

  it('does not report stale lists as an outage', () => {
    const everyone = threeHealthy().map((each) => ({ ...each, status: 'Offline' }));
    expect(codesOf({ members: everyone })).toEqual(['all-offline']);
    expect(codesOf(listFailing('stale-view', 3, SECOND))).toEqual(['electing']);
    expect(verdictOf({ members: everyone }).level).toBe('degraded');
  });

  it('names the product that the cluster runs', () => {
    const silentOne = [one, two, { ...three, probe: silent({ forMs: SECOND }) }];
    const snapshot = snapshotOf({ members: silentOne });
    const incus = { ...snapshot, cluster: { ...snapshot.cluster, product: 'incus' as const } };
    expect(assess(snapshot, NOW_MS).sentence).toMatch(/; LXD reports Online\.$/);
    expect(assess(incus, NOW_MS).sentence).toMatch(/; Incus reports Online\.$/);
  });
});

/** Each scenario has lasted 5 min, and its problem is the only or the worst one. */
const FOR_MS = 5 * MINUTE;
const withUnavailable = (kind: 'pool' | 'network'): SnapshotOverrides => {
  const since = { atMs: NOW_MS - FOR_MS, witnessed: true };
  return { members: [one, two, { ...three, unavailable: [{ kind, name: 'a', since, instances: null }] }] };
};
const withProblem = (
  kind: 'stopped' | 'not-restarted' | 'error' | 'restart-loop' | 'frozen',
): SnapshotOverrides => {
  const since = { atMs: NOW_MS - FOR_MS, witnessed: true };
  const problem = { project: 'default', name: 'db', member: 'node-3', watched: true, restarts: 3 };
  return { instanceProblems: [{ ...problem, kind, since }] };
};
const offlineFor = offline('node-3', FOR_MS);
const silentFor = silent({ forMs: FOR_MS });
const used = (usedBytes: number) => ({ usedBytes, totalBytes: 100 });
const SCENES: Record<
  Exclude<ReasonCode, 'waiting' | 'instances-unreadable' | NoticeCode | SensorCode>,
  SnapshotOverrides
> = {
  'shutting-down': { members: [one, two, { ...three, disruption: shuttingDownFor(FOR_MS) }] },
  unreachable: {
    members: threeHealthy().map((each) => ({ ...each, probe: silentFor })),
    parts: { members: failed('timeout', FOR_MS), server: failed('timeout', FOR_MS) },
  },
  'certificate-mismatch': {
    parts: { members: failed('pin-mismatch', FOR_MS), server: failed('pin-mismatch', FOR_MS) },
  },
  'not-trusted': { parts: { members: failed('untrusted', FOR_MS) } },
  'not-clustered': { parts: { members: failed('not-clustered', FOR_MS) } },
  'list-failing': { members: [] },
  'quorum-lost': listFailing('lxd-error', 1, FOR_MS),
  'cut-off': {
    ...listFailing('lxd-error', 1, FOR_MS),
    cluster: { ...snapshotOf().cluster, ownHost: { member: 'node-1' } },
  },
  electing: listFailing('blocked', 3, 30 * SECOND),
  'quorum-recovering': {
    members: [one, ...[two, three].map((each) => ({ ...each, probe: answering({ forMs: SECOND }) }))],
    parts: { members: failed('lxd-error', FOR_MS) },
  },
  'checking-resources': {
    members: [one, two, { ...three, probe: answering({ forMs: FOR_MS }), awaitsCheck: true }],
  },
  'database-silent': listFailing('lxd-error', 3, FOR_MS),
  'all-offline': { members: threeHealthy().map((each) => ({ ...each, status: 'Offline' })) },
  offline: { members: [one, two, offlineFor] },
  'offline-yet-answering': { members: [one, two, { ...offlineFor, probe: answering() }] },
  silent: { members: [one, two, { ...three, probe: silentFor }] },
  'wrong-answer': { members: [one, two, { ...three, probe: wrong('other-member', { forMs: FOR_MS }) }] },
  'evacuated-silent': {
    members: [one, two, evacuated('node-3', MINUTE, { probe: silentFor, evacuatedBy: 'cluster' })],
  },
  'evacuation-incomplete': { members: [one, two, evacuated('node-3', FOR_MS, { leftRunning: 2 })] },
  'maintenance-failed': {
    members: threeHealthy(),
    maintenanceRun: {
      ...{ id: 'run-1', startedAtMs: 0, member: 'node-3', position: 1, total: 3 },
      ...{ step: 'verifying', stepSinceMs: 0 },
      pause: { kind: 'failure', message: 'db-1 is not running.', atMs: NOW_MS - FOR_MS },
    },
  },
  healed: { members: [one, two, evacuated('node-3', FOR_MS, { evacuatedBy: 'cluster' })] },
  'evacuated-too-long': { members: [one, two, evacuated('node-3', DAY + FOR_MS)] },
  'evacuated-at-shutdown': {
    members: [one, two, evacuated('node-3', FOR_MS, { evacuatedAtShutdown: true })],
  },
  'instance-stopped': withProblem('stopped'),
  'instance-not-restarted': withProblem('not-restarted'),
  'instance-error': withProblem('error'),
  'instance-restart-loop': withProblem('restart-loop'),
  'instance-frozen': withProblem('frozen'),
  'workload-down': {
    problems: [
      {
        key: 'workload/node-3',
        code: 'workload-down',
        level: 'degraded',
        state: 'present',
        subject: { kind: 'member', name: 'node-3', member: 'node-3' },
        members: ['node-3'],
        params: { pending: ['db'], pendingCount: 1 },
        since: { atMs: NOW_MS - FOR_MS, witnessed: true },
        seenAtMs: NOW_MS - FOR_MS,
      },
    ],
  },
  'pool-unavailable': withUnavailable('pool'),
  'network-unavailable': withUnavailable('network'),
  'probe-stale': { members: [one, two, { ...three, probe: answering({ ageMs: FOR_MS }) }] },
  blocked: {
    members: [
      one,
      two,
      { ...blocked('node-3', 'Too old'), statusSince: { atMs: NOW_MS - FOR_MS, witnessed: true } },
    ],
  },
  'unknown-status': {
    members: [one, two, { ...three, status: 'Odd', statusSince: { atMs: NOW_MS - FOR_MS, witnessed: true } }],
  },
  'few-voters': { members: [one, two, spare('node-3')] },
  'no-leader': { members: [{ ...one, roles: ['database'] }, two, three] },
  'pool-full': {
    members: [one, two, { ...three, vitals: vitals({ fullestPool: { name: 'local', ...used(96) } }) }],
  },
  'memory-full': {
    members: [one, two, { ...three, vitals: vitals({ memory: { ...used(98), freeBytes: 2 } }) }],
  },
  'certificate-expiring': {
    certificates: { clientNotAfterMs: NOW_MS - FOR_MS + 7 * DAY, serverNotAfterMs: null },
  },
};
type NoticeCode =
  | 'failure-domain'
  | 'slow'
  | 'evacuated'
  | 'evacuating'
  | 'restoring'
  | 'down-for-maintenance'
  | 'out-of-reach'
  | 'mixed-versions'
  | 'leader-changed'
  | 'recording'
  | 'rebooted'
  | 'snapshot-overdue'
  | 'cluster-down'
  | 'groups-failing';

type AgedSnapshot = readonly [agoMs: number, scene: SnapshotOverrides];

/** Feeds the snapshots in order, each with its age, and returns the start time of the final headline. */
function sinceOf(...scenarios: readonly AgedSnapshot[]) {
  let before = snapshotOf({ members: threeHealthy().map((each) => ({ ...each, vitals: vitals() })) });
  for (const [agoMs, scenario] of scenarios) {
    const seen = snapshotOf({ ...scenario, observedAtMs: NOW_MS - agoMs });
    before = trackProblems(before, seen);
  }
  const { sinceMs = null, witnessed } = assessmentOf(before).briefing[0] ?? {};
  return {
    sinceMs: sinceMs === null ? null : NOW_MS - sinceMs,
    ...(witnessed === false ? { witnessed } : {}),
  };
}

describe('the start of the headline', () => {
  it.each(Object.entries(SCENES))('returns the start time for the reason %s', (code, scenario) => {
    expect(codesOf(scenario)[0]).toBe(code);
    const forMs = code === 'electing' ? 30 * SECOND : FOR_MS;
    // The headline of a member that is back has no time, which would read as that of its return.
    expect(sinceOf([forMs, scenario], [0, scenario])).toEqual({
      sinceMs: code === 'checking-resources' ? null : forMs,
    });
  });

  it('has no start time for a healthy cluster', () => {
    expect(sinceOf([0, {}])).toEqual({ sinceMs: null });
  });

  it('keeps the start of an outage while the member is Offline, even if it responds', () => {
    const silentAt = (forMs: number) => ({ probe: silent({ forMs }) });
    const gone: AgedSnapshot = [10 * MINUTE, { members: [one, two, { ...three, ...silentAt(10 * MINUTE) }] }];
    const isOffline = offline('node-3', 595 * SECOND, silentAt(10 * MINUTE));
    const lost: AgedSnapshot = [595 * SECOND, { members: [one, two, isOffline] }];
    expect(sinceOf(gone, lost)).toEqual({ sinceMs: 10 * MINUTE });
    const back = { members: [one, two, { ...isOffline, probe: answering({ forMs: 0 }) }] };
    expect(codesOf(back)).toEqual(['offline-yet-answering']);
    // "Is back since" the start of the outage would be false.
    expect(sinceOf(gone, lost, [0, back])).toEqual({ sinceMs: null });
    const stuck = { members: [one, two, { ...isOffline, probe: answering({ forMs: MINUTE }) }] };
    expect(sinceOf(gone, lost, [0, stuck])).toEqual({ sinceMs: 10 * MINUTE });
  });

  it('is that of the worst problem, without older or ended ones', () => {
    const full = SCENES['pool-full'].members ?? [];
    const away = offline('node-2', 5 * MINUTE);
    const [, , fullThree = three] = full;
    const pool: AgedSnapshot = [DAY, { members: full }];
    expect(sinceOf(pool, [0, { members: [one, away, fullThree] }])).toEqual({ sinceMs: 5 * MINUTE });
    const emptied = { members: [one, away, { ...three, vitals: vitals() }] };
    expect(sinceOf(pool, [0, emptied])).toEqual({ sinceMs: 5 * MINUTE });
    const bothAway = { members: [one, away, offline('node-3', DAY)] };
    expect(sinceOf([0, bothAway], [0, { members: [one, away, three] }])).toEqual({ sinceMs: 5 * MINUTE });
  });

  it('keeps the start time across missing readings', () => {
    const full = SCENES['pool-full'];
    const unread = { members: threeHealthy() };
    expect(sinceOf([DAY, full], [MINUTE, unread], [0, full])).toEqual({ sinceMs: DAY });
  });

  it('marks a start that was not observed', () => {
    const unread = { members: threeHealthy() };
    const full = SCENES['pool-full'];
    expect(sinceOf([2 * MINUTE, unread], [MINUTE, full], [0, full])).toEqual({
      sinceMs: MINUTE,
      witnessed: false,
    });
    const found = offline('node-3', MINUTE, { statusSince: { atMs: NOW_MS - MINUTE, witnessed: false } });
    expect(sinceOf([0, { members: [one, two, { ...found, probe: notProbed() }] }])).toEqual({
      sinceMs: MINUTE,
      witnessed: false,
    });
  });
});
