import { writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { firstSnapshot } from '#core/cluster/state/snapshot.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { createHistoryReader } from '#core/history/read/reader.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import { IMPACT_KIND, StoredImpact } from '#core/history/stored/incident-records.ts';
import { batch } from '#core/history/testing/batches.ts';
import { makeScratch } from '#core/history/testing/scratch.ts';
import { valueOf } from '#core/history/testing/store-suite.ts';
import { systemClock } from '#core/util/clock.ts';
import { makeApp } from '#testing/app.ts';
import { readReleased } from '#testing/released.ts';

const CLUSTER = { key: 'lxd', name: 'lxd', demo: false, rollCallIntervalMs: 2000, probeIntervalMs: 2000 };
const SEARCH = '/api/incidents?state=resolved&q=bastion-2';

/** Serves two resolved incidents, 100 days after they were recorded. */
async function start() {
  const scratch = await makeScratch();
  onTestFinished(() => scratch.dispose());
  await writeFile(scratch.path('rollcall.db'), readReleased('rollcall.db', 'f3474e7a'));
  const store = valueOf(await openSqlite(scratch.path('rollcall.db')));
  onTestFinished(() => store.close());
  const endMs = valueOf(await store.last(CLUSTER.key))?.atMs ?? 0;
  const now = () => endMs + 100 * DAY_MS;
  const empty = (atMs: number) => firstSnapshot(CLUSTER, atMs);
  const deps = { store, cluster: CLUSTER.key, empty, runningOperations: () => [], onUnreadable() {}, now };
  const history = createHistoryReader(deps);
  const startApp = async (recording = empty(endMs).recording) => {
    const app = await makeApp({
      snapshots: [{ ...empty(endMs), recording }],
      partsOf: () => ({ history }),
      store,
      now,
    });
    onTestFinished(() => app.close());
    return app;
  };
  const recordLater = async () =>
    valueOf(await store.write(batch(1, endMs + DAY_MS, { cluster: CLUSTER.key, afterMs: endMs })));
  const stored = async () => valueOf(await store.records({ kinds: [IMPACT_KIND] })).items;
  return { app: await startApp(), startApp, recordLater, stored, store, history, endMs };
}

it('does not read the history that follows an incident', async () => {
  const { app, store, endMs } = await start();
  const over = vi.spyOn(store, 'over');
  expect((await app.inject(SEARCH)).json()).toMatchObject({ items: [{ id: 'fb61048a741b41a7' }] });
  const readUntil = over.mock.calls.map(([_cluster, _kinds, _fromMs, toMs]) => toMs);
  expect(readUntil).not.toEqual([]);
  expect(Math.max(...readUntil)).toBeLessThan(endMs + DAY_MS);
});

it('stops searching when the client disconnects', async () => {
  const { app, history } = await start();
  const client = new AbortController();
  const disconnected = Promise.withResolvers<void>();
  const finished = Promise.withResolvers<void>();
  app.server.on('request', (_request, response) => {
    response.on('close', () => disconnected.resolve());
    vi.spyOn(response, 'end').mockImplementation(() => (finished.resolve(), response));
  });
  const problems = vi.spyOn(history, 'problems').mockImplementation(async () => {
    client.abort();
    await disconnected.promise;
    return { ok: true, value: [] };
  });
  const origin = await app.listen({ host: '127.0.0.1', port: 0 });
  await expect(fetch(origin + SEARCH, { signal: client.signal })).rejects.toThrow('aborted');
  await finished.promise;
  expect(problems).toHaveBeenCalledTimes(1);
});

it('finds the same incidents after a restart without reading the history', async () => {
  const { app, startApp, recordLater, store } = await start();
  await recordLater();
  const first = (await app.inject(SEARCH)).json();
  expect(first).toMatchObject({ items: [{ impact: expect.stringContaining('bastion-2') }] });
  const restarted = await startApp();
  const over = vi.spyOn(store, 'over');
  expect((await restarted.inject(SEARCH)).json()).toEqual(first);
  expect(over).not.toHaveBeenCalled();
});

it('stores no impact until the history after the incident has been written', async () => {
  const { app, stored } = await start();
  expect((await app.inject(SEARCH)).json()).toMatchObject({ items: [{ id: 'fb61048a741b41a7' }] });
  // The history ends right after the second incident.
  expect((await stored()).map(({ id }) => id)).toEqual(['fb61048a741b41a7']);
});

it('stores no impact while the latest history is held back', async () => {
  const { startApp, recordLater, stored } = await start();
  await recordLater();
  const app = await startApp({ state: 'failing', sinceMs: 1, reason: 'the clock is behind', firstMs: 0 });
  expect((await app.inject(SEARCH)).json().items).toHaveLength(1);
  expect(await stored()).toEqual([]);
});

it('searches while the impacts cannot be stored', async () => {
  const { app, recordLater, store } = await start();
  await recordLater();
  vi.spyOn(store, 'putRecords').mockResolvedValue({
    ok: false,
    error: { kind: 'disk-full', message: 'full' },
  });
  expect((await app.inject(SEARCH)).json()).toMatchObject({ items: [{ id: 'fb61048a741b41a7' }] });
});

it('replaces a stored impact that is unreadable', async () => {
  const { app, recordLater, stored, store, endMs } = await start();
  await recordLater();
  const id = 'fb61048a741b41a7';
  valueOf(await store.putRecords([{ kind: IMPACT_KIND, id, atMs: endMs, untilMs: null, body: {} }], endMs));
  expect((await app.inject(SEARCH)).json()).toMatchObject({ items: [{ id }] });
  expect((await stored()).find((each) => each.id === id)?.body).toMatchObject({ incident: id });
});

it('derives an impact again that an older version has stored', async () => {
  const { app, recordLater, stored, store, endMs } = await start();
  await recordLater();
  await app.inject(SEARCH);
  const current = await stored();
  const older = current.map((each) => {
    const { version: _version, ...body } = StoredImpact.parse(each.body);
    return { ...each, body: { ...body, instances: {} } };
  });
  valueOf(await store.putRecords(older, endMs));
  expect((await app.inject(SEARCH)).json()).toMatchObject({ items: [{ id: 'fb61048a741b41a7' }] });
  expect(await stored()).toEqual(current);
});

it('stores the impacts of older incidents without a search', async () => {
  const timers = vi.spyOn(systemClock, 'setTimeout');
  const { recordLater, stored } = await start();
  await recordLater();
  for (const [run] of timers.mock.calls.slice()) run();
  await expect.poll(stored).toHaveLength(2);
});
