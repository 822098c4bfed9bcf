/** `/api/stream`: server-sent events, see `STREAM_EVENTS`. */
import type { FastifyInstance } from 'fastify';
import * as z from 'zod/mini';
import type { Access } from '../../auth/authenticator.ts';
import type { Quota } from '../../http/quota.ts';
import { shown, clustersSeen } from '../../auth/viewer.ts';
import { viewerOf } from '../../http/plugins/authorize.ts';
import { apiError, unknownCluster } from '../../http/plugins/errors.ts';
import { SECURITY_HEADERS } from '../../http/plugins/headers.ts';
import { compressInto } from './compress.ts';
import type { Hub } from './hub.ts';
import { ApiError } from '../../wire/api.ts';
import type { Clusters } from '../../cluster/clusters.ts';

export type StreamRoutesDeps = {
  clusters: Clusters;
  hub: Hub;
  access: Access;
  maxReaders: number;
  quota: Quota;
};

/** More clusters than this on one page are a list, and the list comes with every stream. */
const MAX_KEYS = 16;

const HEADERS = {
  ...SECURITY_HEADERS,
  'content-type': 'text/event-stream; charset=utf-8',
  'cache-control': 'no-store',
  // A buffering reverse proxy would hold the frames back.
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
  { clusters, hub, access, maxReaders, quota }: StreamRoutesDeps,
): void {
  app.get(
    '/api/stream',
    {
      config: { access: 'display', anyQuery: true },
      schema: {
        tags: ['stream'],
        summary: 'Server-sent events: the list of clusters, and whole views and steps of the clusters named',
        description:
          'Events: hello, clusters, view, delta, beat. A reader that misses three beats has lost Rollcall. ' +
          'Last-Event-ID resumes where a broken connection left off, or begins with whole views. ' +
          'With once=1 the answer ends with the events up to now, as text/plain, for who can keep no stream open. ' +
          'With compress=1 it is compressed for readers that accept gzip.',
        querystring: Query,
        response: { 200: EVENTS, 400: ApiError, 404: ApiError, 429: ApiError, 503: ApiError },
      },
    },
    (request, reply) => {
      const { cluster, once, compress } = Query.parse(request.query);
      const keys = cluster === undefined ? [] : Array.isArray(cluster) ? cluster : [cluster];
      const viewer = viewerOf(request);
      const known = clustersSeen(clusters, viewer.clusters).map(({ key }) => key);
      const unknown = keys.find((key) => !known.includes(key));
      if (unknown !== undefined) return reply.code(404).send(unknownCluster(unknown, known));
      const lastEventId = request.headers['last-event-id'];
      const reader = {
        keys,
        sight: viewer.clusters,
        viewer: viewer.by === 'open' ? undefined : shown(viewer),
        lastEventId: typeof lastEventId === 'string' ? lastEventId : undefined,
      };
      if (once !== undefined) {
        return reply
          .type('text/plain; charset=utf-8')
          .header('cache-control', 'no-store')
          .send(hub.framesNow(reader));
      }
      if (hub.readers() >= maxReaders) {
        const error = apiError(
          'too-many-readers',
          `${maxReaders} streams are open already.`,
          'Try again later.',
        );
        return reply.code(503).header('retry-after', '10').send(error);
      }
      const { address } = access.clientOf(request.raw);
      if (quota.isFull(address)) {
        const error = apiError(
          'too-many-streams',
          `${quota.most} streams of your address are open already.`,
          'Close some of the pages.',
        );
        return reply.code(429).header('retry-after', '10').send(error);
      }
      if (request.method === 'HEAD') return reply.headers(HEADERS).send();
      if (reply.raw.socket === null) {
        // It would wait for an answer before it that may never end, and not even hear of the end of the connection.
        return reply.code(400).send(apiError('pipelined', 'A stream needs a connection of its own.'));
      }
      reply.hijack();
      const renewed = reply.getHeader('set-cookie');
      const packed = compress !== undefined && /\bgzip\b/.test(String(request.headers['accept-encoding']));
      reply.raw.writeHead(200, {
        ...HEADERS,
        ...(renewed !== undefined && { 'set-cookie': String(renewed) }),
        ...(packed && { 'content-encoding': 'gzip' }),
      });
      reply.raw.on('close', quota.take(address));
      const leave = hub.join(packed ? compressInto(reply.raw) : reply.raw, reader);
      reply.raw.on('close', access.whenEnded(viewer, leave));
      return reply;
    },
  );
}
