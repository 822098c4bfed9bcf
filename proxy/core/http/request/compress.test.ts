import { gunzipSync } from 'node:zlib';
import fastify from 'fastify';
import { expect, it, onTestFinished } from 'vitest';
import { registerRouteDefaults } from '../plugins/rules.ts';

const LARGE = { text: 'x'.repeat(2000) };

function get(config: { compress?: true }, body: object, status = 200) {
  const app = fastify();
  onTestFinished(() => app.close());
  registerRouteDefaults(app);
  app.addHook('onSend', async (_request, reply) => void reply.header('vary', 'cookie'));
  app.get('/', { config }, (_request, reply) => reply.code(status).send(body));
  return app.inject({ url: '/', headers: { 'accept-encoding': 'gzip' } });
}

it('compresses a large response of a route that asks for it', async () => {
  const { headers, rawPayload } = await get({ compress: true }, LARGE);
  expect(headers).toMatchObject({ 'content-encoding': 'gzip', 'content-length': String(rawPayload.length) });
  expect(JSON.parse(gunzipSync(rawPayload).toString())).toEqual(LARGE);
});

it.each([
  ['the response of any other route', {}, LARGE, 200],
  ['a small response', { compress: true }, { text: 'x' }, 200],
  ['an error', { compress: true }, LARGE, 400],
] as const)('does not compress %s', async (_name, config, body, status) => {
  const response = await get(config, body, status);
  expect([response.headers['content-encoding'], response.json()]).toEqual([undefined, body]);
});

it('keeps the Vary header that hides cached data after a logout', async () => {
  expect((await get({ compress: true }, {})).headers.vary).toBe('cookie, accept-encoding');
});
