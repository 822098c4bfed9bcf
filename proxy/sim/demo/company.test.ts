import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type DemoSim, startDemo } from '../demo.ts';
import { hostOf } from '../hardware/host.ts';
import { hostMetrics } from '../hardware/metrics.ts';
import { type Instance, type Workload, isUp } from '../instances/instance.ts';
import { limitsOf } from '../instances/limits.ts';
import { cpuSeconds, memoryBytes } from '../instances/usage.ts';
import type { Cluster } from '../request.ts';
import { BACKUP_HOUR, startOfDay } from './schedules.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

const TUESDAY_MS = startOfDay(Date.UTC(2026, 0, 6, 11));
const SUNDAY_MS = TUESDAY_MS + 5 * DAY_MS;

let demo: DemoSim;
let cluster: Cluster;
let instances: readonly Instance[];

beforeAll(async () => {
  demo = await startDemo();
  await demo.script.suspend();
  cluster = demo.control.state();
  instances = cluster.instances.list();
});
afterAll(() => demo.close());

function workloadOf(name: string): Workload {
  const workload = instances.find((each) => each.name === name)?.workload;
  if (workload === undefined) throw new Error(`${name} has no workload`);
  return workload;
}

const coresAt = (name: string, dayMs: number, hour: number): number =>
  workloadOf(name).cpuCores(dayMs + hour * HOUR_MS, dayMs + (hour + 0.5) * HOUR_MS);

const coresByMinute = (name: string): number[] =>
  Array.from({ length: DAY_MS / MINUTE_MS }, (_, minute) =>
    workloadOf(name).cpuCores(TUESDAY_MS + minute * MINUTE_MS, TUESDAY_MS + (minute + 1) * MINUTE_MS),
  );

describe('the company', () => {
  test('describes each instance, and has stopped only two', () => {
    expect(new Set(instances.map(({ description }) => description)).size).toBe(instances.length);
    expect(instances.filter((each) => !isUp(each)).map(({ name }) => name)).toEqual(['erp-old', 'staging-1']);
  });

  test('has room on every member for the movable instances of any other, even at its busiest', () => {
    const { seed, world } = cluster;
    const needs = world
      .members()
      .map(({ id }) =>
        instances
          .filter(({ memberId, pool }) => memberId === id && pool === 'remote')
          .reduce((sum, each) => sum + (limitsOf(each, seed).memory ?? 0), 0),
      );
    for (const member of world.members()) {
      const available = Array.from({ length: 24 }, (_, hour) => {
        const metrics = hostMetrics(member, hostOf(member.id, seed), TUESDAY_MS + hour * HOUR_MS, 0);
        return metrics.ram - metrics.memoryInUse - metrics.memoryShared;
      });
      expect(Math.min(...available), member.name).toBeGreaterThan(Math.max(...needs));
    }
  });

  test('makes its changes as the user ops', async () => {
    const frames: unknown[] = [];
    const unsubscribe = cluster.events.subscribe(({ metadata }) => frames.push(metadata));
    await demo.control.setDescription('ash', 'Rack A1');
    unsubscribe();
    expect(frames).toMatchObject([{ requestor: { username: 'ops' } }]);
  });
});

describe('usage', () => {
  test('follows the working day', () => {
    const working = coresAt('erp-1', TUESDAY_MS, 10);
    expect(working).toBeGreaterThan(4 * coresAt('erp-1', TUESDAY_MS, 3));
    expect(working).toBeGreaterThan(3 * coresAt('erp-1', SUNDAY_MS, 10));
  });

  test('has a backup every night', () => {
    for (const dayMs of [TUESDAY_MS, SUNDAY_MS]) {
      expect(coresAt('backup-1', dayMs, BACKUP_HOUR)).toBeGreaterThan(2);
      expect(coresAt('backup-1', dayMs, 12)).toBeLessThan(0.1);
    }
  });

  test('has CI bursts', () => {
    const isBusy = coresByMinute('runner-1').map((cores) => cores > 4);
    expect(isBusy.filter((busy, minute) => busy && !isBusy[minute - 1]).length).toBeGreaterThan(5);
    expect(isBusy.filter(Boolean).length).toBeLessThan(isBusy.length / 4);
  });

  test('has one instance at its CPU limit, and none above it', () => {
    const atLimit = instances.filter((each) => {
      const [cores, limit] = [coresByMinute(each.name), limitsOf(each, cluster.seed).cpus ?? 0];
      expect(Math.max(...cores), each.name).toBeLessThan(limit + 1e-6);
      return Math.max(...cores) >= 0.95 * limit;
    });
    expect(atLimit.map(({ name }) => name)).toEqual(['render-1']);
  });

  test('has a log that fills a pool, but never to 90%', () => {
    const [pool, elm] = [cluster.pools.find('local'), cluster.world.find('elm')];
    if (!pool || !elm) throw new Error('elm has no pool local');
    const shareAfter = (days: number): number =>
      (cluster.pools.usedBytesAt?.(pool, elm, demo.startedAtMs + days * DAY_MS) ?? NaN) /
      cluster.pools.usage(pool, elm).space.total;
    expect(shareAfter(0) - shareAfter(-1)).toBeGreaterThan(0.01);
    expect(shareAfter(90)).toBeLessThan(0.9);
  });

  test('of a host is that of its instances, plus a little of its own', () => {
    const { seed, world } = cluster;
    const atMs = demo.startedAtMs + HOUR_MS;
    for (const member of world.members()) {
      const own = instances.filter((each) => each.memberId === member.id && isUp(each));
      const sum = (valueOf: (instance: Instance) => number): number =>
        own.reduce((all, each) => all + valueOf(each), 0);
      const { load, memoryInUse, memoryShared } = hostMetrics(member, hostOf(member.id, seed), atMs, 0);
      const seconds = sum((each) => cpuSeconds(each, seed, atMs) - cpuSeconds(each, seed, atMs - MINUTE_MS));
      expect(load[0] - seconds / 60).toBeCloseTo(0.08, 1);
      const ownBytes = memoryInUse + memoryShared - sum((each) => memoryBytes(each, seed, atMs));
      expect(ownBytes / 2 ** 30).toBeCloseTo(1.4, 2);
    }
  });
});
