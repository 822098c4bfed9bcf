// Uses the simulator. Real LXD 5.0 and Incus 6 are tested in e2e/system.

import { X509Certificate } from 'node:crypto';
import { afterEach, describe, expect, it } from 'vitest';
import { versionNames } from '#sim/versions.ts';
import { type Scene, CONFIG, at, scene } from '#testing/enrollment.ts';
import { type RenewRequest, renew } from './renew.ts';

let here: Scene;
afterEach(() => here.sim.close());

const DAY_MS = 86_400_000;
const renewed = (more: Partial<RenewRequest> = {}) =>
  renew({
    name: 'prod',
    token: null,
    configPath: CONFIG,
    nowMs: Date.now() + DAY_MS,
    place: here.place,
    pause: async () => {},
    ...more,
  });
const enrollWith = async (token: string) => {
  const outcome = await here.enroll(token);
  if (!outcome.ok) throw new Error(outcome.error.what);
};
const pair = () => ({
  certPem: here.place.files.get(at('prod.crt')) ?? '',
  keyPem: here.place.files.get(at('prod.key')) ?? '',
});
const auth = async (client: ReturnType<typeof pair>): Promise<unknown> =>
  (await here.ask(client, 'GET', '/1.0')).json;
const FILES = [CONFIG, at('prod-cluster.crt'), at('prod.crt'), at('prod.key')].toSorted();
const files = () => [...here.place.files.keys()].toSorted();

describe.each(versionNames)('renewal on the simulated %s', (version) => {
  it.each([
    ['a restricted certificate', []],
    ['a certificate restricted to named projects', ['default']],
    ['an unrestricted certificate', null],
  ])('replaces %s and keeps its permissions', async (_, projects) => {
    here = await scene(version);
    await enrollWith(await here.token(projects));
    const old = pair();
    const settings = here.place.files.get(CONFIG);
    const done = await renewed();
    expect(done).toMatchObject({
      ok: true,
      value: {
        by: 'certificate',
        grant: { kind: projects === null ? 'unrestricted' : 'restricted', projects: projects ?? [] },
      },
    });
    const next = pair();
    expect(next.keyPem).not.toBe(old.keyPem);
    expect(new X509Certificate(next.certPem).subject).toBe(new X509Certificate(old.certPem).subject);
    expect(await auth(next)).toMatchObject({ metadata: { auth: 'trusted' } });
    expect(await auth(old)).toMatchObject({ metadata: { auth: 'untrusted' } });
    expect(files()).toEqual(FILES);
    expect(here.place.files.get(CONFIG)).toBe(settings);
  });
});

describe.each(versionNames)('renewal on the simulated %s', (version) => {
  it('with a token switches to a restricted certificate; the old one stays trusted', async () => {
    here = await scene(version);
    await enrollWith(await here.token(null));
    const old = pair();
    expect(await renewed({ token: await here.token([]) })).toMatchObject({
      ok: true,
      value: { by: 'token', grant: { kind: 'restricted', projects: [] } },
    });
    expect(pair().keyPem).not.toBe(old.keyPem);
    // The old certificate stays trusted, which is why the CLI prints a command to remove it.
    expect(await auth(old)).toMatchObject({ metadata: { auth: 'trusted' } });
  });
});

describe.each(['lxd-5.21', 'lxd-6'] as const)('renewal on the simulated %s', (version) => {
  it('replaces the certificate of an identity and keeps its groups', async () => {
    here = await scene(version);
    await enrollWith(await here.identityToken(['viewers']));
    const old = pair();
    expect(await renewed()).toMatchObject({
      ok: true,
      value: { grant: { kind: 'identity', groups: ['viewers'] } },
    });
    expect(await auth(pair())).toMatchObject({ metadata: { auth: 'trusted' } });
    expect(await auth(old)).toMatchObject({ metadata: { auth: 'untrusted' } });
  });
});

it('requires a token if the old certificate is no longer trusted', async () => {
  here = await scene('lxd-5.0');
  await enrollWith(await here.token([]));
  const old = pair();
  await here.sim.control.refuseCertificate(true);
  expect(await renewed()).toEqual({
    ok: false,
    error: {
      kind: 'server',
      what: 'prod no longer trusts the old certificate',
      remedy: 'create a new token on a member and run: rollcall enroll --renew prod TOKEN',
    },
  });
  expect(files()).toEqual(FILES);
  expect(pair()).toEqual(old);
  await here.sim.control.refuseCertificate(false);
  expect(await renewed({ token: await here.token([]) })).toMatchObject({ ok: true, value: { by: 'token' } });
  expect(await auth(pair())).toMatchObject({ metadata: { auth: 'trusted' } });
  expect(pair().keyPem).not.toBe(old.keyPem);
});

it("resumes a renewal that failed to install the trusted certificate's files", async () => {
  here = await scene('lxd-5.0');
  await enrollWith(await here.token([]));
  const old = pair();
  for (const path of [at('prod.crt'), at('prod.key')]) {
    here.place.full.add(path);
    const stopped = await renewed();
    expect(stopped).toMatchObject({
      ok: false,
      error: { remedy: 'make it writable, and run the same command again to complete the renewal' },
    });
    expect(files()).toContain(at('prod.key.new'));
    here.place.full.clear();
    expect(await renewed()).toMatchObject({ ok: true, value: { by: 'earlier' } });
    expect(files()).toEqual(FILES);
    expect(await auth(pair())).toMatchObject({ metadata: { auth: 'trusted' } });
  }
  expect(pair().keyPem).not.toBe(old.keyPem);
});

it('changes no files if no member responds', async () => {
  here = await scene('lxd-5.0');
  await enrollWith(await here.token([]));
  const before = new Map(here.place.files);
  for (const { name } of await here.sim.control.members()) await here.sim.control.stop(name);
  expect(await renewed()).toMatchObject({ ok: false, error: { kind: 'server' } });
  expect(here.place.files).toEqual(before);
});

it('discards a pending key pair that is not trusted', async () => {
  here = await scene('lxd-5.0');
  await enrollWith(await here.token([]));
  here.place.files.set(at('prod.crt.new'), here.sim.serverCertPem);
  here.place.files.set(at('prod.key.new'), 'no key');
  expect(await renewed()).toMatchObject({ ok: true, value: { by: 'certificate' } });
  expect(files()).toEqual(FILES);
});

it.each([
  ['other', `${CONFIG} has no cluster "other", only prod`],
  ['prod', `${CONFIG} does not exist`],
])('reports a missing cluster or configuration file: %s', async (name, what) => {
  here = await scene('lxd-5.0');
  if (name === 'other') await enrollWith(await here.token([]));
  expect(await renewed({ name })).toMatchObject({ ok: false, error: { kind: 'settings', what } });
});

it('rejects the token of another cluster', async () => {
  here = await scene('lxd-5.0');
  await enrollWith(await here.token([]));
  const token = Buffer.from(await here.token([]), 'base64')
    .toString()
    .replace(here.sim.serverFingerprint, 'ab'.repeat(32));
  const outcome = await renewed({ token: Buffer.from(token).toString('base64') });
  expect(outcome).toMatchObject({
    ok: false,
    error: { what: 'the fingerprint in this token does not match the pinned certificate of prod' },
  });
});

it('renews through a discovered member after the configured one has left', async () => {
  here = await scene('lxd-5.21');
  await enrollWith(await here.token([]));
  const [current, , former] = here.sim.endpoints;
  here.place.edit(CONFIG, [{ set: ['clusters', 0, 'endpoints'], value: [former] }]);
  await here.sim.control.remove('node-3');
  expect(await renewed({ dataDir: '/data' })).toMatchObject({ ok: false });
  here.place.files.set('/data/prod.endpoints.json', JSON.stringify({ endpoints: [current] }));
  expect(await renewed({ dataDir: '/data' })).toMatchObject({ ok: true });
  expect(await auth(pair())).toMatchObject({ metadata: { auth: 'trusted' } });
});
