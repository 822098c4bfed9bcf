import { expect, it, onTestFinished } from 'vitest';
import { createMemberDetails } from '#core/cluster/state/member-details.ts';
import { NOW_MS, POLL_INTERVAL_MS } from '#core/domain/testing/snapshots.ts';
import { errorEnvelope } from '#core/lxd/envelope.ts';
import { err, ok } from '#core/util/result.ts';
import { makeApp } from '#testing/app.ts';

const MEMBER_CONFIG = '/api/clusters/prod/member-config';
const SOURCE = { entity: 'storage-pool', name: 'local', key: 'source', value: '/srv', description: 'A path' };

const clusterWith = (keys: unknown) => ({
  type: 'sync',
  metadata: { server_name: 'node-2', enabled: true, member_config: keys },
});

/** A null body is a cluster that does not respond. */
async function start(body: object | null, status = 200) {
  const state = { nowMs: NOW_MS, requests: 0 };
  const members = createMemberDetails();
  const app = await makeApp({
    now: () => state.nowMs,
    partsOf: () => ({
      members,
      async get() {
        state.requests += 1;
        if (body === null) return err({ kind: 'timeout', message: 'no response' });
        const headers = { contentType: 'application/json', etag: null, date: null, ms: 1 };
        return ok({ ...headers, status, body: Buffer.from(JSON.stringify(body)) });
      },
    }),
  });
  onTestFinished(() => app.close());
  return { app, state, members, read: async (url = MEMBER_CONFIG) => (await app.inject(url)).json() };
}

it.each([
  [[SOURCE], [SOURCE]],
  [[], []],
  [null, []],
])('returns the cluster object with the keys %j', async (sent, expected) => {
  expect(await (await start(clusterWith(sent))).read()).toEqual({
    state: 'ok',
    observedAtMs: NOW_MS,
    server_name: 'node-2',
    enabled: true,
    member_config: expected,
  });
});

it.each([
  ['a missing permission', errorEnvelope(403, 'Forbidden'), 403, 'refused', 'forbidden'],
  ['a server error', errorEnvelope(500, 'no leader'), 500, 'failed', 'lxd-error'],
  ['no response', null, 0, 'failed', 'timeout'],
  ['an invalid key', clusterWith([SOURCE, 7]), 200, 'failed', 'garbage'],
  ['an invalid list', clusterWith('none'), 200, 'failed', 'garbage'],
])('returns no list for %s', async (_title, body, status, state, kind) => {
  const { read } = await start(body, status);
  expect(await read()).toEqual({ state, failure: { kind, message: expect.any(String) } });
});

it('asks the cluster on demand, and at most once per poll interval', async () => {
  const { read, state } = await start(clusterWith([]));
  await read('/api/clusters/prod/thresholds');
  expect(state.requests).toBe(0);
  await Promise.all([read(), read()]);
  await read();
  expect(state.requests).toBe(1);
  state.nowMs += POLL_INTERVAL_MS;
  await read();
  expect(state.requests).toBe(2);
});

it('rejects a past time instead of returning the current keys', async () => {
  const { read } = await start(clusterWith([SOURCE]));
  expect(await read(`${MEMBER_CONFIG}?at=2026-11-20T03:12:07Z`)).toMatchObject({ code: 'unknown-parameter' });
});

it('returns null for thresholds until they have been read', async () => {
  const { read, members } = await start(null);
  const url = '/api/clusters/prod/thresholds';
  expect(await read(url)).toMatchObject({ offlineThresholdMs: null, healingThresholdMs: null });
  const thresholds = { offlineThresholdMs: 20_000, healingThresholdMs: 0 };
  const others = { hasScriptlet: null, networks: null, projects: null, placementGroups: null };
  members.updatePlacementSettings(ok({ ...thresholds, ...others }), NOW_MS);
  expect(await read(url)).toEqual({ ...thresholds, configuredHealing: null, failingSinceMs: null });
});
