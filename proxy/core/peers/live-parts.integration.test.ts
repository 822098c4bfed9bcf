import { pino } from 'pino';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Sim, startSim } from '#sim/sim.ts';
import { clusterOf } from '#testing/service.ts';
import type { ManagedCluster } from '../cluster/cluster.ts';
import { type ManagedClusters, openClusters } from '../cluster/clusters.ts';
import type { HistoryStore } from '../history/store.ts';
import { openMemory } from '../history/testing/memory-store.ts';
import { valueOf } from '../history/testing/store-suite.ts';
import { NO_ADDRESSES } from '../lxd/endpoints.ts';
import { err, ok } from '../util/result.ts';
import type { IncidentSummary } from '../wire/incident.ts';
import type { LivePart, PeerDatabase } from './database.ts';
import { type LiveParts, createLiveParts } from './live-parts.ts';

const patience = { timeout: 60_000, interval: 20 };

let sim: Sim;
let store: HistoryStore;
let rows: Map<string, LivePart>;
let open: { clusters: ManagedClusters; parts: LiveParts }[];
beforeEach(async () => {
  sim = await startSim({ members: 3, speed: 10, instances: 6 });
  store = openMemory();
  [rows, open] = [new Map(), []];
});
afterEach(async () => {
  for (const { clusters } of open) {
    await clusters.stop();
    await clusters.close();
  }
  await store.close();
  await sim.close();
});

let lastNumber = 0;
/** An in-memory equivalent of the database table. */
const database: Pick<PeerDatabase, 'write' | 'read'> = {
  async write(_run, parts, anew) {
    if (anew) rows.clear();
    for (const part of parts) rows.set(`${part.cluster} ${part.part}`, { ...part, number: ++lastNumber });
    return ok(undefined);
  },
  async read(after) {
    return ok(
      [...rows.values()].filter(({ number }) => number > after).toSorted((a, b) => a.number - b.number),
    );
  },
};

async function start(by: HistoryStore = store) {
  const clusters = await openClusters([clusterOf(sim, 'prod', sim.admin)], {
    store: by,
    log: pino({ level: 'silent' }),
    now: Date.now,
    run: 'none',
    lastChangeId: 0,
    addresses: { load: async () => NO_ADDRESSES, save: async () => {} },
    rollCallIntervalMs: 200,
    probeIntervalMs: 200,
    random: () => 0.5,
  });
  const strange: boolean[] = [];
  const onVersionMismatch = (isSo: boolean): void => void strange.push(isSo);
  const parts = createLiveParts({ clusters, database, onVersionMismatch });
  const one = { clusters, parts, strange };
  open.push(one);
  return one;
}
const clusterIn = ({ clusters }: { clusters: ManagedClusters }) => {
  const cluster = clusters.get('prod');
  if (cluster === undefined) throw new Error('prod is not served');
  return cluster;
};

it('a follower mirrors the leader without polling, and takes over when it stops', async () => {
  const [first, second] = [await start(), await start()];
  first.parts.lead('run-1');
  await first.clusters.takeOver('run-1', true);
  second.clusters.follow();
  second.parts.follow();
  const exchange = async (): Promise<void> => {
    await first.parts.write();
    await second.parts.read();
  };
  const [leader, follower] = [clusterIn(first), clusterIn(second)];
  await expect
    .poll(async () => {
      await exchange();
      const { members } = follower.view().snapshot;
      return [members.map(({ probe }) => probe.state), follower.members.allInstances().value?.length];
    }, patience)
    .toEqual([['answering', 'answering', 'answering'], 6]);
  await exchange();
  const { seq: _theirs, ...shown } = follower.view();
  expect(leader.view()).toMatchObject({ changes: shown.changes, events: shown.events });
  expect(follower.members.detail('node-1')?.server.value).toEqual(
    leader.members.detail('node-1')?.server.value,
  );
  expect([...follower.requests().values()]).toEqual([]);

  await sim.control.setDescription('node-2', 'seen by the first');
  const described = (cluster: typeof leader) =>
    cluster.view().changes.filter(({ kind }) => kind === 'description');
  await expect
    .poll(async () => {
      await exchange();
      return described(follower).map(({ after }) => after);
    }, patience)
    .toEqual(['seen by the first']);

  first.clusters.follow();
  await sim.control.setDescription('node-2', 'seen by the second');
  second.parts.lead('run-2');
  const before = follower.view();
  await second.clusters.takeOver('run-2', true);
  // The takeover is invisible to clients.
  expect(follower.view().snapshot.members).toEqual(before.snapshot.members);
  const told = ['seen by the second', 'seen by the first'];
  await expect.poll(() => described(follower).map(({ after }) => after), patience).toEqual(told);
  const range = { cluster: 'prod', fromMs: 0, toMs: Number.MAX_SAFE_INTEGER, limit: 100 };
  await expect
    .poll(async () => {
      const { items } = valueOf(await store.changes({ ...range, kinds: ['description'] }));
      return items.map(({ after }) => after);
    }, patience)
    .toEqual(told);
});

it('a follower polls while the leader runs another version', async () => {
  const [first, second] = [await start(), await start()];
  first.parts.lead('run-1');
  await first.clusters.takeOver('run-1', true);
  second.clusters.follow();
  second.parts.follow();
  const follower = clusterIn(second);
  const asked = () => [...follower.requests().values()].reduce((sum, count) => sum + count, 0);
  const membersShown = () => follower.view().snapshot.members.length;
  await expect
    .poll(async () => {
      await first.parts.write();
      await second.parts.read();
      return membersShown();
    }, patience)
    .toBe(3);

  expect([second.strange, asked()]).toEqual([[], 0]);

  const ofAnotherVersion = [...rows.values()].map((row) => ({
    ...row,
    body: JSON.stringify({ ...JSON.parse(row.body), version: '99.0.0' }),
  }));
  valueOf(await database.write('run-1', ofAnotherVersion, false));
  await second.parts.read();
  expect(second.strange).toEqual([true]);
  await sim.control.setDescription('node-2', 'seen by the second itself');
  await expect
    .poll(() => follower.view().snapshot.members.map(({ description }) => description), patience)
    .toContain('seen by the second itself');
  expect(asked()).toBeGreaterThan(0);

  // The leader now runs the same version.
  first.parts.lead('run-2');
  await first.parts.write();
  await second.parts.read();
  expect(second.strange).toEqual([true, false]);
  const seenByFirst = async (description: string): Promise<void> => {
    await sim.control.setDescription('node-2', description);
    await expect
      .poll(async () => {
        await first.parts.write();
        await second.parts.read();
        return follower.view().snapshot.members.map((member) => member.description);
      }, patience)
      .toContain(description);
  };
  await seenByFirst('seen by the first again');
  const before = asked();
  await seenByFirst('and once more');
  expect(asked()).toBe(before);
});

it.each([
  { title: 'before it has read the record', fails: false },
  { title: 'while the record can not be read', fails: true },
])('a new leader shows and records changes that happen $title', async ({ fails }) => {
  const first = await start();
  await first.clusters.takeOver('run-1', true);
  const recorded = async (): Promise<(string | null)[]> => {
    const range = { cluster: 'prod', fromMs: 0, toMs: Number.MAX_SAFE_INTEGER, limit: 100 };
    return valueOf(await store.changes({ ...range, kinds: ['description'] })).items.map(({ after }) => after);
  };
  await expect.poll(() => clusterIn(first).view().snapshot.members.length, patience).toBe(3);
  await sim.control.setDescription('node-2', 'seen by the first');
  await expect.poll(recorded, patience).toEqual(['seen by the first']);
  first.clusters.follow();

  let isTakingOver = false;
  const read = Promise.withResolvers<void>();
  const second = await start({
    ...store,
    async last(cluster) {
      if (isTakingOver && fails) return err({ kind: 'failed', message: 'connection refused' });
      if (isTakingOver) await read.promise;
      return store.last(cluster);
    },
  });
  isTakingOver = true;
  const done = second.clusters.takeOver('run-2', true);
  await sim.control.setDescription('node-2', 'not read yet');
  await expect
    .poll(
      () =>
        clusterIn(second)
          .view()
          .snapshot.members.map(({ description }) => description),
      patience,
    )
    .toContain('not read yet');
  isTakingOver = false;
  read.resolve();
  await done;
  await expect.poll(recorded, patience).toEqual(['not read yet', 'seen by the first']);
});

const INCIDENT: IncidentSummary = {
  id: 'incident-1',
  cluster: 'prod',
  title: 'node-3 is offline',
  severity: 'critical',
  currentSeverity: 'critical',
  startedAtMs: 0,
  endedAtMs: null,
  acknowledgment: null,
};

it.each<[string, (cluster: ManagedCluster) => void]>([
  ['an incident is shown', (cluster) => cluster.showIncident(INCIDENT)],
  ['actions are shown', (cluster) => cluster.showActions([])],
  ['the clock jumps', (cluster) => cluster.onClockJump(1)],
])('does not record the outdated shared view if %s during a takeover', async (_title, interrupt) => {
  const [first, second] = [await start(), await start()];
  const range = { cluster: 'prod', fromMs: 0, toMs: Number.MAX_SAFE_INTEGER, limit: 100 };
  const changes = async () => valueOf(await store.changes({ ...range, kinds: ['description'] })).items;
  const recorded = async () => (await changes()).map(({ after }) => after);
  first.parts.lead('run-1');
  await first.clusters.takeOver('run-1', true);
  second.clusters.follow();
  await expect.poll(() => clusterIn(first).view().snapshot.members.length, patience).toBe(3);
  await first.parts.write();
  await second.parts.read();
  await sim.control.setDescription('node-2', 'recorded but not shared');
  await expect.poll(recorded, patience).toEqual(['recorded but not shared']);
  first.clusters.follow();

  await second.clusters.takeOver('run-2', true);
  for (const cluster of second.clusters.all()) interrupt(cluster);
  await sim.control.setDescription('node-2', 'after the takeover');
  await expect.poll(recorded, patience).toContain('after the takeover');
  expect(await changes()).toMatchObject([
    { before: 'recorded but not shared', after: 'after the takeover' },
    { after: 'recorded but not shared' },
  ]);
});
