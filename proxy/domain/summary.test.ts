import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { availability } from './availability.ts';
import type { RecordedChange } from '../wire/change.ts';
import type { StatusHistory } from '../wire/series.ts';
import { type RangeHistory, summarize } from './summary.ts';
import { change, happened, note, operationEnded, turned, warned } from './testing/history.ts';
import { statusHistories, span, statusHistoryOf } from './testing/status-history.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;

/** Summarizes the first hour of 1970. */
const summary = (
  trails: Partial<StatusHistory> = {},
  differs: Partial<Omit<RangeHistory, 'trails'>> = {},
  [fromMs, toMs]: readonly [number, number] = [0, HOUR],
) =>
  summarize(
    {
      trails: statusHistoryOf({ nowMs: HOUR, toMs: HOUR, ...trails }),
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

it('is empty of an hour in which all was well', () => {
  const well: Partial<StatusHistory> = {
    members: { a: [span(0)], b: [span(-5), span(20, null, 'absent')] },
    levels: [{ fromMs: 0, level: 'ok' }],
    leaders: [{ fromMs: 0, member: 'a' }],
  };
  expect(summary(well)).toEqual([]);
});

describe('members', () => {
  const flapping = [
    span(0),
    span(MINUTE, 'Offline', 'silent'),
    span(5 * MINUTE),
    span(6 * MINUTE, 'Online', 'silent'),
    span(7 * MINUTE, 'Offline', 'silent'),
    span(8 * MINUTE, 'Offline', 'wrong'),
    span(10 * MINUTE + 12 * SECOND),
  ];

  it('are told by each witness, how often and for how long', () => {
    expect(summary({ members: { 'node-3': flapping } })).toMatchObject([
      {
        kind: 'offline',
        text: 'node-3 offline 2x, 7 min 12 s',
        members: ['node-3'],
        count: 2,
        ms: 7 * MINUTE + 12 * SECOND,
      },
      {
        kind: 'wrong',
        text: 'unexpected response from node-3 once, 2 min 12 s',
        members: ['node-3'],
        count: 1,
        ms: 2 * MINUTE + 12 * SECOND,
      },
      {
        kind: 'silent',
        text: 'node-3 unreachable 2x, 6 min',
        members: ['node-3'],
        count: 2,
        ms: 6 * MINUTE,
      },
    ]);
  });

  it('count within the range only', () => {
    expect(texts({ members: { a: flapping } }, {}, [4 * MINUTE, 7 * MINUTE + 30 * SECOND])).toEqual([
      'a offline 2x, 1 min 30 s, ongoing at the end',
      'a unreachable 2x, 2 min 30 s, ongoing at the end',
    ]);
  });

  it('are not told to have come back while nobody looked', () => {
    const members = { a: [span(0, 'Offline', 'silent')] };
    const blind: StatusHistory['blind'] = [{ fromMs: MINUTE, toMs: 3 * MINUTE, cause: 'not-running' }];
    expect(texts({ members, blind }, {}, [0, 5 * MINUTE])).toEqual([
      'a offline once, 3 min, ongoing at the end',
      'a unreachable once, 3 min, ongoing at the end',
      'no data for 2 min: Rollcall was stopped',
    ]);
    expect(texts({ members, blind }, {}, [0, 2 * MINUTE])).toEqual([
      'a offline once, 1 min',
      'a unreachable once, 1 min',
      'no data for 1 min: Rollcall was stopped',
    ]);
  });

  it('are in LXD’s words, the longest away first', () => {
    const members = {
      a: [span(0, 'Evacuated'), span(MINUTE)],
      b: [span(0, 'Blocked'), span(MINUTE, 'Sleeping'), span(2 * MINUTE)],
      c: [span(0, 'Offline'), span(500)],
      d: [span(0, 'Offline'), span(2 * MINUTE)],
    };
    expect(texts({ members })).toEqual([
      'd offline once, 2 min',
      'b blocked once, 1 min',
      'b sleeping once, 1 min',
      'c offline once, less than 1 s',
      'a evacuated once, 1 min',
    ]);
  });
});

it('says for how long the cluster was not well', () => {
  const levels: StatusHistory['levels'] = [
    { fromMs: 0, level: 'ok' },
    { fromMs: MINUTE, level: 'degraded' },
    { fromMs: 2 * MINUTE, level: 'critical' },
    { fromMs: 3 * MINUTE, level: 'degraded' },
    { fromMs: 5 * MINUTE, level: 'unknown' },
    { fromMs: 6 * MINUTE, level: 'ok' },
  ];
  expect(texts({ levels })).toEqual([
    'The cluster was critical for 1 min',
    'cluster unknown once, 1 min',
    'cluster degraded 2x, 3 min',
  ]);
});

it('never loses an outage: that no member gave a list was seen, and so was who did not answer', () => {
  const began = 10 * MINUTE;
  const ended = began + 80 * SECOND;
  const silent = [span(0), span(began, null, 'silent'), span(ended)];
  const found = summary(
    {
      members: { 'node-1': silent, 'node-2': [span(0), span(began, null), span(ended)], 'node-3': silent },
      levels: [
        { fromMs: 0, level: 'ok' },
        { fromMs: began, level: 'critical' },
        { fromMs: ended, level: 'ok' },
      ],
      blind: [{ fromMs: began, toMs: ended, cause: 'unanswered' }],
    },
    {
      changes: [
        change(began, {
          kind: 'verdict',
          member: null,
          before: 'ok',
          after: 'critical',
          note: 'Quorum is lost: 1 of 3 voters reachable, 2 needed.',
        }),
      ],
    },
  );
  expect(found[0]).toMatchObject({
    text: 'Quorum was lost for 1 min 20 s; node-1, node-3 unreachable',
    ms: 80 * SECOND,
  });
  expect(found.map(({ kind }) => kind)).toEqual(['critical', 'silent', 'silent']);
});

it('says why the cluster was critical where that began before the range, or before a gap', () => {
  const sentence = 'Quorum is lost: 1 of 3 voters answers us, 2 needed.';
  const levels: StatusHistory['levels'] = [
    { fromMs: 0, level: 'critical', sentence },
    { fromMs: 2 * MINUTE, level: 'unknown' },
    { fromMs: 3 * MINUTE, level: 'critical' },
    { fromMs: 4 * MINUTE, level: 'ok' },
  ];
  const blind: StatusHistory['blind'] = [{ fromMs: 2 * MINUTE, toMs: 3 * MINUTE, cause: 'not-running' }];
  expect(texts({ levels, blind })[0]).toBe('Quorum was lost for 3 min');
});

describe('blind spots', () => {
  it('are told with their causes, overlapping ones once', () => {
    const blind: StatusHistory['blind'] = [
      { fromMs: 0, toMs: 2 * MINUTE, cause: 'not-recorded' },
      { fromMs: MINUTE, toMs: 3 * MINUTE, cause: 'asleep' },
      { fromMs: 59 * MINUTE, toMs: null, cause: 'not-recorded' },
    ];
    expect(summary({ blind })).toEqual([
      {
        kind: 'blind',
        text: "no data for 4 min: the history could not be written; Rollcall's machine was asleep",
        members: [],
        count: 3,
        ms: 4 * MINUTE,
      },
    ]);
  });

  it('are not what came before the first record', () => {
    expect(texts({ firstMs: 30 * MINUTE })).toEqual(['no data for 30 min: recording had not started']);
    expect(texts({ firstMs: null })).toEqual(['no data for 1 h: recording had not started']);
  });
});

describe('the leader', () => {
  const leaders = (...members: (string | null)[]): StatusHistory['leaders'] =>
    members.map((member, index) => ({ fromMs: index * MINUTE, member }));

  it.each([
    [leaders('a', 'b'), 'leader changed once, from a to b'],
    [leaders('a', null, 'b', 'c'), 'leader changed 2x, from a to c'],
    [leaders('a', 'b', 'a'), 'leader changed 2x, back to a'],
  ])('%j', (list, text) => {
    expect(texts({ leaders: list })).toEqual([text]);
  });

  it.each([[leaders('a', null, 'a')], [leaders(null, 'a')], [leaders('a')]])('did not move: %j', (list) => {
    expect(summary({ leaders: list })).toEqual([]);
  });

  it('did not move by being renamed', () => {
    const renamed = change(MINUTE, { kind: 'member-renamed', member: 'b', before: 'a', after: 'b' });
    expect(texts({ leaders: leaders('a', 'b') }, { changes: [renamed] })).toEqual(['a renamed to b']);
  });
});

describe('changes', () => {
  it('tell of evacuations and restores', () => {
    expect(
      changed(
        turned(1, 'Online', 'Evacuating', 'a'),
        turned(2, 'Evacuating', 'Evacuated', 'a'),
        turned(3, 'Evacuated', 'Restoring', 'a'),
        turned(4, 'Restoring', 'Online', 'a'),
        turned(5, 'Online', 'Evacuated', 'b'),
      ),
    ).toEqual(['2 evacuations: a, b', '1 restore: a']);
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

  it('tell who came and went', () => {
    expect(
      changed(
        change(1, { kind: 'member-added', member: 'd', before: null, after: 'https://d:8443' }),
        change(2, { kind: 'member-added', member: 'e', before: null, after: 'https://e:8443' }),
        change(3, { kind: 'member-removed', member: 'a', before: 'https://a:8443', after: null }),
        change(4, { kind: 'member-renamed', member: 'f', before: 'e', after: 'f' }),
      ),
    ).toEqual(['d, e joined the cluster', 'a left the cluster', 'e renamed to f']);
  });

  it('of other kinds are told one by one where there is one, and else counted', () => {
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
      'roles changed 2x: node-1, b',
      'cluster groups default → default, gpu',
      'node-1: config none → a=1',
    ]);
  });

  it('name a few members and count the rest', () => {
    const many = Array.from({ length: 8 }, (_, index) => turned(index, 'Online', 'Evacuated', `n${index}`));
    expect(changed(...many)).toEqual(['8 evacuations: n0, n1, n2, n3 and 4 more']);
  });

  it('outside of the range are not counted', () => {
    const changes = [turned(-1, 'Online', 'Evacuated'), turned(HOUR, 'Online', 'Evacuated')];
    expect(changed(...changes)).toEqual([]);
  });
});

it('tells of operations, warnings, events and notes', () => {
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
  it('puts the longest outage first and keeps the lines of a member together', () => {
    const members = {
      a: [span(0), span(MINUTE, 'Offline', 'silent'), span(2 * MINUTE)],
      b: [span(0), span(MINUTE, 'Online', 'silent'), span(30 * MINUTE)],
    };
    expect(summary({ members }).map((line) => `${line.members.join()} ${line.kind}`)).toEqual([
      'b silent',
      'a offline',
      'a silent',
    ]);
  });

  it('lists a high-severity warning before the minor lines, which include other warnings', () => {
    const severe = warned(2, 'began');
    if (severe.kind === 'warning') severe.warning = { ...severe.warning, severity: 'high', type: 'No pool' };
    const lines = summary({}, { occurrences: [warned(1, 'began'), severe] });
    expect(lines.map(({ text, minor }) => [text, minor])).toEqual([
      ['1 high-severity warning began: No pool', undefined],
      ['1 warning began: Offline cluster member', true],
    ]);
  });
});

it('agrees with availability on every time, and never counts without time', () => {
  fc.assert(
    fc.property(
      statusHistories,
      fc.integer({ min: -10, max: 90 }),
      fc.integer({ min: 1, max: 60 }),
      (trails, fromMs, ms) => {
        const toMs = fromMs + ms;
        const lines = summarize({ trails, changes: [], occurrences: [], notes: [] }, fromMs, toMs);
        const measured = availability(trails, fromMs, toMs);
        const total = (kind: string, about: string): number =>
          lines
            .filter((line) => line.kind === kind && line.members.includes(about))
            .reduce((sum, line) => sum + (line.ms ?? 0), 0);
        for (const { member, ours } of measured.members) {
          expect(total('silent', member)).toBe(ours.silent);
          expect(total('wrong', member)).toBe(ours.wrong);
        }
        const critical = lines.filter(({ kind }) => kind === 'critical');
        expect(critical.reduce((sum, { ms: took }) => sum + (took ?? 0), 0)).toBe(
          measured.cluster.levels.critical,
        );
        for (const line of lines) {
          expect(line.count).toBeGreaterThan(0);
          if (line.ms !== null) expect(line.ms).toBeGreaterThan(0);
          expect(line.ms ?? 0).toBeLessThanOrEqual(measured.allMs);
        }
      },
    ),
  );
});
