import { expect, it } from 'vitest';
import { initialCephState, nextCephState } from '#core/cluster/ceph/collections.ts';
import { NOW_MS, SECOND, online } from '#core/domain/testing/snapshots.ts';
import type { Member } from '#core/wire/snapshot.ts';
import { type CephScene, DEGRADED, cephResponses } from '#testing/ceph-metrics.ts';
import { judgeCeph } from './ceph-gate.ts';

function returned(agoMs: number): Member {
  const since = { atMs: 0, witnessed: true };
  const outage = {
    since,
    lastSeenAtMs: 0,
    contact: 'booting',
    silentSince: since,
    backAtMs: NOW_MS - agoMs,
    restarted: true,
    rebooted: true,
    bootAtMs: 0,
    planned: true,
    withRollcall: false,
  } as const;
  const disruption = {
    cause: 'restore',
    phase: 'over',
    since,
    phaseAtMs: 0,
    quietAtMs: null,
    healed: false,
    outage,
  } as const;
  return { ...online('node-1'), disruption };
}

/** Each entry is a request: its time in seconds before now, and the manager's counter. */
function judge(scene: CephScene | null, requests: [number, number | null][], returnedAgoS = Infinity) {
  let state = initialCephState(NOW_MS - 100 * SECOND);
  for (const [agoS, count] of requests) {
    const responses = cephResponses(scene && { ...scene, count });
    state = nextCephState(state, { requestedAtMs: NOW_MS - agoS * SECOND, responses });
  }
  const gate = judgeCeph(state, [returned(returnedAgoS * SECOND)]);
  expect(gate.canRecover ?? false).toBe(gate.state !== 'passed');
  return gate.state;
}

const RISING: [number, number][] = [
  [45, 7],
  [30, 8],
  [15, 9],
  [0, 10],
];

it.each<[string, CephScene | null, string]>([
  ['passes with clean placement groups and noout', { checks: { OSDMAP_FLAGS: 'HEALTH_WARN' } }, 'passed'],
  ["waits for the recovery of another client's pool", { pools: { remote: {}, s3: DEGRADED } }, 'failed'],
  ['distrusts stale placement groups', { pools: { remote: { pg_stale: 1 } } }, 'failed'],
  ['waits for an OSD', { down: ['node-1'] }, 'failed'],
  ['waits for a manager', null, 'unknown'],
])('%s', (_title, scene, state) => {
  expect(judge(scene, RISING)).toBe(state);
});

it('needs a collection that began after the member returned', () => {
  expect([judge({}, RISING, 29), judge({}, RISING, 30)]).toEqual(['unknown', 'passed']);
});

it('waits for as long as a slow manager needs', () => {
  const slow = [90, 75, 60, 45, 30, 15, 0].map((agoS): [number, number] => [agoS, agoS > 30 ? 7 : 8]);
  expect(judge({}, slow, 100)).toBe('unknown');
});

it('distrusts a response whose age is unknown', () => {
  expect(judge({}, [[0, 7]])).toBe('unknown');
});

it('distrusts values that stand still, before they are reported as a problem', () => {
  const stopped = RISING.map(([agoS, count]): [number, number] => [agoS + 45, count]);
  expect(judge({}, [...stopped, [0, 10]])).toBe('unknown');
});

it('allows 30 s for the cache of a manager without a counter', () => {
  expect([judge({}, [[0, null]], 29), judge({}, [[0, null]], 30)]).toEqual(['unknown', 'passed']);
});
