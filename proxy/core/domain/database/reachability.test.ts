import { describe, expect, it } from 'vitest';
import type { FailureKind } from '#core/wire/snapshot.ts';
import { cutOff, listFailing } from '../testing/reasons.ts';
import {
  NOW_MS,
  SECOND,
  STILL_FRESH_MS,
  type SnapshotOverrides,
  TOO_OLD_MS,
  answering,
  failed,
  ok,
  snapshotOf,
  threeHealthy,
} from '../testing/snapshots.ts';
import { isDatabaseFailing, isMemberListCurrent, anyServerResponds } from './reachability.ts';

const standing = (scene: SnapshotOverrides) => {
  const snapshot = snapshotOf(scene);
  return {
    answers: anyServerResponds(snapshot, NOW_MS),
    lists: isMemberListCurrent(snapshot, NOW_MS),
    databaseFails: isDatabaseFailing(snapshot, NOW_MS),
  };
};
const ofAge = (ageMs: number): SnapshotOverrides => ({
  members: threeHealthy().map((each) => ({ ...each, probe: answering({ ageMs }) })),
  parts: { server: ok(ageMs), members: ok(ageMs) },
});

describe('cluster reachability', () => {
  it.each<[string, SnapshotOverrides, { answers: boolean; lists: boolean }]>([
    ['a healthy cluster', {}, { answers: true, lists: true }],
    ['data at the freshness limit', ofAge(STILL_FRESH_MS), { answers: true, lists: true }],
    ['stale data', ofAge(TOO_OLD_MS), { answers: false, lists: false }],
    ['an unreachable cluster with a 5 s old list', cutOff, { answers: false, lists: false }],
    [
      'a cluster that responds only to member probes',
      { ...ofAge(0), parts: { server: failed('timeout', SECOND), members: failed('refused', SECOND) } },
      { answers: true, lists: true },
    ],
    [
      'a cluster reachable only at another address',
      { members: cutOff.members, parts: { server: failed('timeout', null) } },
      { answers: true, lists: true },
    ],
    [
      'a cluster where only /1.0 responds',
      { members: cutOff.members, parts: { members: failed('garbage', TOO_OLD_MS) } },
      { answers: true, lists: false },
    ],
  ])('is assessed for %s', (_what, scene, expected) => {
    expect(standing(scene)).toMatchObject({ ...expected, databaseFails: false });
  });
});

describe('databaseFails', () => {
  it.each<[FailureKind, boolean]>([
    ['blocked', true],
    ['timeout', true],
    ['lxd-error', true],
    ['stale-view', true],
    ['refused', false],
    ['tls-timeout', false],
    ['forbidden', false],
    ['garbage', false],
    ['pin-mismatch', false],
  ])('for the member list error %s is %s', (kind, fails) => {
    expect(standing(listFailing(kind, 3, SECOND)).databaseFails).toBe(fails);
  });

  it('is true only while a request that needs no database succeeds', () => {
    expect(standing(cutOff).databaseFails).toBe(false);
    expect(standing({ ...cutOff, parts: { ...cutOff.parts, server: ok() } }).databaseFails).toBe(true);
  });
});
