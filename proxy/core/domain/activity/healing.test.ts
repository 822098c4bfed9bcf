import { expect, it } from 'vitest';
import type { Disruption } from '#core/wire/disruption.ts';
import { problemOf } from '../testing/problem-records.ts';
import { NOW_MS, evacuated, snapshotOf } from '../testing/snapshots.ts';
import { type MemberInSnapshot, healingChanges } from './healing.ts';

function state(cause: Disruption['cause'], healed: string[] = [], sinceMs = NOW_MS): MemberInSnapshot {
  const disruption: Disruption = {
    cause,
    phase: 'away',
    since: { atMs: sinceMs, witnessed: true },
    phaseAtMs: sinceMs,
    quietAtMs: null,
    healed: cause === 'healing',
  };
  const problems = [{ ...problemOf('workload-down'), params: { healed } }];
  return [
    { ...snapshotOf(), problems },
    { ...evacuated('node-2', 0), disruption },
  ];
}

const objectsOf = (before: MemberInSnapshot, after: MemberInSnapshot): (string | null)[] =>
  healingChanges(before, after).map((change) => change.before);

it('logs the evacuation and each restarted instance once', () => {
  expect(objectsOf(state('failure'), state('healing'))).toEqual([null]);
  expect(objectsOf(state('healing', ['db']), state('healing', ['db', 'shop/web', 'x']))).toEqual([
    'shop/web, x',
  ]);
  expect(objectsOf(state('healing', ['db']), state('healing', ['db']))).toEqual([]);
});

it('waits until the cause is known to be healing', () => {
  expect(objectsOf(state('failure'), state('unknown', ['db']))).toEqual([]);
  expect(objectsOf(state('unknown', ['db']), state('healing', ['db']))).toEqual([null, 'db']);
});

it('ignores the instances of an earlier outage', () => {
  expect(objectsOf(state('failure', ['db'], NOW_MS + 1), state('healing', ['db'], NOW_MS + 1))).toEqual([
    null,
  ]);
});
