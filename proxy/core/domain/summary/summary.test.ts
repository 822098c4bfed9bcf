import { describe, expect, it } from 'vitest';
import type { RecordedChange } from '#core/wire/change.ts';
import type { StatusHistory } from '#core/wire/series.ts';
import { CLUSTER } from '../problems/kind.ts';
import { memberDownKey } from '../problems/record.ts';
import { change, happened, note, operationEnded, turned, warned } from '../testing/history.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { span, statusHistoryOf } from '../testing/status-history.ts';
import { availability } from './availability.ts';
import { episodesOf } from './episodes.ts';
import { type RangeHistory, summarize } from './summary.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;

/** Summarizes the first hour of 1970. */
const summary = (
  statusHistory: Partial<StatusHistory> = {},
  differs: Partial<Omit<RangeHistory, 'statusHistory'>> = {},
  [fromMs, toMs]: readonly [number, number] = [0, HOUR],
) =>
  summarize(
    {
      statusHistory: statusHistoryOf({ nowMs: HOUR, toMs: HOUR, ...statusHistory }),
      changes: [],
      occurrences: [],
      notes: [],
      ...differs,
    },
    fromMs,
    toMs,
  );
const texts = (...of: Parameters<typeof summary>): string[] => summary(...of).map(({ text }) => text);
const changed = (...changes: RecordedChange[]): string[] => texts({}, { changes });

it('returns an empty summary for a healthy hour', () => {
  const well: Partial<StatusHistory> = {
    members: { a: [span(0)], b: [span(-5), span(20, null, 'absent')] },
    levels: [{ fromMs: 0, level: 'ok' }],
    leaders: [{ fromMs: 0, member: 'a' }],
  };
  expect(summary(well)).toEqual([]);
});

describe('problems', () => {
  const twice = [
    problemInterval('offline', 'a', MINUTE, 5 * MINUTE),
    problemInterval('offline', 'a', 6 * MINUTE, 10 * MINUTE),
  ];

  it('totals the occurrences in one line', () => {
    expect(summary({ problems: twice })).toEqual([
      {
        kind: 'offline',
        text: 'a was offline 2x, for 8 min',
        members: ['a'],
        count: 2,
        ms: 8 * MINUTE,
        visibleAtMs: 6 * MINUTE,
      },
    ]);
  });

  it('counts only the time within the range', () => {
    expect(texts({ problems: twice }, {}, [4 * MINUTE, 7 * MINUTE])).toEqual([
      'a was offline 2x, for 2 min of this range, ongoing at the end',
    ]);
  });

  it('gives both bounds of an unobserved end', () => {
    const end = { afterMs: 2 * MINUTE, atMs: 50 * MINUTE, outcome: 'recovered' } as const;
    expect(texts({ problems: [problemInterval('offline', 'a', MINUTE, null, { end })] })).toEqual([
      'a was offline for 1 min to 49 min',
    ]);
  });

  it('ranks critical problems, outages by duration, planned work and side effects', () => {
    const problems = [
      problemInterval('electing', CLUSTER, 0, 5 * SECOND),
      problemInterval('evacuated', 'c', 0, HOUR, { level: 'notice', planned: true }),
      ...twice,
      problemInterval('memory-full', 'b', 0, HOUR),
      problemInterval('quorum-lost', CLUSTER, 0, SECOND, { level: 'critical' }),
    ];
    expect(summary({ problems }).map(({ kind, minor }) => (minor ? 'minor' : kind))).toEqual([
      'critical',
      'status',
      'offline',
      'evacuated',
      'minor',
    ]);
  });

  it('gives a quorum loss the same duration as availability does', () => {
    const worst = { code: 'quorum-lost', level: 'critical', params: {} } as const;
    const statusHistory = statusHistoryOf({
      nowMs: HOUR,
      toMs: HOUR,
      problems: [problemInterval('quorum-recovering', CLUSTER, MINUTE, 4 * MINUTE, { worst })],
      levels: [
        { fromMs: 0, level: 'ok' },
        { fromMs: 2 * MINUTE, level: 'critical' },
        { fromMs: 3 * MINUTE, level: 'degraded' },
        { fromMs: 5 * MINUTE, level: 'ok' },
      ],
    });
    expect(texts(statusHistory)).toEqual(['Quorum was lost for 3 min']);
    expect(availability(statusHistory, 0, HOUR).cluster.levels).toMatchObject({
      critical: 3 * MINUTE,
      degraded: MINUTE,
    });
  });
});

describe('incidents', () => {
  const incident = {
    id: 'i',
    cluster: 'prod',
    title: 'a is offline',
    pastTitle: 'a failed, and db was down for 4 min',
    severity: 'degraded',
    currentSeverity: null,
    startedAtMs: MINUTE,
    endedAtMs: 5 * MINUTE,
    acknowledgment: null,
  } as const;
  const outage = problemInterval('offline', 'a', MINUTE, 5 * MINUTE);
  const unfolded = (...of: Parameters<typeof summary>): string[] =>
    summary(...of).flatMap(({ text, minor }) => (minor ? [] : text));

  it('stand for their problems, but not for an outage that was too short to open one', () => {
    const problems = [outage, problemInterval('offline', 'b', 9 * MINUTE, 9 * MINUTE + 5 * SECOND)];
    expect(unfolded({ problems }, { incidents: [incident] })).toEqual([
      incident.pastTitle,
      'b was offline for 5 s',
    ]);
  });

  it.each([
    { removal: 'with instances', params: { lostCount: 3 }, workload: {}, first: 'removal' },
    {
      removal: 'that an older release recorded',
      params: {},
      workload: { removedCount: 3 },
      first: 'removal',
    },
    { removal: 'of an empty member', params: {}, workload: {}, first: incident.pastTitle },
  ])(
    'are ranked by their losses before their length, after a removal $removal',
    ({ params, workload, first }) => {
      const [startedAtMs, endedAtMs] = [10 * MINUTE, 11 * MINUTE];
      const end = { atMs: endedAtMs, outcome: 'removed' } as const;
      const problems = [
        outage,
        problemInterval('offline', 'b', startedAtMs, endedAtMs, { end, params }),
        problemInterval('workload-down', 'b', startedAtMs, endedAtMs, {
          end,
          params: workload,
          causedBy: memberDownKey('b'),
        }),
      ];
      const incidents = [incident, { ...incident, id: 'j', pastTitle: 'removal', startedAtMs, endedAtMs }];
      expect(unfolded({ problems }, { incidents })[0]).toBe(first);
      expect(episodesOf(problems, incidents, 0, HOUR)[0]?.worst.subject.member).toBe(
        first === 'removal' ? 'b' : 'a',
      );
    },
  );

  it('from before the range do not hide what began in it', () => {
    expect(unfolded({ problems: [outage] }, { incidents: [{ ...incident, startedAtMs: -HOUR }] })).toEqual([
      incident.pastTitle,
      'a was offline for 4 min',
    ]);
  });
});

it.each([
  [4 * SECOND, 1],
  [10 * MINUTE, 2],
])('counts %i ms of failed probes after an unseen reboot as %i outages', (ms, count) => {
  const since = { atMs: 2 * MINUTE, witnessed: false };
  const problems = [
    problemInterval('rebooted', 'a', MINUTE, 2 * MINUTE + 4 * SECOND),
    problemInterval('offline', 'a', since.atMs, since.atMs + ms, { since }),
  ];
  expect(summary({ problems })).toHaveLength(count);
});

it('lists only the reboot if the member and its instances were first read as they came back', () => {
  const since = { atMs: 2 * MINUTE, witnessed: false };
  const problems = [
    problemInterval('rebooted', 'a', MINUTE, since.atMs, { causedBy: 'member-down/a' }),
    problemInterval('offline-yet-answering', 'a', since.atMs, since.atMs, { since }),
    problemInterval('workload-down', 'a', since.atMs, since.atMs + SECOND, { since }),
  ];
  expect(summary({ problems }).map(({ text, minor }) => [text, minor])).toEqual([
    ['a rebooted and was down for 1 min', undefined],
  ]);
});

describe('data gaps', () => {
  it('are reported with their causes, counting overlaps once', () => {
    const dataGaps: StatusHistory['blind'] = [
      { fromMs: 0, toMs: 2 * MINUTE, cause: 'not-recorded' },
      { fromMs: MINUTE, toMs: 3 * MINUTE, cause: 'asleep' },
      { fromMs: 59 * MINUTE, toMs: null, cause: 'not-recorded' },
    ];
    expect(summary({ blind: dataGaps })).toEqual([
      {
        kind: 'blind',
        text: "no data for 4 min: the history could not be written; Rollcall's machine was asleep",
        members: [],
        count: 3,
        ms: 4 * MINUTE,
      },
    ]);
  });

  it('exclude the time before the first record', () => {
    expect(texts({ firstMs: 30 * MINUTE })).toEqual(['no data for 30 min: the history starts later']);
    expect(texts({ firstMs: null })).toEqual(['no data for 1 h: the history starts later']);
  });
});

describe('leader changes', () => {
  const leaders = (...members: (string | null)[]): StatusHistory['leaders'] =>
    members.map((member, index) => ({ fromMs: index * MINUTE, member }));

  it.each([
    [leaders('a', 'b'), 'leader changed once, from a to b'],
    [leaders('a', null, 'b', 'c'), 'leader changed 2x, from a to c'],
    [leaders('a', 'b', 'a'), 'leader changed 2x, back to a'],
  ])('are summarized for %j', (list, text) => {
    expect(texts({ leaders: list })).toEqual([text]);
  });

  it.each([[leaders('a', null, 'a')], [leaders(null, 'a')], [leaders('a')]])(
    'are not reported for %j',
    (list) => {
      expect(summary({ leaders: list })).toEqual([]);
    },
  );

  it('exclude a rename of the leader', () => {
    const renamed = change(MINUTE, { kind: 'member-renamed', member: 'b', before: 'a', after: 'b' });
    expect(texts({ leaders: leaders('a', 'b') }, { changes: [renamed] })).toEqual(['a renamed to b']);
  });
});

describe('changes', () => {
  it('include evacuations and restores', () => {
    expect(
      changed(
        turned(1, 'Online', 'Evacuating', 'a'),
        turned(2, 'Evacuating', 'Evacuated', 'a'),
        turned(3, 'Evacuated', 'Restoring', 'a'),
        turned(4, 'Restoring', 'Online', 'a'),
        turned(5, 'Online', 'Evacuated', 'b'),
      ),
    ).toEqual(['2 evacuations: a and b', '1 restore: a']);
  });

  it('do not count a failed evacuation as a restore', () => {
    expect(
      changed(
        change(1, { kind: 'maintenance', member: 'a', before: null, after: 'evacuation started' }),
        turned(2, 'Online', 'Evacuated', 'a'),
        turned(3, 'Evacuated', 'Online', 'a'),
      ),
    ).toEqual(['1 evacuation: a']);
  });

  it('include added and removed members', () => {
    expect(
      changed(
        change(1, { kind: 'member-added', member: 'd', before: null, after: 'https://d:8443' }),
        change(2, { kind: 'member-added', member: 'e', before: null, after: 'https://e:8443' }),
        change(3, { kind: 'member-removed', member: 'a', before: 'https://a:8443', after: null }),
        change(4, { kind: 'member-renamed', member: 'f', before: 'e', after: 'f' }),
      ),
    ).toEqual(['d and e joined the cluster', 'a left the cluster', 'e renamed to f']);
  });

  it('of other kinds are described if single and counted if repeated', () => {
    expect(
      changed(
        change(1, { kind: 'config', before: '', after: 'a=1' }),
        change(2, { kind: 'roles', before: 'database', after: '' }),
        change(3, { kind: 'roles', before: '', after: 'database', member: 'b' }),
        change(4, { kind: 'cluster-groups', before: 'default', after: 'default, gpu', member: null }),
        change(5, { kind: 'part', before: 'member list', after: 'failed', member: null }),
        change(6, { kind: 'part', before: 'member list', after: 'answered again', member: null }),
      ),
    ).toEqual([
      'roles changed 2x: node-1 and b',
      'cluster groups default → default, gpu',
      'node-1: config a added',
    ]);
  });

  it('name a few members and count the rest', () => {
    const many = Array.from({ length: 8 }, (_, index) => turned(index, 'Online', 'Evacuated', `n${index}`));
    expect(changed(...many)).toEqual(['8 evacuations: n0, n1, n2, n3 and 4 others']);
  });

  it('outside of the range are not counted', () => {
    const changes = [turned(-1, 'Online', 'Evacuated'), turned(HOUR, 'Online', 'Evacuated')];
    expect(changed(...changes)).toEqual([]);
  });
});

it('summarizes operations, warnings, events and notes', () => {
  const occurrences = [
    operationEnded(1),
    operationEnded(2),
    operationEnded(3, 400, 'Migrating instance'),
    operationEnded(4, 401),
    operationEnded(HOUR, 400),
    warned(5, 'began'),
    warned(6, 'ended'),
    happened(7),
  ];
  const notes = [
    note(1, null),
    note(-5, 5),
    note(-5, 0),
    note(-5, null),
    note(HOUR, null),
    note(2, null, { deleted: true }),
  ];
  expect(texts({}, { occurrences, notes })).toEqual([
    '1 operation failed: Migrating instance',
    '1 operation was canceled',
    '2 operations ended',
    '1 warning began: Offline cluster member',
    '1 warning ended: Offline cluster member',
    '1 lifecycle event',
    '2 notes',
  ]);
});

describe('ranking', () => {
  it('lists a high-severity warning before the other warnings', () => {
    const severe = warned(2, 'began');
    if (severe.kind === 'warning') severe.warning = { ...severe.warning, severity: 'high', type: 'No pool' };
    const lines = summary({}, { occurrences: [warned(1, 'began'), severe] });
    expect(lines.map(({ text, minor }) => [text, minor])).toEqual([
      ['1 high-severity warning began: No pool', true],
      ['1 warning began: Offline cluster member', true],
    ]);
  });
});
