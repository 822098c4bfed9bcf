import { writeFile } from 'node:fs/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { firstSnapshot } from '../../core/cluster/state/snapshot.ts';
import { DAY_MS } from '../../core/domain/time.ts';
import { createHistoryReader } from '../../core/history/read/reader.ts';
import { openSqlite } from '../../core/history/sqlite.ts';
import { makeScratch } from '../../core/history/testing/scratch.ts';
import { valueOf } from '../../core/history/testing/store-suite.ts';
import { makeApp } from '../../testing/app.ts';
import { readReleased } from '../../testing/released.ts';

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
  const app = await makeApp({ snapshots: [empty(endMs)], partsOf: () => ({ history }), store, now });
  onTestFinished(() => app.close());
  return { app, store, history, endMs };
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
