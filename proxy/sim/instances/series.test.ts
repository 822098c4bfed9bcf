import { describe, expect, it } from 'vitest';
import { createTestWorld, named } from '../testing/test-world.ts';
import type { VersionName } from '../versions.ts';
import { apiState } from './api-state.ts';
import type { NewInstance } from './instances.ts';
import { SERIES, seededSeries, seriesNames, seriesValue, withForced } from './series.ts';

const MINUTE_MS = 60_000;

function create(options: Partial<NewInstance> = {}, version: VersionName = 'lxd-6') {
  const context = createTestWorld(3, 1, 0, version);
  const stopped = context.instances.create({
    name: 'db-1',
    project: 'default',
    type: 'container',
    member: named(context.world, 'node-1'),
    pool: 'local',
    ...options,
  });
  const startMs = context.clock.nowMs();
  return {
    context,
    stopped,
    startMs,
    running: { ...stopped, status: 'Running', lastUsedAtMs: startMs } as const,
  };
}

describe('seeded series', () => {
  it.each(seriesNames.filter((name) => SERIES[name].kind === 'counter'))(
    '%s starts at 0 and never decreases',
    (name) => {
      const { running, startMs } = create();
      const totals = Array.from({ length: 2000 }, (_, index) =>
        seriesValue(running, 1, name, startMs + index * 7000),
      );
      expect(totals[0]).toBe(0);
      expect(totals).toEqual(totals.toSorted((a, b) => a - b));
    },
  );

  it('leaves most instances nearly idle, and makes a few busy', () => {
    const rates = Array.from({ length: 1000 }, (_, index) =>
      seededSeries({ project: 'default', name: `web-${index}` }, 1, 'sentBytesPerSecond')(0, MINUTE_MS),
    );
    expect(rates.filter((rate) => rate < 10_000).length).toBeGreaterThan(750);
    expect(rates.filter((rate) => rate > 1_000_000).length).toBeGreaterThan(5);
  });
});

describe('injected series', () => {
  it('continues a counter from its total, and restarts it with the instance', () => {
    const { running, startMs } = create();
    const atMs = startMs + MINUTE_MS;
    const forced = { ...running, forcedSeries: withForced(running, 1, { sentBytesPerSecond: 1000 }, atMs) };
    const total = seriesValue(running, 1, 'sentBytesPerSecond', atMs);
    expect(seriesValue(forced, 1, 'sentBytesPerSecond', atMs + 5000)).toBe(total + 5000);
    expect(seriesValue({ ...forced, lastUsedAtMs: atMs + 3000 }, 1, 'sentBytesPerSecond', atMs + 5000)).toBe(
      2000,
    );
  });

  it.each([
    ['container', 100],
    ['virtual-machine', 500],
  ] as const)('gives a %s with limits.processes=100 %i of 500 processes', (type, expected) => {
    const { running, startMs } = create({ type, config: { 'limits.processes': '100' } });
    const forced = { ...running, forcedSeries: withForced(running, 1, { processes: 500 }, startMs) };
    expect(seriesValue(forced, 1, 'processes', startMs)).toBe(expected);
  });
});

describe('the state', () => {
  it('has only lo without a NIC', () => {
    const { running, context } = create({ devices: { eth0: { type: 'none' } } });
    expect(Object.keys(apiState(running, context).network ?? {})).toEqual(['lo']);
  });

  it('has the size of a stopped instance, unless it is on dir', () => {
    const [remote, local, old] = [create({ pool: 'remote' }), create(), create({}, 'lxd-5.0')];
    expect(apiState(remote.stopped, remote.context).disk.root?.usage).toBeGreaterThan(0);
    expect(apiState(local.stopped, local.context).disk.root?.usage).toBe(0);
    expect(apiState({ ...local.stopped, diskUsage: 8192 }, local.context).disk.root?.usage).toBe(8192);
    expect(apiState(old.stopped, old.context).disk).toEqual({});
  });
});
