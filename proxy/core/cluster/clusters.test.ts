import { pino } from 'pino';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Sim, startSim } from '#sim/sim.ts';
import type { ClusterConfig } from '../config/config.ts';
import type { HistoryStore } from '../history/store.ts';
import { openMemory } from '../history/testing/memory-store.ts';
import { NO_ADDRESSES } from '../lxd/endpoints.ts';
import { openClusters, type ManagedClusters } from './clusters.ts';

let sims: Sim[];
let store: HistoryStore;
let clusters: ManagedClusters;
let logged: { msg: string }[];

beforeEach(async () => {
  [sims, logged] = [[], []];
  store = openMemory();
  const log = pino({ base: null }, { write: (line: string) => void logged.push(JSON.parse(line)) });
  clusters = await openClusters([await simulated('prod')], {
    store,
    log,
    now: Date.now,
    run: 'run-1',
    lastChangeId: 0,
    addresses: { load: async () => NO_ADDRESSES, save: async () => {} },
    rollCallIntervalMs: 200,
    probeIntervalMs: 200,
    random: () => 0.5,
  });
  clusters.start();
});
afterEach(async () => {
  await clusters.stop();
  await clusters.close();
  await store.close();
  await Promise.all(sims.map((sim) => sim.close()));
});

async function simulated(key: string, members = 1): Promise<ClusterConfig> {
  const sim = await startSim({ members, speed: 10 });
  sims.push(sim);
  return {
    key,
    name: key,
    endpoints: sim.endpoints,
    clientCertPem: sim.restricted.certPem,
    clientKeyPem: sim.restricted.keyPem,
    serverFingerprint: sim.serverFingerprint,
    clientCertNotAfterMs: Date.now() + 86_400_000,
    files: null,
    from: 'file',
    serverCertNotAfterMs: null,
  };
}
const configOf = (key: string): ClusterConfig => {
  const found = clusters.all().find((each) => each.key === key);
  if (found === undefined) throw new Error(`${key} is not served`);
  return found.config();
};
const membersOf = (key: string) => () => clusters.get(key)?.view().snapshot.members.length;
const patience = { timeout: 60_000, interval: 20 };

it('serves and polls a newly configured cluster, in configuration order', async () => {
  const lab = await simulated('lab', 2);
  await clusters.reconfigure([lab, configOf('prod')]);
  expect(clusters.keys()).toEqual(['lab', 'prod']);
  await expect.poll(membersOf('lab'), patience).toBe(2);
});

it('stops serving a removed cluster but keeps its history', async () => {
  await expect.poll(membersOf('prod'), patience).toBe(1);
  const descriptions = async () => {
    const found = await store.changes({
      cluster: 'prod',
      fromMs: 0,
      toMs: Number.MAX_SAFE_INTEGER,
      limit: 500,
    });
    return (
      found.ok && found.value.items.filter(({ kind }) => kind === 'description').map(({ after }) => after)
    );
  };
  await sims[0]?.control.setDescription('node-1', 'to be kept');
  await expect.poll(descriptions, patience).toEqual(['to be kept']);
  await clusters.reconfigure([await simulated('lab')]);
  expect(clusters.keys()).toEqual(['lab']);
  expect(await descriptions()).toEqual(['to be kept']);
});

it('polls a cluster at its new addresses', async () => {
  await expect.poll(membersOf('prod'), patience).toBe(1);
  await clusters.reconfigure([await simulated('prod', 3)]);
  await expect.poll(membersOf('prod'), patience).toBe(3);
});

it('updates labels without reconnecting', async () => {
  await expect.poll(membersOf('prod'), patience).toBe(1);
  const served = clusters.get('prod');
  const unlabelled = configOf('prod');
  await clusters.reconfigure([{ ...unlabelled, labels: { site: 'vienna' } }]);
  expect(served?.labels()).toEqual({ site: 'vienna' });
  await clusters.reconfigure([unlabelled]);
  expect(served?.labels()).toBeUndefined();
  expect(clusters.get('prod')).toBe(served);
  expect(logged).toEqual([]);
});

it('contacts a member at its newly configured address', async () => {
  const probed = () => clusters.get('prod')?.view().snapshot.members[0]?.probe;
  await expect.poll(() => probed()?.state, patience).toBe('answering');
  expect(probed()).not.toHaveProperty('url');
  const before = configOf('prod');
  const elsewhere = before.endpoints[0]?.replace('127.0.0.1', 'localhost') ?? '';
  await clusters.reconfigure([{ ...before, members: { 'node-1': elsewhere } }]);
  await expect.poll(probed, patience).toMatchObject({ state: 'answering', url: elsewhere });
  await clusters.reconfigure([before]);
  await expect.poll(probed, patience).not.toHaveProperty('url');
  expect(probed()?.state).toBe('answering');
});

it('lists a cluster throughout a change of its endpoints', async () => {
  await expect.poll(membersOf('prod'), patience).toBe(1);
  const before = configOf('prod');
  const listed: string[][] = [];
  const last = store.last.bind(store);
  store.last = (cluster) => (listed.push(clusters.keys()), last(cluster));
  await clusters.reconfigure([{ ...before, endpoints: [...before.endpoints, 'https://127.0.0.1:1'] }]);
  expect(new Set(listed.map(String))).toEqual(new Set(['prod']));
  expect(configOf('prod').endpoints).toHaveLength(2);
});

it('applies a new client certificate and pin, and logs both without secrets', async () => {
  const before = configOf('prod');
  const next = { ...(await simulated('prod')), endpoints: before.endpoints };
  await clusters.reconfigure([next]);
  expect(configOf('prod').clientCertPem).toBe(next.clientCertPem);
  expect(logged).toMatchObject([
    {
      msg: 'the configuration pins a different cluster certificate',
      before: before.serverFingerprint,
      after: next.serverFingerprint,
    },
    { msg: 'a new client certificate is in use' },
  ]);
  expect(JSON.stringify(logged)).not.toMatch(/PRIVATE KEY|BEGIN CERTIFICATE/);
});

it('applies a new name under the same key', async () => {
  await expect.poll(membersOf('prod'), patience).toBe(1);
  await clusters.reconfigure([{ ...configOf('prod'), name: 'Production' }]);
  const snapshot = () => clusters.get('prod')?.view().snapshot;
  await expect.poll(() => snapshot()?.parts.members.status, patience).toBe('ok');
  expect(snapshot()?.cluster).toMatchObject({ key: 'prod', name: 'Production' });
});

it.each<[string, (before: ClusterConfig) => ClusterConfig[][]]>([
  ['renamed', (before) => [[{ ...before, name: 'Production' }]]],
  ['given an endpoint', (before) => [[{ ...before, endpoints: [...before.endpoints, ...before.endpoints] }]]],
  ['removed and added again', (before) => [[], [before]]],
])('keeps recording a cluster that is %s', async (_, reloads) => {
  /** Reading the history writes a batch, so each call adds at least one. */
  const describeAs = async (text: string) => {
    await expect.poll(() => clusters.get('prod')?.view().snapshot.parts.members.status, patience).toBe('ok');
    await sims[0]?.control.setDescription('node-1', text);
    await expect
      .poll(() => clusters.get('prod')?.view().snapshot.members[0]?.description, patience)
      .toBe(text);
    const past = await clusters.get('prod')?.history.view(Date.now());
    return past?.ok && past.value.view.snapshot.members[0]?.description;
  };
  for (const text of ['one', 'two', 'three', 'four']) await describeAs(text);
  for (const next of reloads(configOf('prod'))) await clusters.reconfigure(next);
  expect(await describeAs('after')).toBe('after');
});
