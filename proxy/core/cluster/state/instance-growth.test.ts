import { expect, it } from 'vitest';
import { GIB, member, vitals } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { trackGrowth } from './instance-growth.ts';

const HOST: ProblemSubject = { kind: 'member', name: 'h1', member: 'h1' };
const POOL: ProblemSubject = { kind: 'pool', name: 'data', member: 'h1' };

/** The returned function takes the GiB of each instance. `old` is stopped, and `other` is in another pool. */
function observer(subject: ProblemSubject) {
  let [readings, listed]: [InstanceUsage[], MonitoredInstance[]] = [[], []];
  const growth = trackGrowth({
    listed: () => listed,
    usage: {
      readings: () => readings.filter(({ name }) => name !== 'old'),
      stopped: () => readings.filter(({ name }) => name === 'old'),
      counters: (_member, atMs) => ({ atMs, sinceMs: 0, counters: new Map(), hasAllProjects: true }),
    },
  });
  const memory = { totalBytes: 64 * GIB, usedBytes: 63 * GIB, freeBytes: null };
  const fullestPool = { name: 'data', totalBytes: 100 * GIB, usedBytes: 98 * GIB };
  const members = [member('h1', { vitals: vitals({ memory, fullestPool }) })];
  return (nowMs: number, gib: Record<string, number | null>) => {
    readings = Object.entries(gib).map(([name, each]) => ({
      project: 'default',
      name,
      member: 'h1',
      observedAtMs: nowMs,
      cpuCores: null,
      memoryTotalBytes: null,
      memoryBytes: each === null || name === 'old' ? null : each * GIB,
      ...(each !== null && { sizeBytes: each * GIB }),
    }));
    listed = Object.keys(gib).map(
      (name) =>
        // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- only these fields are read
        ({
          project: 'default',
          name,
          location: 'h1',
          status: name === 'old' ? 'Stopped' : 'Running',
          placement: { rootPool: name === 'other' ? 'fast' : 'data' },
        }) as MonitoredInstance,
    );
    const { instances = [] } = growth(members, nowMs)(subject) ?? {};
    return Object.fromEntries(instances.map((each) => [each.name, (each.growth ?? NaN) / GIB]));
  };
}

it('counts all of a new instance as growth, but not a size that was read late', () => {
  const observe = observer(POOL);
  observe(0, { db: 10, old: null, other: 1 });
  expect(observe(MINUTE_MS, { db: 30, old: 50, other: 9, added: 5 })).toEqual({ db: 20, old: 0, added: 5 });
});

it('forgets the growth of memory after two hours', () => {
  const observe = observer(HOST);
  observe(0, { db: 10, old: 50 });
  expect(observe(HOUR_MS, { db: 30, old: 50 })).toEqual({ db: 20 });
  expect(observe(2 * HOUR_MS, { db: 30, old: 50 })).toEqual({ db: 0 });
});
