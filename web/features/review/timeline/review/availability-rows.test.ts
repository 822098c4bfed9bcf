import { describe, expect, test } from 'vitest';
import type { MemberAvailability } from '~domain/summary/availability.ts';
import { availabilityRows, downtimeMs } from './availability-rows.ts';

const row = (
  member: string,
  answering: number,
  differs: Partial<MemberAvailability['probe']> = {},
): MemberAvailability => {
  const probe = { answering, silent: 0, wrong: 0, unknown: 0, absent: 0, ...differs };
  const presentMs = 1000 - probe.absent;
  return {
    member,
    presentMs,
    probe,
    lxd: { online: answering, offline: 0, evacuated: 0, other: 0, unknown: 0, absent: probe.absent },
    unreachableMs: 0,
    unprovenMs: 0,
    upShare: presentMs === 0 ? null : answering / presentMs,
    recordedShare: 1,
    onlineShare: presentMs === 0 ? null : answering / presentMs,
  };
};

const MEMBERS = [
  row('node-10', 1000),
  row('node-2', 1000),
  row('node-1', 400, { silent: 500, wrong: 100 }),
  row('node-3', 900, { unknown: 100 }),
  row('gone', 0, { absent: 1000 }),
];

const order = (column: Parameters<typeof availabilityRows>[1]['column'], descending = false): string[] =>
  availabilityRows(MEMBERS, { column, descending }).map(({ member }) => member);

describe('availability rows', () => {
  test('sort worst first by default, then by name', () =>
    expect(order(null)).toEqual(['node-1', 'node-3', 'node-2', 'node-10']));

  test.each([
    ['name', false, ['node-1', 'node-2', 'node-3', 'node-10']],
    ['name', true, ['node-10', 'node-3', 'node-2', 'node-1']],
    ['silent', true, ['node-1', 'node-2', 'node-3', 'node-10']],
    ['unknown', true, ['node-3', 'node-1', 'node-2', 'node-10']],
    ['online', true, ['node-2', 'node-10', 'node-3', 'node-1']],
  ] as const)('sort by %s, descending: %s', (column, descending, names) =>
    expect(order(column, descending)).toEqual(names),
  );

  test('count unreachable and bad-response time as downtime', () =>
    expect(MEMBERS.map(downtimeMs)).toEqual([0, 0, 600, 0, 0]));
});
