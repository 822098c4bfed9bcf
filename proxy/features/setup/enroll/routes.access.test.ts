import { expect, it, onTestFinished, vi } from 'vitest';
import { DEFAULT_LIMITS } from '#core/auth/account.ts';
import { createOpenAuthenticator } from '#core/auth/authenticator.ts';
import { OPEN_VIEWER, type Viewer } from '#core/auth/viewer.ts';
import type { Config } from '#core/config/config.ts';
import { openMemory } from '#core/history/testing/memory-store.ts';
import type { Enroller } from '#core/http/enroller.ts';
import { installationFor } from '#core/http/installation.ts';
import { ok } from '#core/util/result.ts';
import { makeApp } from '#testing/app.ts';
import { createTestClusters } from '#testing/clusters.ts';
import { TEST_CONFIG } from '#testing/config.ts';
import { STUB_ENROLLER } from '#testing/stub-enroller.ts';

const OPERATOR: Viewer = { ...OPEN_VIEWER, name: 'ana', by: 'account' };
const VIEWER: Viewer = { ...OPERATOR, role: 'viewer' };
const REMOTE = { listen: { host: '0.0.0.0', port: 8484 } };
const LOGIN = { ...REMOTE, access: { sessions: DEFAULT_LIMITS, accounts: [], oidc: null, header: null } };

it.each<[string, Viewer, Partial<Config>, number]>([
  ['an operator', OPERATOR, LOGIN, 201],
  ['an operator of some clusters', { ...OPERATOR, clusters: ['prod'] }, LOGIN, 403],
  ['a viewer', VIEWER, LOGIN, 403],
  ['a display link', { ...VIEWER, by: 'display' }, LOGIN, 403],
  ['a local user without login', OPEN_VIEWER, {}, 201],
  ['a remote user without login', OPEN_VIEWER, REMOTE, 404],
])('offers, runs and audits enrollment consistently for %s', async (_, viewer, config, status) => {
  const enroll = vi.fn<Enroller['enroll']>(async () =>
    ok({
      name: 'lab',
      key: 'lab',
      product: 'lxd',
      version: '5.0.2',
      members: 1,
      grant: null,
      mayRead: [],
      mayNotRead: [],
      mayChange: [],
      warning: null,
      better: null,
      files: [],
      restart: null,
    }),
  );
  const store = openMemory();
  const addAudit = vi.spyOn(store, 'addAudit');
  const access = { ...createOpenAuthenticator(), viewerOf: () => viewer };
  const app = await makeApp({ config, store, access, enroller: { ...STUB_ENROLLER, enroll } });
  onTestFinished(() => app.close());
  const headers = { host: '127.0.0.1:8484', 'x-rollcall': '1' };
  const isAllowed = status === 201;

  const installation = await app.inject({ url: '/api/installation', headers });
  expect(installation.body.includes('"canAddCluster":true')).toBe(isAllowed);
  expect((await app.inject({ url: '/api/enrolment', headers })).statusCode).toBe(isAllowed ? 200 : status);
  const payload = { token: 'secret', name: null };
  expect((await app.inject({ method: 'POST', url: '/api/enrolment', headers, payload })).statusCode).toBe(
    status,
  );
  expect(enroll).toHaveBeenCalledTimes(isAllowed ? 1 : 0);
  expect(addAudit.mock.calls.map(([{ kind, name, detail }]) => [kind, name, detail])).toEqual(
    isAllowed ? [['cluster-added', viewer.name, 'lab']] : [],
  );
});

it('shows the path of the command only to operators', () => {
  const deps = { config: TEST_CONFIG, enroller: null, peers: null, clusters: createTestClusters([]) };
  const invocation = { command: '/home/ana/rollcall.mjs', publicCommand: './rollcall.mjs', supervisor: null };
  expect(installationFor(OPERATOR, deps, invocation).command).toBe('/home/ana/rollcall.mjs');
  expect(installationFor(VIEWER, deps, invocation).command).toBe('./rollcall.mjs');
});
