import { expect, it } from 'vitest';
import { scene } from '#testing/enrollment.ts';

it('writes reachable member addresses, not cluster-internal ones', async ({ onTestFinished }) => {
  const here = await scene('lxd-6', { clusterNetwork: true });
  onTestFinished(() => here.sim.close());
  const enrolled = await here.enroll(await here.token([]));
  expect(enrolled).toMatchObject({ ok: true });
  expect(enrolled.ok && enrolled.value.endpoints).toEqual(here.sim.endpoints);
});
