/** Polling during leader elections and quorum loss, with the timings of real clusters. */

import { expect, it } from 'vitest';
import { allReportedOffline } from '#core/domain/conditions.ts';
import type { ClusterSnapshot, PartState } from '#core/wire/snapshot.ts';
import { startCluster } from '#testing/watch.ts';

const answers = ({ probe }: ClusterSnapshot['members'][number]): boolean => probe.state === 'answering';

/** Starts polling a healthy three-member cluster. */
async function begin() {
  const cluster = await startCluster();
  const watching = cluster.watch();
  await watching.settled();
  return { ...cluster, watching, list: (): PartState => watching.latest().parts.members };
}

it('a killed leader is replaced while probes continue', async () => {
  const { clock, sim, until, watching, list } = await begin();
  await sim.control.kill('node-1');
  const killedAtMs = clock.nowMs();
  await until(() => expect(answers(watching.member('node-1'))).toBe(false), 5000);
  await until(() => expect(list().status).toBe('failed'), 5000);
  await until(() => expect(watching.latest().leadership?.member).not.toBe('node-1'), 30_000);
  await until(() => expect(list().status).toBe('ok'), 10_000);

  const since = watching.snapshots.filter(({ observedAtMs }) => observedAtMs >= killedAtMs);
  // Probes of the other members continued throughout.
  expect(since.every(({ members }) => members.filter(answers).length >= 2)).toBe(true);
  expect(since.every(({ parts }) => parts.server.status === 'ok')).toBe(true);
  const pausesMs = since.map(
    ({ observedAtMs }, index) => observedAtMs - (since[index - 1]?.observedAtMs ?? killedAtMs),
  );
  expect(Math.max(...pausesMs)).toBeLessThan(2400);
  // Every list with all members Offline was rejected.
  const kinds = watching.snapshots.flatMap(({ parts }) => parts.members.failure?.kind ?? []);
  for (const kind of new Set(kinds)) expect(['blocked', 'stale-view', 'refused']).toContain(kind);
  expect(watching.snapshots.filter(({ members }) => allReportedOffline(members))).toEqual([]);
  expect(watching.latest().leadership).toMatchObject({ previous: 'node-1', since: { witnessed: true } });
  expect(watching.latest().cluster.answeringMember).not.toBe('node-1');
});

it('a transient all-Offline member list is not shown', async () => {
  const { sim, until, watching, list } = await begin();
  const { members } = watching.latest();
  await until(() => {
    // Each heartbeat round would end the stale view.
    void sim.control.staleView();
    expect(list().failure?.kind).toBe('stale-view');
  }, 6000);
  const failing = watching.latest();
  // A shorter lapse leaves the last valid list in place, and a longer one is reported before that list expires.
  const { failingSinceMs, observedAtMs } = failing.parts.members;
  expect(Number(failingSinceMs) - Number(observedAtMs)).toBeGreaterThan(5000);
  expect(Number(failingSinceMs) - Number(observedAtMs)).toBeLessThan(6000);
  expect(failing.members.map(({ status }) => status)).toEqual(members.map(({ status }) => status));
  expect(failing.parts.members.observedAtMs).toBeLessThanOrEqual(failing.parts.members.failingSinceMs ?? 0);
  await until(() => expect(list().status).toBe('ok'), 15_000);
  expect(watching.snapshots.filter((snapshot) => allReportedOffline(snapshot.members))).toEqual([]);
});

it('during quorum loss the server responds but the member list fails', async () => {
  const { sim, until, during, watching, list } = await begin();
  const before = list().observedAtMs ?? 0;
  const lost = await sim.control.loseQuorum();
  await until(() => expect(list().status).toBe('failed'), 5000);
  await until(() => expect(watching.latest().members.filter(answers)).toHaveLength(3 - lost.length), 5000);
  const { parts, members } = watching.latest();
  expect(parts.server.status).toBe('ok');
  expect(['blocked', 'lxd-error', 'refused']).toContain(parts.members.failure?.kind);
  expect(members).toHaveLength(3);
  expect(parts.members.observedAtMs).toBe(before);
  await until(() => expect(list().failure?.kind).toBe('lxd-error'), 30_000);

  await during(sim.control.mend());
  await until(() => expect(list().status).toBe('ok'), 30_000);
  await until(() => expect(watching.latest().members.map(answers)).toEqual([true, true, true]), 5000);
  expect(watching.snapshots.filter((snapshot) => allReportedOffline(snapshot.members))).toEqual([]);
});
