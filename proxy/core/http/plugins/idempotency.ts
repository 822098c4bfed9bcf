/**
 * Makes a repeated request create its object once. It applies to every route that responds with 201, if the client
 * sends an `Idempotency-Key`. A repetition gets the first response, which can hold a secret that is shown only once.
 */

import { hash } from 'node:crypto';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { boundedMap } from '#core/domain/bounded-map.ts';
import { MINUTE_MS } from '#core/domain/time.ts';

const RETENTION_MS = 10 * MINUTE_MS;
const MAX_RESPONSES = 1000;

type SentResponse = { status: number; payload: unknown };

/** The same for a request and its repetitions. Null if the request has no key. */
export function readIdempotencyId({ headers, viewer, url, body }: FastifyRequest): string | null {
  const key = headers['idempotency-key'];
  if (key === undefined || viewer === null) return null;
  return hash('sha256', JSON.stringify([key, viewer.by, viewer.name, viewer.clusters, url, body]));
}

export function registerIdempotency(app: FastifyInstance): void {
  const responses = boundedMap<Promise<SentResponse>>(MAX_RESPONSES);
  const pending = new WeakMap<FastifyRequest, { id: string; resolve(response: SentResponse): void }>();

  app.addHook('preHandler', async (request, reply) => {
    const id = 201 in Object(request.routeOptions.schema?.response) ? readIdempotencyId(request) : null;
    if (id === null) return undefined;
    const earlier = responses.get(id);
    if (earlier !== undefined) {
      const { status, payload } = await earlier;
      return reply.code(status).type('application/json').header('cache-control', 'no-store').send(payload);
    }
    responses.set(id, new Promise((resolve) => pending.set(request, { id, resolve })));
    return undefined;
  });

  app.addHook('onSend', async (request, { statusCode: status }, payload) => {
    const first = pending.get(request);
    if (first === undefined) return;
    first.resolve({ status, payload });
    // A request that failed has created nothing, so its retry must run.
    if (status === 201) setTimeout(() => responses.delete(first.id), RETENTION_MS).unref();
    else responses.delete(first.id);
  });
}
