/** `/api/stream`: server-sent events. The event types are listed in `STREAM_EVENTS`. */

import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Authenticator } from '#core/auth/authenticator.ts';
import { toSessionViewer, listVisibleClusters } from '#core/auth/viewer.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { type Audience, audienceOf } from '#core/domain/access/audience.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { apiError, unknownCluster } from '#core/http/plugins/errors.ts';
import { SECURITY_HEADERS } from '#core/http/plugins/headers.ts';
import type { Quota } from '#core/http/quota.ts';
import { ApiError } from '#core/wire/api.ts';
import { compressInto } from './compress.ts';
import type { Hub } from './hub.ts';

export type StreamRoutesDeps = {
  clusters: Clusters;
  hubs: Record<Audience['name'], Hub>;
  access: Authenticator;
  maxReaders: number;
  quota: Quota;
};

/**
 * The maximum number of clusters per stream. Pages that show more use the summary list, which every stream
 * includes.
 */
const MAX_KEYS = 16;

const HEADERS = {
  ...SECURITY_HEADERS,
  'content-type': 'text/event-stream; charset=utf-8',
  'cache-control': 'no-store',
  // Disable buffering in reverse proxies, which would delay the events.
  'x-accel-buffering': 'no',
};

const EVENTS = { description: 'The events', content: { 'text/event-stream': { schema: z.string() } } };

const Query = z.object({
  cluster: z.optional(z.union([z.string(), z.array(z.string()).check(z.maxLength(MAX_KEYS))])),
  once: z.optional(z.literal('1')),
  compress: z.optional(z.literal('1')),
});

export function registerStream(
  app: FastifyInstance,
  { clusters, hubs, access, maxReaders, quota }: StreamRoutesDeps,
): void {
  app.get(
    '/api/stream',
    {
      config: { access: 'display', anyQuery: true },
      schema: {
        tags: ['stream'],
        summary: 'Stream the cluster list and updates of selected clusters as server-sent events',
        description:
          'The event types are `hello`, `clusters`, `view`, `delta` and `beat` (a heartbeat). Treat the connection as lost after three missed heartbeats. ' +
          'Send Last-Event-ID to resume after a disconnect. If that is not possible, the stream starts with full views. ' +
          'For polling clients, `once=1` returns the current events as text/plain and ends the response. ' +
          'Setting `compress=1` enables gzip if the client accepts it.',
        querystring: Query,
        response: { 200: EVENTS, 400: ApiError, 404: ApiError, 429: ApiError, 503: ApiError },
      },
    },
    (request, reply) => {
      const { cluster, once, compress } = Query.parse(request.query);
      const keys = cluster === undefined ? [] : Array.isArray(cluster) ? cluster : [cluster];
      const viewer = viewerOf(request);
      const hub = hubs[audienceOf(viewer).name];
      const visibleKeys = listVisibleClusters(clusters, viewer.clusters).map(({ key }) => key);
      const unknown = keys.find((key) => !visibleKeys.includes(key));
      if (unknown !== undefined) return reply.code(404).send(unknownCluster(unknown, visibleKeys));
      const lastEventId = request.headers['last-event-id'];
      const reader = {
        keys,
        visibleClusters: viewer.clusters,
        viewer: viewer.by === 'open' ? undefined : toSessionViewer(viewer),
        lastEventId: typeof lastEventId === 'string' ? lastEventId : undefined,
      };
      if (once !== undefined) {
        return reply
          .type('text/plain; charset=utf-8')
          .header('cache-control', 'no-store')
          .send(hub.framesNow(reader));
      }
      if (hubs.user.readers() + hubs.display.readers() >= maxReaders) {
        const error = apiError(
          'too-many-readers',
          `The limit of ${maxReaders} open streams has been reached.`,
          'Try again later.',
        );
        return reply.code(503).header('retry-after', '10').send(error);
      }
      const { address } = access.clientOf(request.raw);
      if (quota.isFull(address)) {
        const error = apiError(
          'too-many-streams',
          `Your IP address already has ${quota.limit} open streams.`,
          'Close some Rollcall tabs.',
        );
        return reply.code(429).header('retry-after', '10').send(error);
      }
      if (request.method === 'HEAD') return reply.headers(HEADERS).send();
      if (reply.raw.socket === null) {
        // A pipelined request would wait behind a response that may never end, and would miss the
        // connection's close event.
        return reply.code(400).send(apiError('pipelined', 'A stream requires a dedicated connection.'));
      }
      reply.hijack();
      const renewed = reply.getHeader('set-cookie');
      const useGzip = compress !== undefined && /\bgzip\b/.test(String(request.headers['accept-encoding']));
      reply.raw.writeHead(200, {
        ...HEADERS,
        ...(renewed !== undefined && { 'set-cookie': String(renewed) }),
        ...(useGzip && { 'content-encoding': 'gzip' }),
      });
      reply.raw.on('close', quota.acquire(address));
      const leave = hub.join(useGzip ? compressInto(reply.raw) : reply.raw, reader);
      reply.raw.on('close', access.onSessionEnd(viewer, leave));
      return reply;
    },
  );
}
