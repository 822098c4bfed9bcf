import { expect, it } from 'vitest';
import { CONFIG, scene } from '#testing/enrollment.ts';
import { accept } from './accept.ts';
import { renew } from './renew.ts';

it('enrolls, renews and accepts a certificate on an IPv6 cluster', async ({ onTestFinished }) => {
  const here = await scene('lxd-6', { host: '::1' });
  onTestFinished(() => here.sim.close());
  const { place, sim } = here;
  const enrolled = await here.enroll(await here.token([]));
  expect(enrolled).toMatchObject({ ok: true });
  expect(enrolled.ok && enrolled.value.endpoints.toSorted()).toEqual(sim.endpoints.toSorted());
  expect(place.files.get(CONFIG)).toContain(sim.endpoints[0]);

  const known = { name: 'prod', configPath: CONFIG, place, pause: async () => {} };
  expect(await renew({ ...known, token: null, nowMs: Date.now() })).toMatchObject({ ok: true });
  await sim.control.updateCertificate();
  expect(await accept({ ...known, fingerprint: sim.serverFingerprint })).toMatchObject({
    ok: true,
    value: { unreachable: [] },
  });
});
