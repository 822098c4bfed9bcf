import type { FastifyInstance } from 'fastify';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { VIEWERS, VIEWER_HEADER, namedAccess } from '#core/auth/testing/named-authenticator.ts';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { instance, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { WATCH_CHOICE_KIND } from '#core/history/stored/watch-choice.ts';
import { type MemoryStore, openMemory } from '#core/history/testing/memory-store.ts';
import { makeApp } from '#testing/app.ts';

const DB = { project: 'default', name: 'db' };
const WEB = { project: 'default', name: 'web' };

let store: MemoryStore;
let app: FastifyInstance;
beforeEach(async () => {
  store = openMemory();
  const members = createMemberDetails();
  members.instances.replace(
    [DB, WEB].map(({ name }, index) => instance(name, 'node-1', { createdAtMs: index })),
  );
  app = await makeApp({
    snapshots: [snapshotOf()],
    partsOf: () => ({ members }),
    access: namedAccess({ ...VIEWERS, wall: { ...VIEWERS.wall, clusters: 'all' } }).access,
    store,
  });
});
afterEach(() => app.close());

const put = (instances: object[], watched: boolean | null, viewer = 'ana') =>
  app.inject({
    method: 'PUT',
    url: '/api/clusters/prod/instance-watch',
    headers: { 'x-rollcall': '1', [VIEWER_HEADER]: viewer },
    payload: { instances, watched },
  });

async function stored(): Promise<unknown[]> {
  const records = await store.records({ kinds: [WATCH_CHOICE_KIND] });
  if (!records.ok) throw new Error(records.error.message);
  return records.value.items;
}

it('stores one choice per instance, which does not expire', async () => {
  await put([DB, WEB], true);
  await put([DB, DB], false);
  await put([WEB], null);
  expect(await stored()).toMatchObject([{ untilMs: null, body: { target: DB, watched: false, by: 'ana' } }]);
});

it.each(['ben', 'wall'])('rejects a request by %s, who is no operator', async (viewer) => {
  const response = await put([DB], false, viewer);
  expect([response.statusCode, response.json()]).toMatchObject([403, { code: 'not-allowed' }]);
  expect(await stored()).toEqual([]);
});

it('stores nothing if one instance is unknown', async () => {
  const response = await put([DB, { ...DB, project: 'other' }], false);
  expect([response.statusCode, response.json()]).toMatchObject([404, { code: 'unknown-instance' }]);
  expect(await stored()).toEqual([]);
});

it('reports a choice that cannot be stored', async () => {
  store.fail({ kind: 'failed', message: 'disk full' });
  const response = await put([DB], false);
  expect([response.statusCode, response.json()]).toMatchObject([503, { code: 'history-unavailable' }]);
});
