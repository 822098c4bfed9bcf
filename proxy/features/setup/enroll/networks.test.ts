import { expect, it } from 'vitest';
import { scene } from '#testing/enrollment.ts';
import { failNameLookups } from '#testing/failing-resolver.ts';
import { formatEnrolled } from '../cli/enroll-messages.ts';

it('writes reachable member addresses, not cluster-internal ones', async ({ onTestFinished }) => {
  const here = await scene('lxd-6', { clusterNetwork: true });
  onTestFinished(() => here.sim.close());
  const enrolled = await here.enroll(await here.token([]));
  expect(enrolled).toMatchObject({ ok: true });
  expect(enrolled.ok && enrolled.value.endpoints).toEqual(here.sim.endpoints);
});

const hostNames = { 'node-3': 'three.invalid' };

it.for([
  ['a member has no other address', { hostNames }, true],
  ['the name belongs to the cluster network', { hostNames, clusterNetwork: true }, false],
  ['a member has no route', { unreachable: ['node-3'] }, false],
] as const)('warns about a host name or not if %s', async ([, options, warns], { onTestFinished }) => {
  const here = await scene('lxd-6', options);
  onTestFinished(() => here.sim.close());
  failNameLookups();
  const enrolled = await here.enroll(await here.token([]));
  expect(enrolled.ok && formatEnrolled(enrolled.value, String).stderr).toEqual(
    warns ? expect.stringContaining('three.invalid does not resolve') : '',
  );
});
