import fastify from 'fastify';
import { expect, it, onTestFinished } from 'vitest';
import { compressResponse } from './compress.ts';

it('keeps the Vary header that hides cached data after a logout', async () => {
  const app = fastify();
  onTestFinished(() => app.close());
  app.addHook('onSend', async (_request, reply) => void reply.header('vary', 'cookie'));
  app.get('/', { onSend: compressResponse }, async () => ({}));
  expect((await app.inject('/')).headers.vary).toBe('cookie, accept-encoding');
});
