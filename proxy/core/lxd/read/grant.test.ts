import { expect, it } from 'vitest';
import { SCRIPTLET_EXTENSION, SCRIPTLET_MARKER } from '#core/domain/access/grant.ts';
import { ok } from '#core/util/result.ts';
import type { LxdClient } from '../client.ts';
import { IDENTITIES_EXTENSION, fetchGrant } from './grant.ts';

/** A server on which the restricted certificate sees `projects`, and gets `status` for a missing project. */
const serverWith = (
  projects: string[],
  missingStatus: number,
  markerStatus = missingStatus,
): Pick<LxdClient, 'get'> => ({
  async get(_origin, path) {
    const metadata =
      path === '/1.0/projects'
        ? projects.map((name) => `/1.0/projects/${name}`)
        : { restricted: true, projects: [] };
    const probed = path.endsWith(SCRIPTLET_MARKER) ? markerStatus : missingStatus;
    const status = path.startsWith('/1.0/projects/') ? probed : 200;
    const body = Buffer.from(JSON.stringify({ type: 'sync', status_code: 200, metadata }));
    return ok({ status, body, ms: 1, etag: null, date: null, contentType: 'application/json' });
  },
});

it.each([
  ['every project', ['default', 'shop'], 404, true],
  ['no project', [], 403, undefined],
  ['only some projects, through another scriptlet', ['shop'], 403, undefined],
])('detects the scriptlet for a certificate that sees %s', async (_title, projects, status, expected) => {
  const own = { fingerprint: 'a'.repeat(64), extensions: new Set([SCRIPTLET_EXTENSION]) };
  const grant = await fetchGrant(serverWith(projects, status), 'https://m:8443', own, { deadlineMs: 1000 });
  expect(grant.ok ? grant.value.value.scriptlet : grant.error).toBe(expected);
});

const INCUS_7_6 = ['authorization_scriptlet_request'];
const INCUS_7_7 = [...INCUS_7_6, 'events_target'];
const INCUS_7_8 = [...INCUS_7_7, 'authorization_view_sensitive'];

it.each([
  ['any scriptlet on Incus 7.5', [], 404, {}],
  ['an outdated one on 7.6', INCUS_7_6, 404, { scriptletLacks: ['volumes'] }],
  ['an outdated one on 7.7', INCUS_7_7, 404, { scriptletLacks: ['volumes', 'operations'] }],
  ['an outdated one on 7.8', INCUS_7_8, 404, { scriptletLacks: ['volumes', 'operations', 'user-keys'] }],
  ['the current one on 7.5', [], 403, {}],
  ['the current one on 7.8', INCUS_7_8, 403, { viewsVolumes: true }],
])('finds what %s shows', async (_title, extensions, markerStatus, expected) => {
  const own = { fingerprint: 'a'.repeat(64), extensions: new Set([SCRIPTLET_EXTENSION, ...extensions]) };
  const server = serverWith(['default'], 404, markerStatus);
  const grant = await fetchGrant(server, 'https://m:8443', own, { deadlineMs: 1000 });
  expect(grant.ok && grant.value.value).toEqual({
    kind: 'restricted',
    projects: [],
    groups: [],
    scriptlet: true,
    ...expected,
  });
});

it('fails instead of ruling out the scriptlet while the server is unavailable', async () => {
  const own = { fingerprint: 'a'.repeat(64), extensions: new Set([SCRIPTLET_EXTENSION]) };
  const grant = await fetchGrant(serverWith(['default'], 503), 'https://node-1:8443', own, {
    deadlineMs: 1000,
  });
  expect(grant).toMatchObject({ error: { kind: 'lxd-error' } });
});

it.each([
  ['monitor', 'monitor'],
  ...["it's $(id)", 'a:b', 'a\nb', 'a\u202Eb', ''].map((name) => [name, 'fingerprint']),
])('refers to the identity %j by %s', async (name, identity) => {
  const metadata = { type: 'Client certificate', name };
  const body = Buffer.from(JSON.stringify({ type: 'sync', status_code: 200, metadata }));
  const get = async () =>
    ok({ status: 200, body, ms: 1, etag: null, date: null, contentType: 'application/json' });
  const own = { fingerprint: 'fingerprint', extensions: new Set([IDENTITIES_EXTENSION]) };
  const grant = await fetchGrant({ get }, 'https://m:8443', own, { deadlineMs: 1000 });
  expect(grant).toMatchObject({ value: { value: { kind: 'identity', identity } } });
});
