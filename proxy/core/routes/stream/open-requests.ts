/** Tracks the requests whose clients wait for as long as the stream's heartbeats list them. */

import type { FastifyInstance, FastifyReply } from 'fastify';
import { REQUEST_ID_HEADER } from '#core/domain/request-id.ts';
import type { HistoryStore } from '#core/history/store.ts';
import { STORE_TIMEOUT } from '#core/history/write/journal.ts';
import { sendError } from '#core/http/plugins/errors.ts';
import { historyUnavailable } from '#core/http/request/at.ts';

const ID = /^[\w-]{1,36}$/;
/** Every viewer receives the list. The oldest requests come first. */
const MAX_LISTED = 200;
/** Long reads take turns with other calls, so a store that works responds well within this time. */
const STORE_CHECK_MS = 15_000;

export type OpenRequests = { ids(): string[] | undefined; stop(): void };

export function trackOpenRequests(
  app: FastifyInstance,
  store: Pick<HistoryStore, 'lastChangeId'>,
): OpenRequests {
  const open = new Map<FastifyReply, string>();
  app.addHook('onRequest', (request, reply, done) => {
    const id = request.headers[REQUEST_ID_HEADER];
    if (typeof id === 'string' && ID.test(id) && !reply.raw.destroyed) {
      open.set(reply, id);
      reply.raw.once('close', () => open.delete(reply));
    }
    done();
  });

  // Nobody is working on a read that waits for a hung disk, and it would occupy one of the browser's connections for good.
  let isChecking = false;
  let reads: FastifyReply[] = [];
  const timer = setInterval(() => {
    const stuck = isChecking ? reads.filter((reply) => open.has(reply) && !reply.raw.headersSent) : [];
    for (const reply of stuck) void sendError(reply.request, reply, 503, historyUnavailable(STORE_TIMEOUT));
    reads = [...open.keys()].filter(({ request }) => request.method === 'GET');
    if (isChecking || reads.length === 0) return;
    isChecking = true;
    void store.lastChangeId().finally(() => (isChecking = false));
  }, STORE_CHECK_MS).unref();

  return {
    ids() {
      // A response that has been sent can still be lost on its way.
      const ids = [...open].flatMap(([reply, id]) => (reply.raw.headersSent ? [] : id));
      return ids.length === 0 ? undefined : ids.slice(0, MAX_LISTED);
    },
    stop: () => clearInterval(timer),
  };
}
