import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Member, PoolTotal } from '~wire/snapshot.ts';
import { snapshots } from '~domain/testing/arbitraries.ts';
import {
  GIB,
  NOW_MS,
  SECOND,
  offline,
  online,
  ring,
  silent,
  snapshotOf,
  vitals,
} from '~domain/testing/snapshots.ts';
import { totalsOf } from './totals.ts';
import type { MemberMetrics } from '~wire/member-metrics.ts';

const having = (name: string, differs: Partial<MemberMetrics> = {}): Member =>
  online(name, undefined, { vitals: vitals(differs) });
const old = NOW_MS - 31 * SECOND;
const pool = (name: string, remote: boolean | null, usedGib: number): PoolTotal => ({
  name,
  driver: null,
  remote,
  usedBytes: usedGib * GIB,
  totalBytes: 1000 * GIB,
  members: 2,
});

describe('cluster totals', () => {
  it('sum the metrics of all members', () => {
    const members = [having('node-1'), having('node-2', { load: [2.5, 1, 1] })];
    const totals = totalsOf(snapshotOf({ members, pools: [pool('local', false, 400)] }), NOW_MS);
    expect(totals).toEqual({
      members: 2,
      cpu: { threads: 16, of: 2 },
      load: { load: 3, threads: 16, of: 2 },
      memory: { usedBytes: 32 * GIB, totalBytes: 128 * GIB, of: 2 },
      storage: { usedBytes: 400 * GIB, totalBytes: 1000 * GIB, of: 2 },
      instances: { running: 6, error: 0, unknown: 0, total: 8, of: 2 },
    });
  });

  it('exclude stale metrics and count the members included', () => {
    const away = offline('node-3', undefined, {
      vitals: vitals({ stateAtMs: old, resourcesAtMs: old, poolsAtMs: old, instances: null }),
    });
    const totals = totalsOf(snapshotOf({ members: [having('node-1'), away] }), NOW_MS);
    expect(totals).toMatchObject({
      members: 2,
      cpu: { threads: 16, of: 2 },
      load: { load: 0.5, threads: 8, of: 1 },
      memory: { usedBytes: 16 * GIB, of: 1 },
      instances: { total: 4, of: 1 },
    });
  });

  it('are null, not zero, if no member has data', () => {
    const silence = totalsOf(snapshotOf(), NOW_MS);
    expect(silence).toMatchObject({
      cpu: null,
      load: null,
      memory: null,
      storage: null,
      instances: null,
    });
    const unread = { rings: { instances: ring(31 * SECOND) } };
    expect(totalsOf(snapshotOf({ members: [having('node-1')], ...unread }), NOW_MS).instances).toBeNull();
    const free = having('node-1', { memory: { totalBytes: GIB, usedBytes: null, freeBytes: 1 } });
    expect(totalsOf(snapshotOf({ members: [free] }), NOW_MS).memory).toBeNull();
  });
});

it('excludes the recent load and memory of an unreachable member', () => {
  const members = [having('node-1'), online('node-2', undefined, { vitals: vitals(), probe: silent() })];
  expect(totalsOf(snapshotOf({ members }), NOW_MS)).toMatchObject({ load: { of: 1 }, memory: { of: 1 } });
});

it('no total counts more members than the cluster has', () => {
  fc.assert(
    fc.property(snapshots, (snapshot) => {
      const { members, load, memory, storage, instances } = totalsOf(snapshot, NOW_MS);
      for (const total of [load, memory, storage, instances]) {
        if (total === null) continue;
        expect(total.of).toBeGreaterThan(0);
        expect(total.of).toBeLessThanOrEqual(members);
      }
    }),
  );
});
