import { expect, it } from 'vitest';
import type { Member } from '#core/wire/snapshot.ts';
import {
  MINUTE,
  NOW_MS,
  STILL_FRESH_MS,
  type SnapshotOverrides,
  TOO_OLD_MS,
  evacuated,
  failed,
  offline,
  online,
  pollState,
  silent,
  snapshotOf,
  vitals,
} from '../testing/snapshots.ts';
import { type MemberReadings, describeAge, isInstanceListCurrent, readingsOf } from './readings.ts';

const leader = online('node-1', ['database-leader'], { vitals: vitals() });
const read = (member: Member, afterMs = 0, overrides: SnapshotOverrides = {}): MemberReadings =>
  readingsOf(member, snapshotOf({ members: [member, online('node-2')], ...overrides }), NOW_MS + afterMs);

it.each([
  [STILL_FRESH_MS, true],
  [TOO_OLD_MS, false],
])('after %d ms without a member list, isCurrent is %s for all readings', (afterMs, isCurrent) => {
  for (const reading of Object.values(read(leader, afterMs)))
    expect(reading).toMatchObject({ isCurrent, atMs: NOW_MS });
});

it('expires only the readings whose poll is late', () => {
  const { load, memory, pool } = read({ ...leader, vitals: vitals({ poolsAtMs: NOW_MS - MINUTE }) });
  expect([load?.isCurrent, memory?.isCurrent, pool?.isCurrent]).toEqual([true, true, false]);
});

it.each([
  ['blocked', false],
  ['stale-view', false],
  ['reset', true],
] as const)('with a fresh list and the failure %s, isCurrent is %s for the leader', (kind, isCurrent) => {
  expect(read(leader, 0, { parts: { members: failed(kind, 3000) } }).role.isCurrent).toBe(isCurrent);
});

it('dates a dead leader by its failure, if that was observed', () => {
  const roleOf = (witnessed: boolean) => read({ ...leader, probe: silent({ forMs: 4000, witnessed }) }).role;
  expect(roleOf(true)).toMatchObject({ isCurrent: false, atMs: NOW_MS - 4000 });
  expect(roleOf(false)).toMatchObject({ isCurrent: false, atMs: null });
});

it('keeps the readings of an evacuated member current only while it is on', () => {
  const member = evacuated('node-1', MINUTE, { vitals: vitals() });
  expect(read(member).memory?.isCurrent).toBe(true);
  for (const afterMs of [0, MINUTE])
    expect(read({ ...member, probe: silent() }, afterMs)).toMatchObject({
      load: null,
      uptimeS: null,
      memory: { isCurrent: false },
    });
});

it.each([
  [NOW_MS - 5000, '5 s ago'],
  // The history reports its own time for a value that was still fresh.
  [NOW_MS, 'last known'],
])('labels the memory of a down member that was read at %d as "%s"', (resourcesAtMs, label) => {
  const { memory } = read(offline('node-1', MINUTE, { vitals: vitals({ resourcesAtMs }) }));
  expect(memory && describeAge(memory, NOW_MS)).toBe(label);
});

const voter = online('node-3');
const returned: Member = {
  ...voter,
  probe: { ...voter.probe, since: { atMs: NOW_MS - 1000, witnessed: true } },
};

it.each([
  { when: 'during an election', isCurrent: true },
  { when: 'once their own polls are late', ageMs: 4 * MINUTE, isCurrent: false },
  { when: 'if the page loses Rollcall in an election', afterMs: TOO_OLD_MS, isCurrent: false },
  { when: 'after longer than an election takes', forMs: 2 * MINUTE, isCurrent: false },
  { when: 'without quorum', third: { ...voter, probe: silent({ forMs: 20_000 }) }, isCurrent: false },
  { when: 'while quorum returns', third: returned, isCurrent: false },
])(
  "$when, isCurrent is $isCurrent for a survivor's readings and instances",
  ({ forMs = 20_000, ageMs = forMs, afterMs = 0, third = voter, isCurrent }) => {
    const survivor = online('node-2', ['database'], { vitals: vitals({ resourcesAtMs: NOW_MS - ageMs }) });
    const dead = { ...leader, probe: silent({ forMs }) };
    const poll = { ...pollState(ageMs), everyMs: MINUTE };
    const snapshot = snapshotOf({
      members: [dead, survivor, third],
      probeIntervalMs: MINUTE,
      parts: { members: failed('blocked', forMs) },
      rings: { resources: poll, instances: poll },
    });
    const nowMs = NOW_MS + afterMs;
    expect(readingsOf(survivor, snapshot, nowMs).memory?.isCurrent).toBe(isCurrent);
    expect(isInstanceListCurrent(snapshot, nowMs)).toBe(isCurrent);
    expect(readingsOf(dead, snapshot, nowMs).memory?.isCurrent).toBe(false);
  },
);
