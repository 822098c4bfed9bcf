// Uses the simulator. Requests made with this certificate are covered by the actions tests.

import { afterEach, beforeEach, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Scene, CONFIG, at, scene } from '#testing/enrollment.ts';
import { listOf } from './advice.ts';
import { enrollActions } from './enroll-actions.ts';

let here: Scene;
beforeEach(async () => {
  here = await scene('lxd-5.21');
  const outcome = await here.enroll(await here.token([]));
  if (!outcome.ok) throw new Error(outcome.error.what);
});
afterEach(() => here.sim.close());

const enrolled = (token: string, name = 'prod') =>
  enrollActions({
    token,
    name,
    configPath: CONFIG,
    nowMs: Date.now(),
    place: here.place,
    pause: async () => {},
  });

it('adds an actions identity to a configured cluster and reports its permissions', async () => {
  const before = here.place.files.get(CONFIG) ?? '';
  const outcome = await enrolled(await here.token(null));
  if (!outcome.ok) throw new Error(outcome.error.what);
  expect(listOf(outcome.value.rights.writes, 'allowed')).toContain('cluster members');
  const after = here.place.files.get(CONFIG) ?? '';
  const actions = { clientCert: 'prod-actions.crt', clientKey: 'prod-actions.key' };
  expect(parse(after).clusters).toEqual([{ ...parse(before).clusters[0], actions }]);
  expect(here.place.files.get(at('prod-actions.key'))).toContain('PRIVATE KEY');
  expect(here.place.files.get(at('prod-actions.crt'))).not.toBe(here.place.files.get(at('prod.crt')));
});

it('does not redeem a token for an unknown, mismatched or already enrolled cluster', async () => {
  const token = await here.token(null);
  expect(await enrolled(token, 'lab')).toMatchObject({ ok: false, error: { kind: 'settings' } });
  const other = Buffer.from(token, 'base64').toString().replace(here.sim.serverFingerprint, 'ab'.repeat(32));
  expect(await enrolled(Buffer.from(other).toString('base64'))).toMatchObject({
    ok: false,
    error: { what: 'this token was not issued by the cluster prod' },
  });
  expect((await enrolled(token)).ok).toBe(true);
  expect(await enrolled(await here.token(null))).toMatchObject({
    ok: false,
    error: { what: 'prod already has an actions certificate' },
  });
});
