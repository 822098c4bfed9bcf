import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { StatusHistory } from '#core/wire/series.ts';
import { CLUSTER } from '../problems/kind.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { statusHistories, span, statusHistoryOf } from '../testing/status-history.ts';
import { formatShare } from '../text/share.ts';
import {
  availability,
  availabilityByDay,
  formatAvailableShare,
  formatOnlineShare,
  formatUpShare,
} from './availability.ts';

const DAY = 86_400_000;
const HOUR = 3_600_000;

/** The availability of one member over one second. */
const ofNode = (differs: Partial<StatusHistory>) =>
  availability(statusHistoryOf(differs), 0, 1000).members[0];

describe('availability of a member', () => {
  it('does not count failed probes as downtime once the cluster receives heartbeats again', () => {
    const spans = [
      span(0),
      span(10_000, 'Offline', 'silent'),
      span(30_000, 'Online', 'silent'),
      span(90_000),
    ];
    const history = statusHistoryOf({ toMs: 100_000, nowMs: 100_000, members: { 'node-1': spans } });
    expect(availability(history, 0, 100_000).members[0]?.probe).toMatchObject({
      silent: 20_000,
      unknown: 60_000,
    });
  });

  it.each([
    ['Blocked', 'silent'],
    ['Online', 'silent'],
    ['Blocked', 'answering'],
    [null, 'answering'],
  ] as const)(
    'counts waiting for an upgrade as downtime, with the status %s and the probe %s',
    (status, probe) => {
      const spans = [span(0), { ...span(HOUR, status, probe), isWaiting: true } as const, span(2 * HOUR)];
      const history = statusHistoryOf({ toMs: 4 * HOUR, nowMs: 4 * HOUR, members: { 'node-1': spans } });
      expect(availability(history, 0, 4 * HOUR).members[0]).toMatchObject({
        probe: { silent: HOUR },
        upShare: 0.75,
      });
    },
  );

  it('has no uptime for a member without a route, even if it has waited for an upgrade', () => {
    const unprobed = (fromMs: number) => span(fromMs, 'Online', 'pending');
    const spans = [unprobed(0), { ...unprobed(HOUR), isWaiting: true } as const, unprobed(2 * HOUR)];
    const history = statusHistoryOf({ toMs: 4 * HOUR, nowMs: 4 * HOUR, members: { 'node-1': spans } });
    expect(availability(history, 0, 4 * HOUR).members[0]?.upShare).toBeNull();
  });

  it('counts a Blocked member that responds as available', () => {
    expect(ofNode({ members: { a: [span(0, 'Blocked')] } })?.upShare).toBe(1);
  });

  it('is computed separately from probes and LXD statuses', () => {
    expect(
      ofNode({
        members: {
          'node-1': [span(0), span(600, 'Online', 'silent'), span(700, 'Offline', 'silent'), span(900)],
        },
      }),
    ).toEqual({
      member: 'node-1',
      presentMs: 1000,
      probe: { answering: 700, silent: 300, wrong: 0, unknown: 0, absent: 0 },
      lxd: { online: 800, offline: 200, evacuated: 0, other: 0, unknown: 0, absent: 0 },
      unreachableMs: 0,
      unprovenMs: 0,
      upShare: 0.7,
      recordedShare: 1,
      onlineShare: 0.8,
    });
  });

  it('does not count a response as uptime while the member list is unreadable', () => {
    const spans = [span(0), span(400, null), span(600, null, 'silent'), span(700)];
    expect(ofNode({ members: { a: spans } })?.probe).toMatchObject({
      answering: 700,
      unknown: 200,
      silent: 100,
    });
  });

  it('classifies every LXD status', () => {
    const words = ['Evacuating', 'Evacuated', 'Restoring', 'Blocked', 'Sleeping', null];
    const spans = words.map((word, index) => span(index * 100, word, 'wrong'));
    expect(ofNode({ members: { a: spans } })).toMatchObject({
      probe: { wrong: 500, unknown: 500 },
      lxd: { evacuated: 300, other: 200, unknown: 500, online: 0 },
      upShare: 0,
    });
  });

  it('counts unrecorded time as neither up nor down', () => {
    const dataGaps: StatusHistory['blind'] = [
      { fromMs: 100, toMs: 300, cause: 'not-running' },
      { fromMs: 200, toMs: 400, cause: 'not-recorded' },
      { fromMs: 900, toMs: null, cause: 'asleep' },
    ];
    expect(ofNode({ members: { a: [span(-50)] }, blind: dataGaps })).toMatchObject({
      probe: { answering: 600, unknown: 400 },
      upShare: 1,
      recordedShare: 0.6,
    });
    expect(ofNode({ members: { a: [span(0, null, 'pending')] } })).toMatchObject({
      upShare: null,
      recordedShare: 0,
    });
    expect(ofNode({ members: { a: [] } })).toMatchObject({ probe: { unknown: 1000 }, upShare: null });
    expect(ofNode({ members: { a: [span(0)] }, firstMs: 250 })).toMatchObject({ probe: { unknown: 250 } });
    expect(ofNode({ members: { a: [span(0)] }, firstMs: null })).toMatchObject({ probe: { unknown: 1000 } });
  });

  it('covers only the time of its membership', () => {
    const spans = [span(0, null, 'absent'), span(500), span(750, null, 'absent')];
    expect(ofNode({ members: { a: spans } })).toMatchObject({
      presentMs: 250,
      probe: { absent: 750 },
      lxd: { absent: 750 },
      upShare: 1,
      onlineShare: 1,
    });
    expect(ofNode({ members: { a: [span(0, null, 'absent')] } })).toMatchObject({
      presentMs: 0,
      upShare: null,
      recordedShare: null,
    });
  });

  it('excludes future time', () => {
    const found = availability(statusHistoryOf({ nowMs: 400, members: { a: [span(0)] } }), 0, 1000);
    expect([found.allMs, found.members[0]?.probe.answering, found.members[0]?.upShare]).toEqual([
      400, 400, 1,
    ]);
    expect(availability(statusHistoryOf({ members: { a: [span(0)] } }), 2000, 3000)).toMatchObject({
      allMs: 0,
      members: [{ upShare: null }],
      cluster: { availableShare: null },
    });
  });
});

it('computes cluster availability from the verdict', () => {
  const levels: StatusHistory['levels'] = [
    { fromMs: 0, level: 'ok' },
    { fromMs: 500, level: 'critical' },
    { fromMs: 600, level: 'degraded' },
    { fromMs: 800, level: 'unknown' },
  ];
  const dataGaps: StatusHistory['blind'] = [{ fromMs: 0, toMs: 100, cause: 'asleep' }];
  expect(availability(statusHistoryOf({ levels, blind: dataGaps }), 0, 1000).cluster).toEqual({
    levels: { ok: 400, critical: 100, degraded: 200, unknown: 200 },
    unrecordedMs: 100,
    unreachableMs: 0,
    availableMs: 600,
    availableShare: 600 / 700,
    recordedShare: 0.7,
  });
  // A healthy cluster whose recording has only just started.
  const young = statusHistoryOf({ levels: [{ fromMs: 0, level: 'ok' }], firstMs: 950 });
  expect(availability(young, 0, 1000).cluster).toMatchObject({ availableShare: 1, recordedShare: 0.05 });
});

it('counts only the problems of the database against its availability', () => {
  const levels: StatusHistory['levels'] = [
    { fromMs: 0, level: 'ok' },
    { fromMs: 250, level: 'critical' },
    { fromMs: 800, level: 'ok' },
  ];
  const problems = [
    problemInterval('ceph-health', CLUSTER, 200, 800, { level: 'critical' }),
    problemInterval('quorum-lost', CLUSTER, 300, 400, { level: 'critical' }),
    problemInterval('unreachable', CLUSTER, 500, 700, { level: 'unknown' }),
  ];
  expect(availability(statusHistoryOf({ levels, problems }), 0, 1000).cluster).toMatchObject({
    levels: { ok: 400, critical: 600 },
    availableShare: 700 / 800,
  });
});

describe('availability by day', () => {
  it('has 23-hour and 25-hour days at DST changes', () => {
    const midnights = [0, DAY, DAY + 23 * HOUR, 2 * DAY + 23 * HOUR, 3 * DAY + 24 * HOUR];
    const end = 4 * DAY;
    const statusHistory = statusHistoryOf({ nowMs: end, toMs: end, members: { a: [span(0)] } });
    expect(
      availabilityByDay(statusHistory, midnights).map(({ members }) => members[0]?.probe.answering),
    ).toEqual([24 * HOUR, 23 * HOUR, 24 * HOUR, 25 * HOUR]);
  });

  it('needs two midnights for a day', () => {
    expect([availabilityByDay(statusHistoryOf(), []), availabilityByDay(statusHistoryOf(), [5])]).toEqual([
      [],
      [],
    ]);
  });

  it('sums to the whole range and matches each day computed alone', async () => {
    await fc.assert(
      fc.property(
        statusHistories,
        fc.uniqueArray(fc.integer({ min: -20, max: 160 }), { minLength: 2, maxLength: 9 }),
        (statusHistory, some) => {
          const midnights = some.toSorted((a, b) => a - b);
          const days = availabilityByDay(statusHistory, midnights);
          const [fromMs = 0, toMs = 0] = [midnights[0], midnights.at(-1)];
          const whole = availability(statusHistory, fromMs, toMs);
          expect(days.reduce((ms, day) => ms + day.allMs, 0)).toBe(whole.allMs);
          whole.members.forEach(({ probe, lxd }, index) => {
            const sum = (of: (member: (typeof whole.members)[number]) => number): number =>
              days.reduce(
                (ms, { members }) => ms + (members[index] === undefined ? 0 : of(members[index])),
                0,
              );
            expect(sum((member) => member.probe.answering)).toBe(probe.answering);
            expect(sum((member) => member.lxd.offline)).toBe(lxd.offline);
          });
          for (const day of days) expect(day).toEqual(availability(statusHistory, day.fromMs, day.toMs));
        },
      ),
    );
  });
});

const isRecorded = ({ blind: dataGaps, firstMs }: StatusHistory, atMs: number): boolean =>
  firstMs !== null &&
  atMs >= firstMs &&
  !dataGaps.some(
    ({ fromMs, toMs, cause }) => cause !== 'unanswered' && fromMs <= atMs && atMs < (toMs ?? Infinity),
  );

it('matches a brute-force count of every millisecond', async () => {
  await fc.assert(
    fc.property(
      statusHistories,
      fc.integer({ min: -10, max: 100 }),
      fc.integer({ min: 1, max: 60 }),
      (statusHistory, fromMs, ms) => {
        const toMs = fromMs + ms;
        for (const { member, probe, lxd, presentMs } of availability(statusHistory, fromMs, toMs).members) {
          const seen: Record<string, number> = { answering: 0, silent: 0, wrong: 0, unknown: 0, absent: 0 };
          for (let atMs = fromMs; atMs < Math.min(toMs, statusHistory.nowMs); atMs += 1) {
            const held =
              atMs < statusHistory.toMs
                ? statusHistory.members[member]?.findLast((one) => one.fromMs <= atMs)
                : undefined;
            const lacksList = held?.status === null && ['answering', 'wrong'].includes(held.ours);
            const word =
              !isRecorded(statusHistory, atMs) || held === undefined || held.ours === 'pending' || lacksList
                ? 'unknown'
                : held.ours;
            seen[word] = (seen[word] ?? 0) + 1;
          }
          expect(probe).toEqual(seen);
          const total = Object.values(lxd).reduce((sum, each) => sum + each, 0);
          expect([total, total - lxd.absent, probe.absent]).toEqual([
            Math.max(0, Math.min(toMs, statusHistory.nowMs) - fromMs),
            presentMs,
            lxd.absent,
          ]);
        }
      },
    ),
  );
});

it.each([
  [null, '–'],
  [0, '0%'],
  [0.00001, 'under 0.01%'],
  [0.07, '7.00%'],
  [0.29, '29.00%'],
  [0.9995, '99.95%'],
  [0.999999, '99.99%'],
  [0.9999999999, '99.99%'],
  [1, '100%'],
])('formats the ratio %d as %s', (part, words) => {
  expect(formatShare(part)).toBe(words);
});

describe('a member whose probe and status disagree from 100 s to 200 s', () => {
  const outage = (code: 'silent' | 'offline-yet-answering') => problemInterval(code, 'a', 100_000, 200_000);
  const lostCluster = {
    ...problemInterval('unreachable', CLUSTER, 100_000, 200_000),
    level: 'unknown',
  } as const;

  it.each([
    ['down if it is partitioned', 'Offline', 'answering', outage('offline-yet-answering'), 100_000, 0],
    ['unknown if only Rollcall has lost it', 'Online', 'silent', outage('silent'), 0, 100_000],
    [
      'down if the threshold has not passed',
      'Online',
      'silent',
      { ...outage('silent'), params: { offlineThresholdMs: 120_000 } },
      100_000,
      0,
    ],
    ['down if the cluster cannot report it', null, 'silent', outage('silent'), 100_000, 0],
    ['unknown if no member responds', null, 'silent', lostCluster, 0, 100_000],
    ['unknown if all members reject Rollcall', null, 'wrong', lostCluster, 0, 100_000],
  ] as const)('is %s', (_, status, probe, problem, silent, unknown) => {
    const healthy = { status: 'Online', ours: 'answering' } as const;
    const a = [
      { fromMs: 0, ...healthy },
      { fromMs: 100_000, status, ours: probe },
      { fromMs: 200_000, ...healthy },
    ];
    const history = statusHistoryOf({ toMs: 300_000, nowMs: 300_000, members: { a }, problems: [problem] });
    expect(availability(history, 0, 300_000).members[0]?.probe).toMatchObject({
      answering: 200_000,
      silent,
      unknown,
    });
  });
});

describe('a cluster that is unreachable for a quarter of the time', () => {
  const figuresOf = (unreachable: NonNullable<StatusHistory['unreachable']>) => {
    const history = statusHistoryOf({
      members: { a: [span(0), span(750, null, 'silent')] },
      levels: [
        { fromMs: 0, level: 'ok' },
        { fromMs: 750, level: 'unknown' },
      ],
      problems: [problemInterval('unreachable', CLUSTER, 750, null, { level: 'unknown' })],
      unreachable,
    });
    const { cluster, members } = availability(history, 0, 1000);
    return [
      formatAvailableShare(cluster),
      ...members.flatMap((each) => [formatOnlineShare(each), formatUpShare(each), each.probe.silent]),
    ];
  };

  it('has only lower bounds once an incident confirms the outage', () => {
    expect(figuresOf([{ fromMs: 750, toMs: null }])).toEqual([
      'at least 75.00%',
      'at least 75.00%',
      'at least 75.00%',
      0,
    ]);
  });

  it('does not count that time without an incident', () => {
    expect(figuresOf([])).toEqual(['100%', '100%', '100%', 0]);
  });
});
