import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createParagraphClock, formatMessageTime } from '~domain/text/local-time.ts';
import { zoneOffsetMs } from './instant.ts';
import { parseTimeInput, formatTimeInput } from './time-input.ts';
import { instantsOf } from './zone-clock.ts';

const zones = fc.constantFrom('utc', ...Intl.supportedValuesOf('timeZone'));
const moments = fc
  .integer({ min: Date.UTC(2000, 0) / 1000, max: Date.UTC(2037, 0) / 1000 })
  .map((seconds) => seconds * 1000);
const NOW_MS = Date.UTC(2040, 0);
const HOUR = 3_600_000;

const iso = (atMs: number): string => new Date(atMs).toISOString();

describe('instantsOf', () => {
  it('returns the instant of a local time, and at most one other', async () => {
    await fc.assert(
      fc.property(moments, zones, (atMs, zone) => {
        const clockMs = atMs + zoneOffsetMs(atMs, zone);
        const found = instantsOf(clockMs, zone);
        expect(found).toContain(atMs);
        expect(found.length).toBeLessThanOrEqual(2);
        for (const each of found) expect(each + zoneOffsetMs(each, zone)).toBe(clockMs);
      }),
      { numRuns: 500 },
    );
  });

  it('returns two instants in a repeated DST hour, and none in a skipped one', () => {
    expect(instantsOf(Date.UTC(2026, 9, 25, 2, 30), 'Europe/Berlin').map(iso)).toEqual([
      '2026-10-25T00:30:00.000Z',
      '2026-10-25T01:30:00.000Z',
    ]);
    expect(instantsOf(Date.UTC(2026, 2, 29, 2, 30), 'Europe/Berlin')).toEqual([]);
    expect(instantsOf(Date.UTC(2026, 3, 5, 1, 45), 'Australia/Lord_Howe')).toHaveLength(2);
  });
});

describe('parseTimeInput', () => {
  it('round-trips with formatTimeInput', async () => {
    await fc.assert(
      fc.property(moments, zones, (atMs, zone) => {
        const read = parseTimeInput(formatTimeInput(atMs, zone), zone, NOW_MS);
        expect(read.kind === 'twice' ? read.atMs : 'atMs' in read && [read.atMs]).toContain(atMs);
      }),
      { numRuns: 500 },
    );
  });

  it.each([
    ['2026-11-20 03:12:07', '2026-11-20T02:12:07.000Z'],
    ['2026-11-20T03:12', '2026-11-20T02:12:00.000Z'],
    ['  2026-11-20   3:12 ', '2026-11-20T02:12:00.000Z'],
    ['20 Nov 2026, 03:12:07', '2026-11-20T02:12:07.000Z'],
    ['20 November 2026 03:12', '2026-11-20T02:12:00.000Z'],
    ['2026-11-20', '2026-11-19T23:00:00.000Z'],
    ['2026-11-20T03:12:07Z', '2026-11-20T03:12:07.000Z'],
    ['2026-11-20 03:12:07 UTC', '2026-11-20T03:12:07.000Z'],
    ['2026-11-20T03:12:07.250+05:30', '2026-11-19T21:42:07.250Z'],
    ['03:12:07', '2026-11-25T02:12:07.000Z'],
    ['22:25 CET', '2026-11-24T21:25:00.000Z'],
    ['since 02:25 GMT+9.', '2026-11-25T17:25:00.000Z'],
    ['03:12 utc', '2026-11-25T03:12:00.000Z'],
    ['25 Oct 2026, 02:30 CEST', '2026-10-25T00:30:00.000Z'],
    ['2026-10-25 02:30:00 +01:00', '2026-10-25T01:30:00.000Z'],
    ['23:30', '2026-11-24T22:30:00.000Z'],
  ])('parses %s in Europe/Berlin', (typed, expected) => {
    const read = parseTimeInput(typed, 'Europe/Berlin', Date.UTC(2026, 10, 25, 18));
    expect(read.kind === 'at' && iso(read.atMs)).toBe(expected);
  });

  it.each([
    ['02:27 CET', '2027-01-02T01:40Z', '2027-01-02T01:27Z'],
    ['23:00', '2027-01-01T23:30Z', '2027-01-01T22:00Z'],
    ['23:35 UTC', '2027-01-01T23:30Z', '2027-01-01T23:35Z'],
    ['23:00', '2027-01-05T01:00Z', '2027-01-04T22:00Z'],
    ['02:27', '2027-02-01T00:00Z', '2027-01-05T01:27Z'],
    ['2 Jan 02:32 CET', '2027-01-05T05:00Z', '2027-01-02T01:32Z'],
    ['02:32 CET on 2 Jan', '2026-12-31T12:00Z', '2027-01-02T01:32Z'],
    ['31 Dec, 23:00', '2027-01-02T01:40Z', '2026-12-31T22:00Z'],
    ['00:05', '2027-01-04T22:58Z', '2027-01-04T23:05Z'],
    ['23:58', '2027-01-02T23:05Z', '2027-01-02T22:58Z'],
    ['07:00', '2027-01-04T22:58Z', '2027-01-04T06:00Z'],
    ['16:30', '2027-01-03T02:00Z', '2027-01-03T15:30Z'],
    ['22:00', '2027-01-03T02:00Z', '2027-01-02T21:00Z'],
    ['2 Jan', '2026-01-10T00:00Z', '2026-01-01T23:00Z'],
    ['6 Jan 02:32', '2027-01-05T05:00Z', '2026-01-06T01:32Z'],
  ])('completes %s from the viewed time %s, and stays in the past', (typed, viewed, expected) => {
    const read = parseTimeInput(typed, 'Europe/Berlin', Date.UTC(2027, 0, 5, 5), Date.parse(viewed));
    expect(read).toEqual({ kind: 'at', atMs: Date.parse(expected) });
  });

  it('detects ambiguous and nonexistent DST times', () => {
    expect(parseTimeInput('2026-10-25 02:30', 'Europe/Berlin', NOW_MS)).toEqual({
      kind: 'twice',
      atMs: [Date.UTC(2026, 9, 25, 0, 30), Date.UTC(2026, 9, 25, 1, 30)],
    });
    expect(parseTimeInput('2026-03-29 02:30', 'Europe/Berlin', NOW_MS)).toEqual({ kind: 'never' });
    // During the first of the two repeated hours, the second is still in the future.
    expect(parseTimeInput('02:30', 'Europe/Berlin', Date.UTC(2026, 9, 25, 0, 45))).toEqual({
      kind: 'at',
      atMs: Date.UTC(2026, 9, 25, 0, 30),
    });
  });

  it('reads the times of messages and reports from any zone', () => {
    for (const zone of Intl.supportedValuesOf('timeZone')) {
      for (const atMs of [Date.UTC(2026, 0, 4, 21, 25), Date.UTC(2026, 8, 4, 21, 25)]) {
        const nowMs = atMs + HOUR;
        for (const text of [formatMessageTime(atMs, zone, nowMs), createParagraphClock(zone)(atMs)])
          expect(parseTimeInput(text, 'Asia/Tokyo', nowMs), text).toEqual({ kind: 'at', atMs });
      }
    }
  });

  it('detects a future time', () => {
    expect(parseTimeInput('2026-11-25 19:01', 'Europe/Berlin', Date.UTC(2026, 10, 25, 18))).toEqual({
      kind: 'future',
    });
  });

  it.each([
    '',
    'yesterday',
    '25:00',
    '03:60',
    '03:12 XYZ',
    '03:12 GMT+25',
    '2026-02-30 03:12',
    '31 Foo 2026',
    '30 Feb 03:12',
    '3',
    '2026-11-20 x',
    '1:2:3:4',
    'Friday 15:00',
    '15:00 on Friday',
  ])('rejects the invalid input %s', (typed) => {
    expect(parseTimeInput(typed, 'utc', NOW_MS)).toEqual({ kind: 'senseless' });
  });

  it('never throws', async () => {
    await fc.assert(
      fc.property(fc.string(), zones, (typed, zone) => {
        expect(['at', 'twice', 'never', 'future', 'senseless']).toContain(
          parseTimeInput(typed, zone, HOUR).kind,
        );
      }),
    );
  });
});

describe('a time from a log', () => {
  const nowMs = Date.UTC(2026, 11, 1);
  it.each([
    ['Nov 20 03:12:07', 'Europe/Berlin', '2026-11-20T02:12:07.000Z'],
    ['Nov  2 03:12:07.123456', 'utc', '2026-11-02T03:12:07.123Z'],
    ['Dec 31 23:59:00', 'utc', '2025-12-31T23:59:00.000Z'],
    ['2026-11-20T03:12:07+0100', 'utc', '2026-11-20T02:12:07.000Z'],
    ['Fri 2026-11-20 03:12:07 CET', 'utc', '2026-11-20T02:12:07.000Z'],
    ['since Fri 2026-11-20 03:12:07 UTC; 1 week 3 days ago', 'Asia/Tokyo', '2026-11-20T03:12:07.000Z'],
    ['2026/11/20 03:12 UTC', 'Europe/Berlin', '2026-11-20T03:12:00.000Z'],
    ['2026/11/20 03:12 -03', 'utc', '2026-11-20T06:12:00.000Z'],
    ['2026/11/20 03:12 JST', 'Asia/Tokyo', '2026-11-19T18:12:00.000Z'],
    ['Fri 2026-11-20 03:12:07 CST', 'Asia/Shanghai', '2026-11-19T19:12:07.000Z'],
    ['2026/11/20 03:12 CST', 'PRC', '2026-11-19T19:12:00.000Z'],
    ['2026/11/20 03:12 CST', 'America/Chicago', '2026-11-20T09:12:00.000Z'],
    ['2026/11/20 03:12 KST', 'Asia/Seoul', '2026-11-19T18:12:00.000Z'],
    ['2026/11/20 03:12 MSK', 'Europe/Moscow', '2026-11-20T00:12:00.000Z'],
    ['2026/11/20 03:12 ChST', 'Pacific/Guam', '2026-11-19T17:12:00.000Z'],
    ['2026/10/25 01:30 IDT', 'Asia/Jerusalem', '2026-10-24T22:30:00.000Z'],
    ['2026/10/25 01:30 IST', 'Asia/Jerusalem', '2026-10-24T23:30:00.000Z'],
    ['Sun 2026-11-01 01:30:00 EST', 'America/New_York', '2026-11-01T06:30:00.000Z'],
  ])('%s is accepted in %s', (typed, zone, expected) => {
    expect(parseTimeInput(typed, zone, nowMs)).toEqual({ kind: 'at', atMs: Date.parse(expected) });
  });

  it.each([
    ['CST', 'Asia/Singapore'],
    ['PST', 'Asia/Shanghai'],
    ['IST', 'Europe/Athens'],
    ['IDT', 'Asia/Jerusalem'],
    ['CST', 'utc'],
  ])('%s is rejected in %s in November', (name, zone) => {
    expect(parseTimeInput(`2026/11/20 03:12 ${name}`, zone, nowMs)).toEqual({ kind: 'senseless' });
  });

  it.each(['2026/11/20 03:12 CST', 'Nov 31 03:12:07', '11/20/2026 03:12'])('%s is rejected', (typed) => {
    expect(parseTimeInput(typed, 'Europe/Berlin', nowMs)).toEqual({ kind: 'senseless' });
  });
});
