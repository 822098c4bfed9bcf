import { errorCodes, fastify } from 'fastify';
import { z } from 'zod';
import type { SimControl } from './control.ts';
import { ControlError } from './fault.ts';

const loopbackHosts = new Set(['127.0.0.1', 'localhost', '[::1]']);

export type ControlServer = { url: string; close(): Promise<void> };

/** Returns the control methods that change the cluster. */
export const faultsOf = (control: SimControl) =>
  Object.entries(control).flatMap(([name, method]) =>
    'run' in method ? [{ name, summary: method.summary, example: method.example, run: method.run }] : [],
  );

/** Serves the control API on 127.0.0.1. Port 0 picks a free port. Rejects if the port is unavailable. */
export async function serveControl(control: SimControl, port: number): Promise<ControlServer> {
  const app = fastify({ forceCloseConnections: true });
  // Accept only JSON, so that a cross-site form cannot post here.
  app.removeAllContentTypeParsers();
  app.addContentTypeParser(
    'application/json',
    { parseAs: 'string' },
    async (_request: unknown, body: string | Buffer): Promise<unknown> =>
      JSON.parse(String(body).trim() || '{}'),
  );
  app.addHook('onRequest', async ({ hostname }, reply) => {
    // Check the host name to prevent DNS rebinding.
    if (!loopbackHosts.has(hostname))
      await reply.code(403).send({ error: 'the control API accepts only loopback host names' });
  });
  app.setNotFoundHandler((request, reply) =>
    reply
      .code(404)
      .send({ error: `${request.method} ${request.url} not found; GET /control lists the faults` }),
  );
  app.setErrorHandler((error, _request, reply) => {
    if (error instanceof z.ZodError) return reply.code(400).send({ error: z.prettifyError(error) });
    if (error instanceof SyntaxError) return reply.code(400).send({ error: 'the body is not JSON' });
    if (error instanceof ControlError)
      return reply.code(error.kind === 'unknown-member' ? 404 : 409).send({ error: error.message });
    const { FST_ERR_CTP_INVALID_MEDIA_TYPE, FST_ERR_CTP_BODY_TOO_LARGE } = errorCodes;
    const isInput = [FST_ERR_CTP_INVALID_MEDIA_TYPE, FST_ERR_CTP_BODY_TOO_LARGE].some(
      (kind) => error instanceof kind,
    );
    return reply.code(isInput ? 400 : 500).send({ error: String(error) });
  });

  const faults = faultsOf(control);
  app.get('/control', async () => faults);
  app.get('/control/world', control.world);
  app.get('/control/instances', control.instances);
  app.get('/control/requests', control.requests);
  app.delete('/control/requests', async () => {
    await control.clearRequests();
    return { ok: true };
  });
  for (const { name, run } of faults)
    app.post(`/control/${name}`, async ({ body }) => ({ ok: true, result: (await run(body)) ?? null }));
  return { url: await app.listen({ host: '127.0.0.1', port }), close: () => app.close() };
}
