import { describe, expect, it } from 'vitest';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Sim } from '#sim/sim.ts';
import { baselineOf, startCluster } from '#testing/polled-cluster.ts';
import { waitFor } from '#testing/wait-for.ts';
import { computeDowntime } from './downtime.ts';
import { type Observation, addUpDowntime } from './instance-downtime.ts';
import { takeInstanceReading } from './instances.ts';
import type { Turn } from './types.ts';

describe('addUpDowntime', () => {
  const up = (atMs: number, location: string, lastStart: string, wasAtRisk = true): Observation => ({
    kind: 'seen',
    atMs,
    isRunning: true,
    location,
    lastStart,
    wasAtRisk,
  });
  const down = (atMs: number): Observation => ({
    kind: 'seen',
    atMs,
    isRunning: false,
    location: 'a',
    lastStart: '1',
    wasAtRisk: true,
  });
  const event = (kind: 'stop' | 'start' | 'move', atMs: number, location = 'a'): Observation => ({
    kind,
    atMs,
    location,
  });

  it.each<[string, Observation[], number, number, boolean]>([
    [
      'a move with both events',
      [event('stop', 10), event('move', 12), event('start', 15, 'b'), up(20, 'b', '2')],
      1,
      5,
      true,
    ],
    ['a live migration', [event('move', 12), up(20, 'b', '2')], 0, 0, true],
    ['a missed stop', [event('start', 15, 'b'), up(20, 'b', '2')], 1, 15, false],
    ['a missed start', [event('stop', 10), up(20, 'b', '2')], 1, 10, false],
    [
      'a missed start between two stops',
      [event('stop', 10), event('stop', 50, 'b'), event('start', 55)],
      1,
      45,
      false,
    ],
    ['a missed return', [event('stop', 10), event('start', 15, 'b'), up(90, 'a', '')], 2, 80, false],
    ['two moves without events', [up(20, 'b', '2'), up(80, 'b', '2'), up(90, 'a', '')], 2, 30, false],
    ['a stop without events', [down(20), down(80), up(90, 'a', '')], 1, 90, false],
    ['an instance that is still down', [event('stop', 10), down(100)], 1, 90, true],
    ['the time between two turns', [up(50, 'a', '', false)], 0, 0, true],
  ])('handles %s', (_title, observations, interruptions, downtimeMs, isExact) => {
    expect(addUpDowntime([up(0, 'a', '1', false), ...observations], 100)).toMatchObject({
      interruptions,
      downtimeMs,
      isExact,
    });
  });
});

describe('computeDowntime', () => {
  async function takeTurn(sim: Sim, cluster: Cluster, member: string): Promise<Turn> {
    const baseline = await baselineOf(cluster, member);
    const startedAtMs = Date.now() - 1;
    await sim.control.evacuate(member);
    const readings = [
      await takeInstanceReading(cluster, baseline, Date.now),
      await takeInstanceReading(cluster, baseline, Date.now),
    ];
    await sim.control.restore(member);
    return {
      member,
      baseline,
      startedAtMs,
      sightings: readings.flatMap((each) => each ?? []),
      verifiedAtMs: Date.now() + 1,
    };
  }

  it.each([
    ['lxd-5.0', 'admin', true],
    ['incus-7', 'admin', true],
    ['incus-7', 'restricted', false],
  ] as const)('reports a turn on %s with the %s certificate', async (version, reader, isExact) => {
    const { sim, cluster } = await startCluster({ version, reader });
    await sim.control.createInstance({
      name: 'db',
      member: 'node-2',
      status: 'Running',
      config: { 'cluster.evacuate': 'stop' },
    });
    await sim.control.createInstance({
      name: 'idle',
      member: 'node-2',
      config: { 'cluster.evacuate': 'stop' },
    });
    const turn = await takeTurn(sim, cluster, 'node-2');
    const common = { member: 'node-2', location: 'node-2', status: 'Running', isExact };
    await waitFor(async () => {
      const report = await computeDowntime(cluster, [turn], Date.now(), Date.now);
      expect(report.toSorted((a, b) => a.name.localeCompare(b.name))).toMatchObject([
        { name: 'db', interruptions: 1, ...common },
        { name: 'web', interruptions: 2, ...common },
      ]);
      // The simulator moves an instance within a millisecond, so only a stop has a measurable duration.
      expect(report.find(({ name }) => name === 'db')?.downtimeMs).toBeGreaterThan(0);
      for (const { downtimeMs } of report) {
        expect(downtimeMs).toBeLessThanOrEqual((turn.verifiedAtMs ?? 0) - turn.startedAtMs);
      }
    });
  });

  it('reports no downtime figure for an instance that has not been observed since its turn started', async () => {
    const { cluster } = await startCluster();
    const turn = {
      member: 'node-2',
      baseline: await baselineOf(cluster, 'node-2'),
      startedAtMs: Date.now(),
      verifiedAtMs: null,
    };
    expect(await computeDowntime(cluster, [turn], null, Date.now)).toMatchObject([
      { name: 'web', downtimeMs: null, status: 'Unknown' },
    ]);
  });
});
