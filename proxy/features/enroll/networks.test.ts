import { expect, it } from 'vitest';
import { scene } from '../../testing/enrollment.ts';

it('writes the addresses at which members answer, not those of a network of their own', async ({
  onTestFinished,
}) => {
  const here = await scene('lxd-6', { clusterNetwork: true });
  onTestFinished(() => here.sim.close());
  const enrolled = await here.enroll(await here.token([]));
  expect(enrolled).toMatchObject({ ok: true });
  expect(enrolled.ok && enrolled.value.endpoints).toEqual(here.sim.endpoints);
});
