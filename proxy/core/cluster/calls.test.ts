import { afterEach, beforeEach, expect, it } from 'vitest';
import { type Upstream, startUpstream } from '#testing/upstream.ts';

const STATE = '/1.0/cluster/members/node-2/state';

let cluster: Upstream;
beforeEach(async () => {
  cluster = await startUpstream({ admin: true });
});
afterEach(() => cluster.close());

it('sends a request to one server, once', async () => {
  const answer = await cluster.send({ method: 'POST', path: STATE, json: { action: 'evacuate' } });
  expect(answer).toMatchObject({ ok: true, value: { status: 202 } });
  const requests = await cluster.sim.control.requests();
  expect(requests.map(({ member, method, path }) => `${member} ${method} ${path}`)).toEqual([
    `node-1 POST ${STATE}`,
  ]);
});

it('avoids the member that is being removed', async () => {
  await cluster.send({ method: 'DELETE', path: '/1.0/cluster/members/nobody', notBy: 'node-1' });
  expect((await cluster.sim.control.requests()).map(({ member }) => member)).toEqual(['node-2']);
});

it('returns a server rejection like any other response', async () => {
  expect(await cluster.send({ method: 'DELETE', path: '/1.0/cluster/members/nobody' })).toMatchObject({
    ok: true,
    value: { status: 404 },
  });
});

it('sends no request for an unlisted member', async () => {
  const failure = { ok: false, error: { kind: 'unreachable' } };
  expect(await cluster.get('/1.0', 'nobody')).toMatchObject(failure);
  expect(await cluster.asked()).toEqual([]);
});
