// Uses the simulator. Real LXD 5.0 and Incus 6 are tested in e2e/system.

import { afterEach, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Scene, CONFIG, at, scene } from '#testing/enrollment.ts';
import { type AcceptRequest, accept } from './accept.ts';

let here: Scene;
beforeEach(async () => {
  here = await scene('lxd-5.0');
  const outcome = await here.enroll(await here.token([]));
  if (!outcome.ok) throw new Error(outcome.error.what);
});
afterEach(() => here.sim.close());

const accepted = (fingerprint: string, more: Partial<AcceptRequest> = {}) =>
  accept({
    name: 'prod',
    fingerprint,
    configPath: CONFIG,
    place: here.place,
    pause: async () => {},
    ...more,
  });
/** Replaces `serverCert` with `serverFingerprint` in the configuration. */
const pinInSettings = (): void => {
  const text = here.place.files.get(CONFIG) ?? '';
  here.place.files.set(
    CONFIG,
    text.replace(
      'serverCert: prod-cluster.crt',
      `# by hand\n    serverFingerprint: ${here.sim.serverFingerprint}`,
    ),
  );
};

it('writes the certificate that all members present to the configured file', async () => {
  const oldFingerprint = here.sim.serverFingerprint;
  const before = new Map(here.place.files);
  const fingerprint = await here.sim.control.updateCertificate();
  expect(await accepted(fingerprint.toUpperCase().replaceAll(/(..)(?=.)/g, '$1:'))).toEqual({
    ok: true,
    value: {
      name: 'prod',
      fingerprint,
      oldFingerprint,
      presenting: expect.arrayContaining(here.sim.endpoints),
      unreachable: [],
      former: [],
      file: at('prod-cluster.crt'),
    },
  });
  expect(here.place.files).toEqual(new Map([...before, [at('prod-cluster.crt'), here.sim.serverCertPem]]));
});

it('replaces only the fingerprint if the configuration pins one', async () => {
  pinInSettings();
  const before = here.place.files.get(CONFIG) ?? '';
  const old = here.sim.serverFingerprint;
  const fingerprint = await here.sim.control.updateCertificate();
  expect(await accepted(fingerprint)).toMatchObject({ ok: true, value: { file: CONFIG } });
  expect(here.place.files.get(CONFIG)).toBe(before.replace(old, fingerprint));
  expect(parse(here.place.files.get(CONFIG) ?? '')).toMatchObject({
    clusters: [{ serverFingerprint: fingerprint }],
  });
});

it('lists unreachable members', { tags: 'slow' }, async () => {
  const fingerprint = await here.sim.control.updateCertificate();
  const [gone] = await here.sim.control.members();
  await here.sim.control.kill(gone?.name ?? '');
  expect(await accepted(fingerprint)).toMatchObject({
    ok: true,
    value: { unreachable: [gone?.url], presenting: { length: 2 } },
  });
});

it.each([
  [
    'not the one that the members present',
    () => 'ab'.repeat(32),
    'server',
    /does not present the specified certificate/,
  ],
  ['truncated', () => 'ab'.repeat(16), 'settings', /^--accept is not a SHA-256 fingerprint/],
  [
    'already pinned',
    () => here.sim.serverFingerprint,
    'settings',
    /^this certificate of prod is already pinned/,
  ],
])('changes nothing if the fingerprint is %s', async (_, fingerprint, kind, what) => {
  const before = new Map(here.place.files);
  const outcome = await accepted(fingerprint());
  expect(outcome).toMatchObject({ ok: false, error: { kind, what: expect.stringMatching(what) } });
  expect(here.place.files).toEqual(before);
});

it('names a former member that has its own certificate, and pins that of the cluster', async () => {
  const fingerprint = await here.sim.control.updateCertificate();
  const [current, , former] = here.sim.endpoints;
  here.place.edit(CONFIG, [{ set: ['clusters', 0, 'endpoints'], value: [former] }]);
  here.place.files.set('/data/prod.endpoints.json', JSON.stringify({ endpoints: [current] }));
  await here.sim.control.remove('node-3');
  expect(await accepted(fingerprint, { dataDir: '/data' })).toMatchObject({ value: { former: [former] } });
  expect(here.place.files.get(at('prod-cluster.crt'))).toBe(here.sim.serverCertPem);
});

it('changes nothing if an endpoint with another certificate may lead to a member', async () => {
  await here.sim.control.add('node-4');
  const fingerprint = await here.sim.control.updateCertificate();
  const [, , last] = await here.sim.control.members();
  // The removed member keeps running standalone, at an address that is still configured.
  await here.sim.control.remove(last?.name ?? '');
  await here.sim.control.stop('node-4');
  const before = new Map(here.place.files);
  expect(await accepted(fingerprint)).toMatchObject({
    ok: false,
    error: { kind: 'server', what: expect.stringContaining(`${last?.url} does not present`) },
  });
  expect(here.place.files).toEqual(before);
});

it('changes nothing if no member responds', async () => {
  const fingerprint = await here.sim.control.updateCertificate();
  for (const { name } of await here.sim.control.members()) await here.sim.control.stop(name);
  expect(await accepted(fingerprint)).toMatchObject({
    ok: false,
    error: { kind: 'server', what: 'no server of prod is responding' },
  });
});
