import { setTimeout as pause } from 'node:timers/promises';
import { expect, it, onTestFinished, vi } from 'vitest';
import { ok } from '#core/util/result.ts';
import type { VersionName } from '#sim/versions.ts';
import { CONFIG, at, scene } from '#testing/enrollment.ts';
import { mockAdmin } from '#testing/mock-admin.ts';
import { inspectServer } from './admin/server.ts';
import { restrictedCertificate } from './admin/trust-store.ts';
import { withToken } from './admin/with-token.ts';
import { enrollWithClient, renewWithClient } from './enroll-with-client.ts';
import { progressOf } from './progress.ts';

const VIEWER = { entity_type: 'server', url: '/1.0', entitlement: 'viewer' };
const ADMIN = { ...VIEWER, entitlement: 'admin' };

async function setUp(version: VersionName) {
  const here = await scene(version, { members: 1 });
  onTestFinished(() => here.sim.close());
  const admin = mockAdmin(here);
  const { place } = here;
  const request = { configPath: CONFIG, dataDir: null, name: 'prod', nowMs: Date.now(), place, pause };
  return {
    ...here,
    admin,
    run: (name = 'prod') => enrollWithClient(admin, { ...request, name }),
    renew: () => renewWithClient(admin, request),
  };
}

it.each(['lxd-5.21', 'lxd-6'] as const)('creates a viewer group and an identity on %s', async (version) => {
  const { admin, run } = await setUp(version);
  expect(await run()).toMatchObject({
    value: { grant: { kind: 'identity', groups: ['viewers'] }, trustName: 'rollcall', metrics: null },
  });
  expect(admin.groups).toEqual([{ name: 'viewers', permissions: [VIEWER] }]);
  expect(admin.writes).toEqual(['POST /1.0/auth/groups', 'POST /1.0/auth/identities/tls']);
});

it.each([
  ['only the viewer permission', [VIEWER], 'viewers'],
  ['more permissions', [VIEWER, ADMIN], 'rollcall-viewers'],
  ['a project permission', [{ ...VIEWER, entity_type: 'project' }], 'rollcall-viewers'],
  ['no permissions', [], 'rollcall-viewers'],
])('leaves a viewers group with %s unchanged', async (_, permissions, used) => {
  const { admin, run } = await setUp('lxd-6');
  admin.groups.push({ name: 'viewers', permissions });
  expect(await run()).toMatchObject({ value: { grant: { groups: [used] } } });
  const added = used === 'viewers' ? [] : [{ name: used, permissions: [VIEWER] }];
  expect(admin.groups).toEqual([{ name: 'viewers', permissions }, ...added]);
});

it('adds a restricted certificate and a working metrics certificate on LXD 5.0', async () => {
  const { place, run } = await setUp('lxd-5.0');
  expect(await run()).toMatchObject({
    value: { grant: { kind: 'restricted', projects: [] }, metrics: { value: { isTrusted: true } } },
  });
  expect(place.files.get(CONFIG)).toContain('prod-metrics.key');
});

it('keeps the cluster but no metrics files if the metrics certificate is rejected', async () => {
  const { admin, place, run } = await setUp('lxd-5.0');
  admin.fails = ({ body }) => JSON.stringify(body ?? {}).includes('"metrics"');
  expect(await run()).toMatchObject({ value: { name: 'prod', metrics: { ok: false } } });
  expect([...place.files].join()).not.toContain('prod-metrics');
});

it('deletes only its own pending identity after a failure', async () => {
  const { admin, place, run } = await setUp('lxd-6');
  const other = { name: 'rollcall', id: 'other', type: 'Client certificate (pending)' };
  admin.trusted.push(other);
  place.full.add(at('prod.crt'));
  expect(await run()).toMatchObject({ error: { what: expect.stringContaining('ENOSPC') } });
  expect(admin.trusted).toEqual([other]);
  place.full.clear();
  expect(await run()).toMatchObject({ value: { trustName: 'rollcall-2' } });
  expect(admin.groups).toHaveLength(1);
});

it('revokes only its own certificate token after a failure', async () => {
  const { admin, place, run, token } = await setUp('lxd-5.0');
  await token([]);
  place.full.add(at('prod.crt'));
  expect(await run()).toMatchObject({ ok: false });
  expect(await restrictedCertificate.list(admin)).toMatchObject({ value: [{ name: 'rollcall' }] });
});

it('revokes the token before a signal ends the process', async () => {
  const { admin, place } = await setUp('lxd-6');
  const pendingAtExit = Promise.withResolvers<number>();
  const kill = vi.spyOn(process, 'kill').mockImplementation(() => {
    pendingAtExit.resolve(admin.trusted.length);
    return true;
  });
  onTestFinished(() => kill.mockRestore());
  const server = await inspectServer(admin);
  if (!server.ok) throw new Error(server.error.what);
  const progress = progressOf({ place, configPath: CONFIG }, 'monitoring', server.value.fingerprint);
  const outcome = await withToken(admin, server.value, progress, async () => {
    const before = admin.trusted.length;
    process.emit('SIGHUP', 'SIGHUP');
    return ok([before, await pendingAtExit.promise]);
  });
  expect(outcome).toEqual(ok([1, 0]));
  expect(kill).toHaveBeenCalledWith(process.pid, 'SIGHUP');
});

it('names the command that revokes the token if that fails too', async () => {
  const { admin, place, run } = await setUp('lxd-6');
  place.full.add(at('prod.crt'));
  admin.fails = ({ method }) => method === 'DELETE';
  expect(await run()).toMatchObject({
    error: { remedy: expect.stringContaining('lxc auth identity delete tls/rollcall') },
  });
});

it('changes nothing if the server does not listen on the network', async () => {
  const { admin, run } = await setUp('lxd-6');
  admin.config = {};
  expect(await run()).toMatchObject({
    error: { remedy: expect.stringContaining('lxc config set core.https_address=127.0.0.1:8443') },
  });
  expect(admin.writes).toEqual([]);
});

it('changes nothing if the name or the cluster is already enrolled', async () => {
  const { admin, run } = await setUp('lxd-6');
  await run();
  admin.writes = [];
  expect(await run()).toMatchObject({
    error: { remedy: 'use another --name, or remove that cluster and its files with rollcall unenroll prod' },
  });
  expect(await run('other')).toMatchObject({ error: { remedy: expect.stringContaining('--renew prod') } });
  expect(admin.writes).toEqual([]);
});

it('renews a restricted certificate as a viewer identity', async () => {
  const here = await setUp('lxd-6');
  await here.enroll(await here.token([]));
  expect(await here.renew()).toMatchObject({ value: { by: 'token', grant: { kind: 'identity' } } });
});
