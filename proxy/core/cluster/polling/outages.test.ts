/** Polling of servers that are down, hang or return invalid data. */

import { describe, expect, it } from 'vitest';
import { CLOSED_ORIGIN } from '#core/lxd/testing/servers.ts';
import type { ClusterSnapshot, FailureKind, PartState, Probe } from '#core/wire/snapshot.ts';
import { type Watching, startCluster } from '#testing/watch.ts';

const NODES = ['node-1', 'node-2', 'node-3'];
const INTERVAL_MS = 2000;

const listFailures = (snapshots: readonly ClusterSnapshot[]): FailureKind[] =>
  snapshots.flatMap(({ parts }) => parts.members.failure?.kind ?? []);

/** Starts polling a healthy three-member cluster. */
async function begin() {
  const cluster = await startCluster();
  const watching = cluster.watch({ intervalMs: INTERVAL_MS });
  await watching.settled();
  return {
    ...cluster,
    watching,
    list: (): PartState => watching.latest().parts.members,
    probeOf: (name: string): Probe => watching.member(name).probe,
    everyone: (act: (name: string) => Promise<void>): Promise<void[]> => Promise.all(NODES.map(act)),
  };
}

describe('a follower', () => {
  it('is unreachable within 5 s when frozen, while list polling continues', async () => {
    const { sim, until, watching, probeOf } = await begin();
    await sim.control.freeze('node-3');
    await until(() => expect(probeOf('node-3').state).toBe('silent'), 5000);
    expect(probeOf('node-3')).toMatchObject({ failure: { kind: 'timeout' }, since: { witnessed: true } });
    expect(listFailures(watching.snapshots)).toEqual([]);
    await sim.control.thaw('node-3');
    await until(() => expect(probeOf('node-3').state).toBe('answering'), 5000);
  });

  it('refuses connections at once when stopped, while LXD still reports Online', async () => {
    const { sim, until, watching, list, probeOf } = await begin();
    await sim.control.stop('node-2');
    await until(() => expect(probeOf('node-2').state).toBe('silent'), 1.5 * INTERVAL_MS);
    expect(probeOf('node-2').failure?.kind).toBe('refused');
    // The change is published after one more list request, which returns immediately.
    const first = watching.snapshots.find(({ members }) => members[1]?.probe.state === 'silent');
    expect(first?.observedAtMs).toBeLessThanOrEqual(probeOf('node-2').since.atMs + 600);
    expect(watching.member('node-2').status).toBe('Online');
    expect(list().status).toBe('ok');
    await until(() => expect(watching.member('node-2').status).toBe('Offline'), 40_000);
  });
});

it('survives losing the only configured address after discovering others', async () => {
  const { clock, sim, urlOf, watch, until } = await startCluster();
  // One dead endpoint is harmless if another one responds.
  const watching = watch({ endpoints: [CLOSED_ORIGIN, urlOf(2)] });
  await watching.settled();
  await sim.control.kill('node-2');
  const goneAtMs = clock.nowMs();
  await until(
    () => expect(watching.latest().parts.members.observedAtMs).toBeGreaterThan(goneAtMs + INTERVAL_MS),
    10_000,
  );
  expect(watching.latest().parts.members.status).toBe('ok');
  expect(watching.latest().cluster.answeringMember).not.toBe('node-2');
});

describe('an invalid response', () => {
  it.each(['not-json', 'wrong-shape', 'html-502', 'wrong-length', 'reset'] as const)(
    'from one member (%s) falls back to another member',
    async (kind) => {
      const { sim, until, watching, probeOf } = await begin();
      const { answeringMember } = watching.latest().cluster;
      await sim.control.garbage(answeringMember ?? '', kind);
      await until(() => {
        expect(watching.latest().cluster.answeringMember).not.toBe(answeringMember);
        expect(probeOf(answeringMember ?? '').state).not.toBe('answering');
      }, 5000);
      expect(listFailures(watching.snapshots)).toEqual([]);
    },
  );

  it("from all members fails with a reason and keeps the last good data's timestamp", async () => {
    const { sim, until, pass, during, watching, list, everyone } = await begin();
    await everyone((name) => sim.control.garbage(name, 'wrong-shape'));
    await until(() => expect(list().failure?.kind).toBe('garbage'), 5000);
    const failing = list();
    expect(failing.failure?.message).toMatch(/^GET \/1\.0.*metadata/);
    const seen = watching.snapshots.length;
    await pass(10_000);
    expect(watching.snapshots.length).toBeGreaterThan(seen + 1);
    expect(list()).toMatchObject({
      status: 'failed',
      observedAtMs: failing.observedAtMs,
      failingSinceMs: failing.failingSinceMs,
    });
    expect(watching.latest().members).toHaveLength(3);
    expect(watching.latest().parts.groups.observedAtMs).toBeLessThan(failing.failingSinceMs ?? 0);
    await during(sim.control.mend());
    await watching.settled();
    expect(list()).toMatchObject({ failure: null, failingSinceMs: null });
  });
});

/** The longest gap between two snapshots after `fromMs`. */
function longestPauseMs({ snapshots }: Watching, fromMs: number): number {
  const timesMs = snapshots.map(({ observedAtMs }) => observedAtMs).filter((atMs) => atMs >= fromMs);
  return Math.max(...timesMs.map((atMs, index) => atMs - (timesMs[index - 1] ?? fromMs)));
}

it('a hung cluster keeps publishing snapshots and does not delay another cluster', async () => {
  const { time, clock, sim, until, pass, watching, everyone } = await begin();
  const second = await startCluster({ time });
  const other = second.watch({ intervalMs: INTERVAL_MS });
  await other.settled();

  await everyone((name) => sim.control.freeze(name));
  const frozenAtMs = clock.nowMs();
  await until(
    () => expect(watching.latest().members.map(({ probe }) => probe.state)).toEqual(Array(3).fill('silent')),
    5000,
  );
  // A poll without a result is published on the next tick.
  expect(longestPauseMs(watching, frozenAtMs)).toBeLessThan(2.1 * INTERVAL_MS);
  await pass(20_000);
  expect(longestPauseMs(other, frozenAtMs)).toBeLessThan(1.1 * INTERVAL_MS);
  expect(listFailures(other.snapshots)).toEqual([]);

  await everyone((name) => sim.control.thaw(name));
  await watching.settled();
});

it('backs off from an unreachable cluster and resumes the normal interval', async () => {
  const { sim, urlOf, until, pass, during, clock, watching, list, everyone } = await begin();
  await everyone((name) => sim.control.kill(name));
  await until(() => expect(list().failure?.kind).toBe('refused'), 5000);
  await pass(60_000);
  const askedAtMs = watching.asked.flatMap(({ origin, atMs }) => (origin === urlOf(1) ? atMs : []));
  const pausesMs = askedAtMs.map((atMs, index) => atMs - (askedAtMs[index - 1] ?? atMs));
  expect(Math.max(...pausesMs)).toBeGreaterThan(1.4 * INTERVAL_MS);

  await during(everyone((name) => sim.control.start(name)));
  await watching.settled();
  const backAtMs = clock.nowMs();
  await pass(5 * INTERVAL_MS);
  expect(longestPauseMs(watching, backAtMs)).toBeLessThan(1.1 * INTERVAL_MS);
  expect(list().observedAtMs).toBeGreaterThan(backAtMs + 3 * INTERVAL_MS);
});
