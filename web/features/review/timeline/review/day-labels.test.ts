import { describe, expect, test } from 'vitest';
import type { MemberAvailability } from '~domain/summary/availability.ts';
import { clusterDayShape, clusterDayLabel, memberDayShape, memberDayLabel } from './day-labels.ts';

const DAY_MS = 86_400_000;
const MINUTE_MS = 60_000;

/** Builds a day's availability. `differs` gives the milliseconds spent in each state other than reachable. */
function day(differs: Partial<MemberAvailability['probe']> = {}): MemberAvailability {
  const { silent = 0, wrong = 0, unknown = 0, absent = 0 } = differs;
  const presentMs = DAY_MS - absent;
  const answering = presentMs - silent - wrong - unknown;
  const of = (ms: number): number | null => (presentMs === 0 ? null : ms / presentMs);
  return {
    member: 'node-1',
    presentMs,
    probe: { answering, silent, wrong, unknown, absent },
    lxd: { online: presentMs - silent, offline: silent, evacuated: 0, other: 0, unknown: 0, absent },
    unreachableMs: 0,
    unprovenMs: 0,
    upShare: presentMs === unknown ? null : answering / (presentMs - unknown),
    recordedShare: of(presentMs - unknown),
    onlineShare: of(presentMs - silent),
  };
}

describe("a member's day", () => {
  test.each([
    ['online', {}],
    ['online', { unknown: DAY_MS / 3 }],
    ['unknown', { unknown: DAY_MS * 0.7 }],
    ['attention', { silent: MINUTE_MS }],
    ['offline', { silent: 15 * MINUTE_MS }],
    ['offline', { wrong: 15 * MINUTE_MS, unknown: DAY_MS * 0.7 }],
    [null, { absent: DAY_MS }],
  ] as const)('is drawn as %s with %j', (shape, differs) => expect(memberDayShape(day(differs))).toBe(shape));

  test.each([
    [{}, 'reachable 100%'],
    [{ silent: 72 * MINUTE_MS }, 'reachable 95.00% · unreachable 1 h 12 min · LXD: Offline 1 h 12 min'],
    [{ absent: DAY_MS }, 'not listed on this day'],
    // With too little data, the label shows a duration instead of a percentage.
    [{ unknown: DAY_MS - MINUTE_MS }, 'reachable 1 min · no data 23 h 59 min'],
  ])('with %j is labeled: %s', (differs, words) => expect(memberDayLabel(day(differs), 'LXD')).toBe(words));
});

describe("a cluster's day", () => {
  const levels = { ok: DAY_MS - MINUTE_MS, degraded: MINUTE_MS, critical: 0, unknown: 0 };
  const found = {
    levels,
    unrecordedMs: 0,
    unreachableMs: 0,
    availableMs: DAY_MS,
    availableShare: 1,
    recordedShare: 1,
  };
  const nothing = {
    levels,
    unrecordedMs: 0,
    unreachableMs: 0,
    availableMs: 0,
    availableShare: null,
    recordedShare: null,
  };

  test('has the shape of its worst level', () => {
    expect(clusterDayShape(found)).toBe('attention');
    expect(clusterDayShape({ ...found, levels: { ...levels, critical: 1 } })).toBe('offline');
    expect(clusterDayShape({ ...found, levels: { ...levels, degraded: 0 } })).toBe('online');
    expect(clusterDayShape(nothing)).toBe(null);
  });

  test('is a fault without full availability after a confirmed outage', () => {
    const [ok, unknown] = [DAY_MS * 0.75, DAY_MS * 0.25];
    const outage = {
      ...found,
      levels: { ok, degraded: 0, critical: 0, unknown },
      availableMs: ok,
      unreachableMs: unknown,
    };
    expect(clusterDayShape(outage)).toBe('offline');
    expect(clusterDayLabel(outage)).toBe('available at least 75.00% · Unreachable 6 h');
    expect(clusterDayShape({ ...outage, unreachableMs: 0 })).toBe('online');
  });

  test('is labeled with its availability, or "no data"', () => {
    expect(clusterDayLabel(found)).toBe('available 100% · Degraded 1 min');
    expect(clusterDayLabel(nothing)).toBe('no data');
  });
});
