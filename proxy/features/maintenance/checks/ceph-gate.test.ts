import { expect, it } from 'vitest';
import { parseCephMetrics } from '../../../core/cluster/ceph/metrics.ts';
import { NOW_MS, SECOND, online } from '../../../core/domain/testing/snapshots.ts';
import { DEGRADED, cephMetrics } from '../../../testing/ceph-metrics.ts';
import { err, ok } from '../../../core/util/result.ts';
import type { Member } from '../../../core/wire/snapshot.ts';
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

it.each<[string, Parameters<typeof cephMetrics>[0] | null, number, string]>([
  ['passes with clean placement groups and noout', { checks: { OSDMAP_FLAGS: 'HEALTH_WARN' } }, 30, 'passed'],
  ['distrusts a reading that can be from before the return', {}, 29, 'unknown'],
  ["waits for the recovery of another client's pool", { pools: { remote: {}, s3: DEGRADED } }, 60, 'failed'],
  ['distrusts stale placement groups', { pools: { remote: { pg_stale: 1 } } }, 60, 'failed'],
  ['waits for an OSD', { down: ['node-1'] }, 60, 'failed'],
  ['waits for a manager', null, 60, 'unknown'],
])('%s', (_title, scene, agoS, state) => {
  const reading = parseCephMetrics(scene === null ? '' : cephMetrics(scene));
  const gate = judgeCeph(
    reading === null ? err('no response') : ok(reading),
    [returned(agoS * SECOND)],
    NOW_MS,
  );
  expect([gate.state, gate.canRecover ?? false]).toEqual([state, state !== 'passed']);
});
