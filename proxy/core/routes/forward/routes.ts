/**
 * Serves LXD endpoints at their original paths: `/1.0...` for the first cluster and `/lxd/:cluster/1.0...`
 * for any cluster.
 */

import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { findVisibleCluster } from '#core/auth/viewer.ts';
import type { Cluster } from '#core/cluster/cluster.ts';
import type { Clusters } from '#core/cluster/clusters.ts';
import { viewerOf } from '#core/http/plugins/authorize.ts';
import { isLxdPath } from '#core/http/plugins/errors.ts';
import { parseForward } from './allow-list.ts';
import type { EventsEndpoint } from './event-routes.ts';
import { type ForwardResponse, type Forwarder, envelope, createForwarder } from './forwarder.ts';

export type ForwardDeps = { clusters: Clusters; events: EventsEndpoint; now(): number };

export function registerForward(app: FastifyInstance, { clusters, events, now }: ForwardDeps): void {
  const send = (reply: FastifyReply, { status, body, etag, ageMs }: ForwardResponse): FastifyReply => {
    void reply.code(status).header('cache-control', 'no-store').type('application/json');
    if (etag !== null) void reply.header('etag', etag);
    if (ageMs !== undefined) void reply.header('age', Math.floor(ageMs / 1000));
    return reply.send(body);
  };
  const forwarders = new WeakMap<Cluster, Forwarder>();
  const forwarderOf = (key: string | null, request: FastifyRequest): Forwarder | undefined => {
    const cluster = findVisibleCluster(clusters, key, viewerOf(request).clusters);
    if (cluster === undefined) return undefined;
    return forwarders.getOrInsertComputed(cluster, () => createForwarder({ cluster, now }));
  };

  // Reject methods other than GET and HEAD before the body is parsed.
  app.addHook('onRequest', async (request, reply) => {
    const { method, url = '' } = request.raw;
    if (method === 'GET' || method === 'HEAD' || !isLxdPath(url)) return;
    const [path = ''] = url.split('?', 1);
    const parsed = parseForward(path);
    if (!parsed.ok) return send(reply, envelope(parsed.rejection.status, parsed.rejection.error));
    if (forwarderOf(parsed.request.cluster, request) === undefined)
      return send(reply, envelope(404, 'not found'));
    void reply.header('allow', 'GET, HEAD');
    return send(reply, envelope(405, 'only GET and HEAD are forwarded'));
  });

  const handler = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    const parsed = parseForward(request.raw.url ?? '');
    if (!parsed.ok) return send(reply, envelope(parsed.rejection.status, parsed.rejection.error));
    if (parsed.request.kind === 'listen') {
      const { status, error } = events.rejectionFor(request);
      return send(reply, envelope(status, error));
    }
    const forwarder = forwarderOf(parsed.request.cluster, request);
    if (forwarder === undefined) return send(reply, envelope(404, 'not found'));
    return send(reply, await forwarder.forward(parsed.request));
  };
  events.register(app);
  for (const url of ['/1.0', '/1.0/*', '/lxd', '/lxd/*']) {
    app.route({
      method: ['GET', 'HEAD'],
      url,
      handler,
      config: { access: 'viewer' },
      schema: { hide: true },
    });
  }
}
