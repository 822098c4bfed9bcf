import { expect, it } from 'vitest';
import { GIB, instance, member, vitals } from '#core/domain/testing/snapshots.ts';
import { HOUR_MS, MINUTE_MS } from '#core/domain/time.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import { trackGrowth } from './instance-growth.ts';

const HOST: ProblemSubject = { kind: 'member', name: 'h1', member: 'h1' };
const POOL: ProblemSubject = { kind: 'pool', name: 'data', member: 'h1' };

type Details = Record<string, Partial<MonitoredInstance>>;

/** The returned function takes the GiB of each instance. `old` is stopped, and `other` is in another pool. */
function observer(subject: ProblemSubject) {
  let [readings, listed]: [InstanceUsage[], MonitoredInstance[]] = [[], []];
  const on = (names: readonly string[]) => readings.filter((each) => names.includes(each.member));
  const growth = trackGrowth({
    listed: () => listed,
    usage: {
      readings: (names) => on(names).filter(({ name }) => name !== 'old'),
      stopped: (names) => on(names).filter(({ name }) => name === 'old'),
      // h2 fails after its first reading.
      counters: (name, atMs) =>
        name === 'h2' && atMs > 0
          ? undefined
          : { atMs, sinceMs: 0, counters: new Map(), hasAllProjects: true },
    },
  });
  const memory = { totalBytes: 64 * GIB, usedBytes: 63 * GIB, freeBytes: null };
  const fullestPool = { name: 'data', totalBytes: 100 * GIB, usedBytes: 98 * GIB };
  const members = ['h1', 'h2'].map((name) => member(name, { vitals: vitals({ memory, fullestPool }) }));
  return (nowMs: number, gib: Record<string, number | null>, details: Details = {}) => {
    readings = Object.entries(gib).map(([name, each]) => ({
      project: 'default',
      name,
      member: details[name]?.location ?? 'h1',
      observedAtMs: nowMs,
      cpuCores: null,
      memoryTotalBytes: null,
      memoryBytes: each === null || name === 'old' ? null : each * GIB,
      ...(each !== null && { sizeBytes: each * GIB }),
    }));
    listed = Object.keys(gib).map((name) => ({
      ...instance(name, 'h1', {
        status: name === 'old' ? 'Stopped' : 'Running',
        createdAtMs: 0,
        lastUsedAtMs: 0,
      }),
      placement: { rootPool: name === 'other' ? 'fast' : 'data' },
      ...details[name],
    }));
    const { instances = [], unmeasured = [] } = growth(members, nowMs)(subject) ?? {};
    return {
      ...Object.fromEntries(instances.map((each) => [each.name, (each.growth ?? NaN) / GIB])),
      ...(unmeasured.length > 0 && { unmeasured }),
    };
  };
}

it('counts all of a new instance as growth, but not a size that was read late', () => {
  const observe = observer(POOL);
  observe(0, { db: 10, old: null, other: 1 });
  expect(observe(MINUTE_MS, { db: 30, old: 50, other: 9, added: 5 }, { added: { createdAtMs: 1 } })).toEqual({
    db: 20,
    old: 0,
    added: 5,
  });
});

it('forgets the growth of memory after two hours', () => {
  const observe = observer(HOST);
  observe(0, { db: 10, old: 50 });
  expect(observe(HOUR_MS, { db: 30, old: 50 })).toEqual({ db: 20 });
  expect(observe(2 * HOUR_MS, { db: 30, old: 50 })).toEqual({ db: 0 });
});

it.each([HOST, POOL])('follows a rename in a $kind', (subject) => {
  const observe = observer(subject);
  observe(0, { a: 200, b: 100 }, { a: { uuid: 'u' } });
  const details = {
    a2: { uuid: 'u', lastUsedAtMs: 1 },
    b2: { formerly: { project: 'default', name: 'b', atMs: 1 }, lastUsedAtMs: 1 },
    a: { uuid: 'new', createdAtMs: 1, lastUsedAtMs: 1 },
  };
  expect(observe(MINUTE_MS, { a2: 200, b2: 101, a: 7 }, details)).toEqual({ a2: 0, b2: 1, a: 7 });
});

it.each([
  [{ ...POOL, member: null }, 1],
  [POOL, 201],
  [HOST, 201],
])('counts an instance from a failed member in %o as %d GiB of growth', (subject, db) => {
  const observe = observer(subject);
  observe(0, { db: 200 }, { db: { location: 'h2' } });
  expect(observe(MINUTE_MS, { db: 201 })).toEqual({ db });
});

it.each([HOST, POOL])(
  'does not know the growth of an instance that was only listed late in a $kind',
  (subject) => {
    const observe = observer(subject);
    observe(0, {});
    expect(observe(MINUTE_MS, { db: 200, vm: null })).toEqual({ db: NaN, unmeasured: ['vm'] });
  },
);
