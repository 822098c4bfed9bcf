import { expect, it } from 'vitest';
import { DAY, MINUTE, NOW_MS, SECOND } from '~domain/testing/snapshots.ts';
import type { StatusHistory, StatusSpan } from '~wire/series.ts';
import { stripOf } from './member-strip.ts';

const HOUR = 60 * MINUTE;
const ONLINE = { status: 'Online', ours: 'answering' } as const;
const OFFLINE = { status: 'Offline', ours: 'silent' } as const;
const GAP = { status: null, ours: 'unknown' } as const;

const historyOf = (...spans: [agoMs: number, state: Omit<StatusSpan, 'fromMs'>][]): StatusHistory => ({
  nowMs: NOW_MS,
  fromMs: NOW_MS - DAY,
  toMs: NOW_MS,
  firstMs: NOW_MS - DAY,
  members: { a: spans.map(([agoMs, state]) => ({ ...state, fromMs: NOW_MS - agoMs })) },
  blind: [],
  leaders: [],
  levels: [],
});

it('keeps an outage of a few seconds visible', () => {
  const history = historyOf([DAY, ONLINE], [12 * HOUR, OFFLINE], [12 * HOUR - 5 * SECOND, ONLINE]);
  const { segments, description } = stripOf(history, 'a', ONLINE, NOW_MS);
  expect(segments.get('offline')).toEqual([{ x: 48, end: 50 }]);
  expect(description).toContain('Offline for 5 s');
});

it('shows a data gap as a gap', () => {
  const history = historyOf([DAY, ONLINE], [12 * HOUR, GAP], [6 * HOUR, ONLINE]);
  const { segments, description } = stripOf(history, 'a', ONLINE, NOW_MS);
  expect(segments.get('online')).toEqual([
    { x: 0, end: 48 },
    { x: 72, end: 96 },
  ]);
  expect(description).toMatch(/^Online for 18 h.*, no data for 6 h/);
});

it('does not extend the history past the time it was read', () => {
  const { segments } = stripOf(historyOf([DAY, ONLINE]), 'a', GAP, NOW_MS + 6 * HOUR);
  expect(segments.get('online')).toEqual([{ x: 0, end: 72 }]);
});

it('shows the current state before the history contains it', () => {
  const { segments } = stripOf(historyOf([DAY, ONLINE]), 'a', { ...ONLINE, ours: 'silent' }, NOW_MS);
  expect(segments.get('attention')).toEqual([{ x: 94, end: 96 }]);
});

it.each(['b', 'constructor'])('has no data for the unrecorded member %s', (name) => {
  const { segments, description } = stripOf(historyOf([DAY, ONLINE]), name, GAP, NOW_MS);
  expect(segments.size).toBe(0);
  expect(description).toMatch(/^no data/);
});
