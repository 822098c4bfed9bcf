import type { FastifyInstance } from 'fastify';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createOpenAuthenticator } from '#core/auth/authenticator.ts';
import { OPEN_VIEWER } from '#core/auth/viewer.ts';
import { change } from '#core/domain/testing/history.ts';
import { MINUTE, NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { ApiError } from '#core/wire/api.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import { AllChangesResponse } from '#core/wire/history.ts';
import { makeApp } from '#testing/app.ts';
import { FIRST_MS, type TestHistory, makeHistory } from '#testing/history.ts';

const LABELS: Readonly<Record<string, Record<string, string>>> = {
  graz: { site: 'graz', tier: '1' },
  wien: { site: 'wien', tier: '1' },
};

/**
 * Changes are a minute apart: odd IDs in graz, even IDs in wien. Each cluster's last change is a status
 * change.
 */
const numbered = (id: number, differs: Partial<RecordedChange> = {}): RecordedChange =>
  change(NOW_MS - (30 - id) * MINUTE, { id, ...differs });
const CHANGES: Readonly<Record<string, RecordedChange[]>> = {
  graz: [1, 3, 5, 7]
    .map((id) => numbered(id))
    .concat(numbered(9, { kind: 'verdict', member: null, before: 'ok', after: 'critical' })),
  wien: [2, 4]
    .map((id) => numbered(id))
    .concat(numbered(6, { kind: 'verdict', member: null, before: 'critical', after: 'degraded' })),
};

let history: TestHistory;
let app: FastifyInstance;
const startApp = (visibleClusters: 'all' | readonly string[] = 'all'): Promise<FastifyInstance> =>
  makeApp({
    snapshots: ['graz', 'wien', 'linz'].map((key) =>
      snapshotOf({ cluster: { ...snapshotOf().cluster, key, name: key } }),
    ),
    partsOf: (cluster) => ({
      labels: () => LABELS[cluster],
      history: { ...history.past(cluster), changes: (query) => history.store.changes({ cluster, ...query }) },
    }),
    access: { ...createOpenAuthenticator(), viewerOf: () => ({ ...OPEN_VIEWER, clusters: visibleClusters }) },
  });
beforeAll(async () => {
  history = await makeHistory();
  for (const [cluster, changes] of Object.entries(CHANGES)) {
    const facts = [{ kind: 'frame', name: '', fromMs: FIRST_MS, value: {} }];
    const batch = { cluster, run: 'a', seq: 1, atMs: NOW_MS, facts, samples: [], occurrences: [] };
    await history.store.write({ ...batch, changes });
  }
  app = await startApp();
});
afterAll(async () => {
  await app.close();
  await history.store.close();
});

const ask = async (query = '', of = app): Promise<AllChangesResponse> =>
  AllChangesResponse.parse((await of.inject(`/api/changes${query}`)).json());
const idsOf = async (query = '', of = app): Promise<number[]> =>
  (await ask(query, of)).changes.map(({ id }) => id);

it('lists the changes of all clusters, newest first, each with its cluster', async () => {
  const { changes, next } = await ask();
  expect(changes.map(({ id, cluster }) => `${id} ${cluster}`)).toEqual([
    '9 graz',
    '7 graz',
    '6 wien',
    '5 graz',
    '4 wien',
    '3 graz',
    '2 wien',
    '1 graz',
  ]);
  expect(next).toBeNull();
});

it.each([1, 2, 3, 4, 8])('returns pages of %i without gaps or duplicates', async (limit) => {
  const ids: number[] = [];
  let query = `?limit=${limit}`;
  for (let pages = 0; pages < 10; pages += 1) {
    const { changes, next } = await ask(query);
    expect(changes.length).toBeLessThanOrEqual(limit);
    ids.push(...changes.map(({ id }) => id));
    if (next === null) break;
    query = `?limit=${limit}&cursor=${next}`;
  }
  expect(ids).toEqual([9, 7, 6, 5, 4, 3, 2, 1]);
});

it.each([
  ['?cluster=wien', [6, 4, 2]],
  ['?cluster=wien,graz&limit=2', [9, 7]],
  ['?cluster=linz', []],
  ['?label=site:wien', [6, 4, 2]],
  ['?label=tier:1&cluster=graz', [9, 7, 5, 3, 1]],
  ['?label=site:nowhere', []],
  ['?label=constructor:1', []],
  ['?level=critical', [9]],
  ['?level=degraded', [6]],
  ['?level=ok', []],
  ['?level=critical&kind=status', []],
  ['?kind=verdict', [9, 6]],
])('filters changes by %s', async (query, ids) => {
  expect(await idsOf(query)).toEqual(ids);
});

it.each([
  ['?cluster=nope', 404, 'unknown-cluster'],
  ['?level=bad', 400, 'unknown-level'],
  ['?label=vienna', 400, 'bad-label'],
  ['?cursor=x', 400, 'bad-cursor'],
  ['?labels=site:wien', 400, 'unknown-parameter'],
])('rejects %s', async (query, status, code) => {
  const answer = await app.inject(`/api/changes${query}`);
  expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([status, code]);
});

it('includes only clusters that the user can access', async () => {
  const limited = await startApp(['wien']);
  expect(await idsOf('', limited)).toEqual([6, 4, 2]);
  expect((await limited.inject('/api/changes?cluster=graz')).statusCode).toBe(404);
  await limited.close();
});

it('returns changes as CSV', async () => {
  const { body } = await app.inject('/api/changes?level=critical&format=csv');
  expect(body.split('\r\n')[0]).toBe('cluster,id,at,since,kind,member,before,after,note');
  expect(body.split('\r\n')[1]).toMatch(/^graz,9,.*,verdict,,ok,critical,$/);
});
