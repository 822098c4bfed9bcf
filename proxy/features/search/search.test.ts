import type { FastifyInstance } from 'fastify';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { createOpenAuthenticator } from '#core/auth/authenticator.ts';
import { OPEN_VIEWER } from '#core/auth/viewer.ts';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { instance, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { batch, fact } from '#core/history/testing/batches.ts';
import { openMemory } from '#core/history/testing/memory-store.ts';
import { ApiError } from '#core/wire/api.ts';
import { DeletedSearchResponse, SearchResponse } from '#core/wire/search.ts';
import { makeApp } from '#testing/app.ts';

const INSTANCES = {
  wien: [instance('web-1', 'w-1'), instance('shop', 'w-2', { project: 'sales' })],
  graz: [instance('web-2', 'g-1')],
};

const store = openMemory();
let app: FastifyInstance;
const startApp = (visibleClusters: 'all' | readonly string[] = 'all'): Promise<FastifyInstance> =>
  makeApp({
    store,
    snapshots: [
      ['wien', 'w-1', 'w-2'],
      ['graz', 'g-1', 'web-host'],
      // This cluster's instances are unknown.
      ['linz', 'l-1'],
    ].map(([key = '', ...names]) =>
      snapshotOf({
        cluster: { ...snapshotOf().cluster, key, name: `Rack ${key}` },
        members: names.map((name) => online(name)),
      }),
    ),
    partsOf(key) {
      const members = createMemberDetails();
      const known = new Map(Object.entries(INSTANCES)).get(key);
      if (known !== undefined) members.instances.replace(known);
      members.inspections.update(
        new Map([['sales/shop', { addresses: { values: ['10.0.3.7', 'fd42::7'], observedAtMs: 1 } }]]),
      );
      return { members };
    },
    access: { ...createOpenAuthenticator(), viewerOf: () => ({ ...OPEN_VIEWER, clusters: visibleClusters }) },
  });
beforeAll(async () => {
  const facts = ['default/web-1', 'sales/web-old'].map((name) => fact(name, 1, null, 'instance@w-1'));
  for (const cluster of ['wien', 'graz', 'linz']) await store.write({ ...batch(1, 1, { facts }), cluster });
  app = await startApp();
});
afterAll(() => app.close());

const find = async (query: string, of = app): Promise<SearchResponse> =>
  SearchResponse.parse((await of.inject(`/api/search?${query}`)).json());
const namesIn = ({ members, instances }: SearchResponse): string[] =>
  [...members, ...instances].map(({ cluster, name }) => `${cluster}/${name}`);

it.each([
  ['10.0.3.7', ['wien/shop']],
  ['10.0.', ['wien/shop']],
  ['FD42:', ['wien/shop']],
  ['0.3.7', []],
  ['10', []],
])('matches %s against the start of current addresses', async (text, names) => {
  expect(namesIn(await find(`text=${text}`))).toEqual(names);
});

it('finds members and instances in all clusters, with their location', async () => {
  expect(await find('text=web')).toEqual({
    members: [{ cluster: 'graz', name: 'web-host' }],
    instances: [
      { cluster: 'wien', name: 'web-1', project: 'default', location: 'w-1' },
      { cluster: 'graz', name: 'web-2', project: 'default', location: 'g-1' },
    ],
    more: 0,
  });
});

it.each([
  ['text=web-2', ['graz/web-2']],
  ['text=graz+web', ['graz/web-host', 'graz/web-2']],
  ['text=sales', ['wien/shop']],
  ['text=sales/shop', ['wien/shop']],
  ['text=sales/web-1', []],
  ['text=w-2+shop', ['wien/shop']],
  ['text=l-1', ['linz/l-1']],
  ['text=nothing+of+it', []],
  ['text=web&except=graz', ['wien/web-1']],
  ['text=web&except=graz,wien', []],
  ['text=', []],
  ['', []],
])('matches by name and context: %s', async (query, names) => {
  expect(namesIn(await find(query))).toEqual(names);
});

it('returns the best matches and counts the rest', async () => {
  const members = createMemberDetails();
  members.instances.replace(Array.from({ length: 200 }, (_, index) => instance(`ab-${index}`, 'node-1')));
  members.instances.put(instance('b-first', 'node-1'));
  const big = await makeApp({ partsOf: () => ({ members }) });
  const { instances, more } = await find('text=b', big);
  expect([instances[0]?.name, instances.length, more]).toEqual(['b-first', 50, 151]);
  await big.close();
});

it('excludes clusters that the user cannot access', async () => {
  const limited = await startApp(['wien']);
  expect(namesIn(await find('text=web', limited))).toEqual(['wien/web-1']);
  expect(namesIn(await find('text=graz', limited))).toEqual([]);
  await limited.close();
});

it.each([
  ['text=%00', 'bad-text'],
  [`text=${'a'.repeat(201)}`, 'bad-text'],
  ['q=web', 'unknown-parameter'],
])('rejects %s', async (query, code) => {
  const answer = await app.inject(`/api/search?${query}`);
  expect([answer.statusCode, ApiError.parse(answer.json()).code]).toEqual([400, code]);
});

async function findDeleted(text: string, of = app): Promise<string[]> {
  const { instances } = DeletedSearchResponse.parse(
    (await of.inject(`/api/search/deleted?text=${text}`)).json(),
  );
  return instances.map(({ cluster, project, name }) => `${cluster}/${project}/${name}`);
}

it.each([
  ['web-1', ['graz/default/web-1']],
  ['Web-o', ['wien/sales/web-old', 'graz/sales/web-old']],
  ['sales/web-old', ['wien/sales/web-old', 'graz/sales/web-old']],
  ['wien+web', ['wien/sales/web-old']],
  ['', []],
])('finds the recorded instances that a cluster is known to lack: %s', async (text, names) => {
  expect(await findDeleted(text)).toEqual(names);
});

it('finds no deleted instance of a cluster that the user cannot access', async () => {
  const limited = await startApp(['wien']);
  expect(await findDeleted('web', limited)).toEqual(['wien/sales/web-old']);
  await limited.close();
});
