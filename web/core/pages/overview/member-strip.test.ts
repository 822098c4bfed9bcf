import { expect, it } from 'vitest';
import { DAY, MINUTE, NOW_MS, SECOND } from '~domain/testing/snapshots.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { StatusHistory, StatusSpan } from '~wire/series.ts';
import { recordedStates, stripOf } from './member-strip.ts';

const HOUR = 60 * MINUTE;
const ONLINE = { status: 'Online', ours: 'answering' } as const;
const GAP = { status: null, ours: 'unknown' } as const;
const LAST_DAY = { fromMs: NOW_MS - DAY, toMs: NOW_MS };

function statesOf(
  spans: [agoMs: number, Omit<StatusSpan, 'fromMs'>][],
  problems: ProblemRecord[] = [],
  name = 'a',
) {
  const members = { a: spans.map(([agoMs, state]) => ({ ...state, fromMs: NOW_MS - agoMs })) };
  const history: StatusHistory = {
    ...LAST_DAY,
    nowMs: NOW_MS,
    firstMs: 0,
    members,
    blind: [],
    leaders: [],
    levels: [],
  };
  return recordedStates({ ...history, problems }, name);
}

const atNoon = (code: ProblemRecord['code'], key: string, lengthMs: number): ProblemRecord => ({
  code,
  key,
  level: 'degraded',
  params: {},
  subject: { kind: 'member', name: 'a', member: 'a' },
  members: ['a'],
  since: { atMs: NOW_MS - 12 * HOUR, witnessed: true },
  seenAtMs: NOW_MS - 12 * HOUR,
  state: 'present',
  end: { atMs: NOW_MS - 12 * HOUR + lengthMs, outcome: 'recovered' },
});

it('keeps an outage of a few seconds visible', () => {
  const states = statesOf([[DAY, ONLINE]], [atNoon('offline', 'member-down/a', 5 * SECOND)]);
  const { segments, description } = stripOf(states, 'online', LAST_DAY);
  expect(segments.get('offline')).toEqual([{ x: 48, end: 50 }]);
  expect(description).toContain('Down for 5 s');
});

it('shows a healing as degraded, not as maintenance', () => {
  const states = statesOf(
    [
      [DAY, ONLINE],
      [12 * HOUR, { ...ONLINE, status: 'Evacuated' }],
      [11 * HOUR, ONLINE],
    ],
    [atNoon('healed', 'healed/a', HOUR)],
  );
  expect([...stripOf(states, 'online', LAST_DAY).segments.keys()]).toEqual(['online', 'attention']);
});

it('shows a data gap as a gap', () => {
  const { segments } = stripOf(
    statesOf([
      [DAY, ONLINE],
      [12 * HOUR, GAP],
      [6 * HOUR, ONLINE],
    ]),
    'online',
    LAST_DAY,
  );
  expect(segments.get('unknown')).toEqual([{ x: 48, end: 72 }]);
});

it('does not extend the history past the time it was read', () => {
  const later = { fromMs: NOW_MS - 18 * HOUR, toMs: NOW_MS + 6 * HOUR };
  expect(stripOf(statesOf([[DAY, ONLINE]]), 'unknown', later).segments.get('online')).toEqual([
    { x: 0, end: 72 },
  ]);
});

it('shows the current state before the history contains it', () => {
  expect(stripOf(statesOf([[DAY, ONLINE]]), 'offline', LAST_DAY).segments.get('offline')).toEqual([
    { x: 94, end: 96 },
  ]);
});

it.each(['b', 'constructor'])('has no data for the unrecorded member %s', (name) => {
  const { segments, description } = stripOf(statesOf([[DAY, ONLINE]], [], name), 'unknown', LAST_DAY);
  expect([segments.size, description]).toEqual([0, 'no data']);
});
