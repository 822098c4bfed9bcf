import { describe, expect, it } from 'vitest';
import type { RecordedChange } from '#core/wire/change.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { NOW_MS, SECOND, MINUTE, snapshotOf } from '../testing/snapshots.ts';
import { flappingOf } from './flapping.ts';

let lastId = 0;
const change = (
  agoMs: number,
  kind: RecordedChange['kind'],
  member: string | null,
  before: string | null,
  after: string | null,
): RecordedChange => {
  lastId += 1;
  return { id: lastId, atMs: NOW_MS - agoMs, kind, member, before, after, note: null, sinceMs: null };
};

/** One outage, as seen by both the probe and the reported status. */
const absence = (agoMs: number, member = 'node-3'): RecordedChange[] => [
  change(agoMs - 15 * SECOND, 'status', member, 'Offline', 'Online'),
  change(agoMs - 12 * SECOND, 'answering', member, 'silent', 'answering'),
  change(agoMs - 10 * SECOND, 'status', member, 'Online', 'Offline'),
  change(agoMs, 'answering', member, 'answering', 'silent'),
];

const absences = (count: number, everyMs = 60 * SECOND): RecordedChange[] =>
  Array.from({ length: count }, (_, index) => absence((index + 1) * everyMs)).flat();

/** An outage that started a minute ago, after others that started the given numbers of minutes ago. */
const outage = (...minutes: number[]): ProblemRecord => ({
  key: 'member-down/node-3',
  code: 'silent',
  level: 'degraded',
  params: {},
  subject: { kind: 'member', name: 'node-3', member: 'node-3' },
  members: ['node-3'],
  since: { atMs: NOW_MS - MINUTE, witnessed: true },
  seenAtMs: NOW_MS - MINUTE,
  state: 'present',
  earlierStarts: minutes.map((ago) => NOW_MS - ago * MINUTE),
  end: { atMs: NOW_MS - 45 * SECOND, outcome: 'recovered' },
});

describe('member outages', () => {
  it('counts the recorded outages of the last 10 minutes', () => {
    expect(flappingOf(snapshotOf({ problems: [outage(11, 3, 2)] }), absences(6), NOW_MS)).toEqual([
      { member: 'node-3', times: 3, atLeast: false, lastAtMs: NOW_MS - 45 * SECOND },
    ]);
  });

  it.each<[string, ProblemRecord, number]>([
    ['two outages', outage(2), 0],
    ['a member that has become stable', outage(3, 2), 8],
    ['outages in the future', outage(3, 2), -60],
    ['planned downtime', { ...outage(3, 2), planned: true }, 0],
    ['other problems', { ...outage(3, 2), key: 'slow/node-3', code: 'slow' }, 0],
  ])('ignores %s', (_title, problem, minutes) => {
    expect(flappingOf(snapshotOf({ problems: [problem] }), [], NOW_MS + minutes * MINUTE)).toEqual([]);
  });

  it('counts failed probes in history without records, as a lower bound if the list is truncated', () => {
    expect(flappingOf(snapshotOf(), absences(6), NOW_MS)).toMatchObject([{ times: 6, atLeast: false }]);
    expect(
      flappingOf(
        snapshotOf(),
        absences(50, 10 * SECOND).map((each) => ({ ...each, atMs: each.atMs - MINUTE })),
        NOW_MS,
      ),
    ).toMatchObject([{ times: 50, atLeast: true }]);
  });
});

it('reports three leader changes in 10 minutes', () => {
  const moves = [1, 2, 3].map((minutes) => change(minutes * MINUTE, 'leader', 'a', 'b', 'a'));
  const snapshot = snapshotOf({ problems: [] });
  expect(flappingOf(snapshot, moves.slice(1), NOW_MS)).toEqual([]);
  expect(flappingOf(snapshot, moves, NOW_MS)).toEqual([
    { member: null, times: 3, atLeast: false, lastAtMs: NOW_MS - MINUTE },
  ]);
});
