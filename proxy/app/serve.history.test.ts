import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pino } from 'pino';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openSqlite } from '../core/history/sqlite.ts';
import type { HistoryStore, StoreFailure } from '../core/history/store.ts';
import { err } from '../core/util/result.ts';
import { ClusterResponse } from '../core/wire/api.ts';
import { StatusHistory } from '../core/wire/series.ts';
import { type Sim, startSim } from '../sim/sim.ts';
import { clusterOf, startService } from '../testing/service.ts';
import type { Service } from './serve.ts';

let dataDir: string;
let sim: Sim;
let services: Service[] = [];
const logged: unknown[] = [];
beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), 'rollcall-history-'));
  sim = await startSim({ members: 3 });
});
afterEach(async () => {
  await Promise.all(services.map((service) => service.close()));
  await sim.close();
  await rm(dataDir, { recursive: true });
  [services, logged.length] = [[], 0];
});

type Run = { service: Service; store: HistoryStore };

async function start(wrap = (store: HistoryStore): HistoryStore => store): Promise<Run> {
  const opened = await openSqlite(join(dataDir, 'rollcall.db'));
  if (!opened.ok) throw new Error(opened.error.message);
  const store = wrap(opened.value);
  const service = await startService(
    {
      dataDir,
      clusters: [clusterOf(sim, 'prod', sim.restrictedWithProjects)],
      // Long enough that a busy machine does not skip a poll.
      rollCallIntervalMs: 2000,
      probeIntervalMs: 2000,
    },
    {
      log: pino({ level: 'info' }, { write: (line: string) => logged.push(JSON.parse(line)) }),
      openStore: async () => store,
    },
  );
  services.push(service);
  return { service, store };
}

const answerOf = async ({ service }: Run, at = ''): Promise<ClusterResponse> =>
  ClusterResponse.parse(await (await fetch(`${service.url}/api/clusters/prod${at}`)).json());
const thenOf = (run: Run, atMs: number): Promise<ClusterResponse> =>
  answerOf(run, `?at=${new Date(atMs).toISOString()}`);
/**
 * Whether the cluster is healthy and its event stream is connected, so that changes are detected immediately.
 */
async function isWell(run: Run): Promise<boolean> {
  const { verdict, snapshot } = await answerOf(run);
  return verdict.level === 'ok' && snapshot.rings.events.status !== 'pending';
}
const descriptionOf = ({ snapshot }: ClusterResponse, name: string): string | undefined =>
  snapshot.members.find(({ server_name }) => server_name === name)?.description;
/** Returns all stored changes, oldest first. */
async function recordedIn({ store }: Run) {
  const page = await store.changes({
    cluster: 'prod',
    fromMs: 0,
    toMs: Number.MAX_SAFE_INTEGER,
    limit: 1000,
  });
  if (!page.ok) throw new Error(page.error.message);
  return page.value.items.toReversed();
}
const kindsOf = async (run: Run): Promise<string[]> =>
  (await recordedIn(run)).map(({ kind, after }) => `${kind} ${after}`);
async function statusHistoryFor({ service }: Run): Promise<StatusHistory> {
  const fromMs = Date.now() - 3_600_000;
  const answer = await fetch(
    `${service.url}/api/clusters/prod/trails?from=${new Date(fromMs).toISOString()}&to=${new Date().toISOString()}`,
  );
  return StatusHistory.parse(await answer.json());
}

it('reports changes missed during a restart once, marked as such', async () => {
  const one = await start();
  await expect.poll(() => isWell(one)).toBe(true);
  await sim.control.setDescription('node-2', 'before');
  await expect.poll(() => kindsOf(one)).toContain('description before');
  const duringMs = (await answerOf(one)).snapshot.observedAtMs;
  await one.service.close();

  await sim.control.setDescription('node-2', 'meanwhile');
  const two = await start();
  await expect.poll(() => kindsOf(two)).toContain('description meanwhile');
  await expect.poll(() => isWell(two)).toBe(true);
  const changes = await recordedIn(two);
  expect(changes.filter(({ kind }) => kind === 'description')).toMatchObject([
    { before: '', after: 'before', sinceMs: null },
    { before: 'before', after: 'meanwhile', sinceMs: expect.any(Number) },
  ]);
  expect(new Set(changes.map(({ id }) => id)).size).toBe(changes.length);
  expect(changes.filter(({ kind }) => kind === 'verdict' || kind === 'part')).toEqual([]);
  // The changes from before the restart are still listed.
  expect((await answerOf(two)).changes.map(({ after }) => after)).toContain('before');

  const then = await thenOf(two, duringMs);
  expect(then.moment?.state).toBe('recorded');
  expect(descriptionOf(then, 'node-2')).toBe('before');
  expect(then.verdict.level).toBe('ok');
  const dataGaps = await statusHistoryFor(two);
  expect(dataGaps.blind).toMatchObject([{ cause: 'not-running', toMs: expect.any(Number) }]);
  expect(Object.keys(dataGaps.members)).toEqual(['node-1', 'node-2', 'node-3']);
});

/** Wraps a store so that its writes can be made to fail. */
function breakable(store: HistoryStore): HistoryStore & { fail(failure: StoreFailure | null): void } {
  let failure: StoreFailure | null = null;
  return {
    ...store,
    write: async (batch) => (failure === null ? store.write(batch) : err(failure)),
    fail(next) {
      failure = next;
    },
  };
}

it('stays live while writes fail, reports it and recovers', { tags: 'slow' }, async () => {
  let broken: ReturnType<typeof breakable> | undefined;
  const run = await start((store) => (broken = breakable(store)));
  await expect.poll(() => isWell(run)).toBe(true);
  broken?.fail({ kind: 'disk-full', message: 'the disk is full' });
  await sim.control.setDescription('node-1', 'unwritten');
  const recordingOf = async () => (await answerOf(run)).snapshot.recording;
  await expect.poll(recordingOf).toMatchObject({ state: 'failing', reason: 'the disk is full' });
  expect((await recordingOf()).sinceMs).toBeLessThanOrEqual(Date.now());
  await expect.poll(async () => descriptionOf(await answerOf(run), 'node-1')).toBe('unwritten');
  expect(await kindsOf(run)).not.toContain('description unwritten');

  broken?.fail(null);
  await expect.poll(recordingOf).toMatchObject({ state: 'recording', sinceMs: null, reason: null });
  await expect.poll(() => kindsOf(run)).toContain('description unwritten');
  const told = logged.filter((line) => JSON.stringify(line).includes('"msg":"history is '));
  expect(told).toMatchObject([{ level: 50, reason: 'the disk is full' }, { level: 30 }]);
});

it('serves live data when the history is unreadable', async () => {
  const failing = async () => err<StoreFailure>({ kind: 'corrupt', message: 'not a database' });
  const run = await start((store) => ({
    ...store,
    ...{ write: failing, last: failing, at: failing, changes: failing, lastChangeId: failing },
  }));
  await expect.poll(() => isWell(run)).toBe(true);
  const recordingOf = async () => (await answerOf(run)).snapshot.recording;
  await expect.poll(recordingOf).toMatchObject({ state: 'failing', reason: 'not a database' });
});

it('detects a member rename and removal during a data gap', { tags: 'slow' }, async () => {
  const one = await start();
  await expect.poll(() => isWell(one)).toBe(true);
  await expect.poll(async () => (await recordedFrame(one))?.length).toBe(3);
  await one.service.close();
  await sim.control.rename('node-3', 'node-three');
  await sim.control.remove('node-2');
  const two = await start();
  await expect.poll(() => kindsOf(two)).toContain('member-removed null');
  const found = (await recordedIn(two)).filter(({ kind }) => kind.startsWith('member-'));
  expect(found).toMatchObject([
    { kind: 'member-renamed', before: 'node-3', after: 'node-three', sinceMs: expect.any(Number) },
    { kind: 'member-removed', member: 'node-2', sinceMs: expect.any(Number) },
  ]);
  await expect.poll(async () => (await recordedFrame(two))?.length).toBe(2);
  const statusHistory = await statusHistoryFor(two);
  expect(Object.keys(statusHistory.members).toSorted()).toEqual(['node-1', 'node-2', 'node-three']);
  expect(statusHistory.members['node-2']?.at(-1)).toMatchObject({ ours: 'absent' });
});

/** Returns the most recently recorded member names. */
async function recordedFrame({ store }: Run): Promise<string[] | undefined> {
  const facts = await store.at('prod', ['member'], Date.now());
  return facts.ok ? facts.value.map(({ name }) => name) : undefined;
}
