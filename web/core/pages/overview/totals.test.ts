import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { snapshots } from '~domain/testing/arbitraries.ts';
import {
  GIB,
  NOW_MS,
  SECOND,
  offline,
  online,
  pollState,
  silent,
  snapshotOf,
  vitals,
} from '~domain/testing/snapshots.ts';
import type { MemberMetrics } from '~wire/member-metrics.ts';
import type { Member } from '~wire/snapshot.ts';
import { totalsOf } from './totals.ts';

const having = (name: string, differs: Partial<MemberMetrics> = {}): Member =>
  online(name, undefined, { vitals: vitals(differs) });
const old = NOW_MS - 31 * SECOND;
const fullestPool = { name: 'data', usedBytes: 90, totalBytes: 100 };

describe('cluster totals', () => {
  it('sum the metrics of all members, and name the fullest pool', () => {
    const members = [having('node-1'), having('node-2', { load: [2.5, 1, 1], fullestPool })];
    expect(totalsOf(snapshotOf({ members }), NOW_MS)).toEqual({
      load: { used: 3, total: 16, of: 2 },
      memory: { used: 32 * GIB, total: 128 * GIB, of: 2 },
      pool: { name: 'data', member: 'node-2', used: 90, total: 100, hasReplicas: false, of: 2 },
      instances: { running: 6, total: 8, of: 2 },
    });
  });

  it('name no member for a remote pool', () => {
    const pools = [{ ...fullestPool, driver: 'ceph', remote: true, members: 1 }];
    const snapshot = snapshotOf({ members: [having('node-1', { fullestPool })], pools });
    expect(totalsOf(snapshot, NOW_MS).pool).toMatchObject({ name: 'data', member: null, hasReplicas: true });
  });

  it('exclude stale metrics and count the members included', () => {
    const away = offline('node-3', undefined, {
      vitals: vitals({ stateAtMs: old, resourcesAtMs: old, poolsAtMs: old, instances: null }),
    });
    const totals = totalsOf(snapshotOf({ members: [having('node-1'), away] }), NOW_MS);
    expect(totals).toMatchObject({
      load: { used: 0.5, total: 8, of: 1 },
      memory: { used: 16 * GIB, of: 1 },
      pool: { of: 1 },
      instances: { total: 4, of: 1 },
    });
  });

  it('are null, not zero, if no member has data', () => {
    expect(totalsOf(snapshotOf(), NOW_MS)).toEqual({ load: null, memory: null, pool: null, instances: null });
    const unread = { rings: { instances: pollState(31 * SECOND) } };
    expect(totalsOf(snapshotOf({ members: [having('node-1')], ...unread }), NOW_MS).instances).toBeNull();
    const free = having('node-1', { memory: { totalBytes: GIB, usedBytes: null, freeBytes: 1 } });
    expect(totalsOf(snapshotOf({ members: [free] }), NOW_MS).memory).toBeNull();
  });
});

it('excludes the recent load and memory of an unreachable member', () => {
  const members = [having('node-1'), online('node-2', undefined, { vitals: vitals(), probe: silent() })];
  expect(totalsOf(snapshotOf({ members }), NOW_MS)).toMatchObject({ load: { of: 1 }, memory: { of: 1 } });
});

it('no total counts more members than the cluster has', async () => {
  await fc.assert(
    fc.property(snapshots, (snapshot) => {
      for (const total of Object.values(totalsOf(snapshot, NOW_MS))) {
        if (total === null) continue;
        expect(total.of).toBeGreaterThan(0);
        expect(total.of).toBeLessThanOrEqual(snapshot.members.length);
      }
    }),
  );
});
